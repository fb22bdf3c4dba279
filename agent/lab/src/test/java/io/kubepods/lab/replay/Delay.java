package io.kubepods.lab.replay;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Holds changes back for a random time, and keeps their order. Times are in milliseconds. */
final class Delay {
    private record Held(Change change, long until) {}

    private final Queue<Held> held = new ArrayDeque<>();
    private final Random random;
    private final int longest;

    Delay(Random random, int longest) {
        this.random = random;
        this.longest = longest;
    }

    void add(Change change, long now) {
        held.add(new Held(change, now + random.nextInt(longest + 1)));
    }

    void release(long now, Consumer<Change> receiver) {
        while (!held.isEmpty() && held.element().until <= now) {
            receiver.accept(held.remove().change);
        }
    }

    boolean holds(Predicate<Change> which) {
        return held.stream().map(Held::change).anyMatch(which);
    }

    void clear() {
        held.clear();
    }
}
