package io.kubepods.report;

import java.util.List;

/** A part of a report that users see as words. JSON has only the words, so a client reads each reason back as {@link Quoted}. */
public sealed interface Reason<T> {
    record Fact<T>(T value) implements Reason<T> {}

    record Quoted<T>(String text) implements Reason<T> {}

    static <T> Reason<T> of(T value) {
        return new Fact<>(value);
    }

    static <T> List<Reason<T>> all(List<T> values) {
        return values.stream().map(Reason::of).toList();
    }
}
