package io.kubepods.diagnosis.tracking;

import io.kubepods.diagnosis.alert.Harm;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Keeps a pod's earlier problems and harms (reasons for alerts) for the checks that have thrown an exception. */
final class LastVerdicts {
    private LastVerdicts() {}

    /** Adds the earlier problems whose check has failed to those found. {@code hasFailed} tests a check's id. */
    static List<OngoingProblem> addProblems(
            List<OngoingProblem> found, List<OngoingProblem> before, Predicate<String> hasFailed) {
        Stream<OngoingProblem> kept = before.stream()
                .filter(old -> hasFailed.test(old.id()))
                .filter(old -> found.stream()
                        .noneMatch(each ->
                                each.id().equals(old.id()) && each.container().equals(old.container())));
        return Stream.concat(found.stream(), kept).toList();
    }

    /**
     * Adds the earlier harms whose check has failed to those found. The harm of a termination is kept whichever check
     * has failed, because it depends on the checks of the time before it. Such a harm expires by itself.
     *
     * @param hasFailed tests the id of a check
     */
    static List<Harm> addHarms(List<Harm> found, List<Harm> before, Predicate<String> hasFailed) {
        Stream<Harm> kept = before.stream()
                .filter(old -> old instanceof Harm.Terminated
                        || hasFailed.test(old.labels().problem()))
                .filter(old -> found.stream().noneMatch(each -> replaces(each, old)))
                .map(old -> switch (old) {
                    case Harm.Lasting lasting -> lasting.unconfirmed();
                    case Harm.Terminated terminated -> terminated;
                });
        return Stream.concat(found.stream(), kept).toList();
    }

    private static boolean replaces(Harm next, Harm old) {
        if (next.trigger().alert() != old.trigger().alert()) {
            return false;
        }
        return switch (old) {
            case Harm.Terminated terminated -> next instanceof Harm.Terminated other && other.id() == terminated.id();
            case Harm.Lasting lasting ->
                next.labels().problem().equals(lasting.labels().problem())
                        && next.labels().container().equals(lasting.labels().container());
        };
    }
}
