package io.kubepods.diagnosis.problems.checks.host;

import io.kubepods.diagnosis.problems.HumanUnits;
import java.util.List;
import java.util.stream.Stream;

/** Names the pods that suffer from another one. */
final class Victims {
    private static final int MAX_NAMED = 3;

    private Victims() {}

    /** Lists up to three pods: "a/b, c/d, e/f and 2 more". There must be at least one. */
    static String listed(List<String> pods) {
        int more = pods.size() - MAX_NAMED;
        return HumanUnits.listed(
                more <= 0
                        ? pods
                        : Stream.concat(pods.stream().limit(MAX_NAMED), Stream.of(more + " more"))
                                .toList());
    }
}
