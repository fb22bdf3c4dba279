package io.kubepods.diagnosis.tracking;

import io.kubepods.diagnosis.alert.Harm;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Fills the gaps that failed checks leave in a pod's diagnosis with the verdicts from before. */
final class LastVerdicts {
    private LastVerdicts() {}

    /** @param hasFailed tests the id of a check */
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
     * Keeps the harm of a termination whichever check has failed, because its verdict depends on the checks of the time before it.
     * Such a harm expires by itself.
     *
     * @param hasFailed tests the id of a check
     */
    static List<Harm> addHarms(List<Harm> found, List<Harm> before, Predicate<String> hasFailed) {
        Stream<Harm> kept = before.stream()
                .filter(old ->
                        old instanceof Harm.Terminated || hasFailed.test(old.labels().problem()))
                .filter(old -> found.stream().noneMatch(each -> replaces(each, old)))
                .map(old -> switch (old) {
                    case Harm.Lasting lasting -> lasting.unconfirmed();
                    case Harm.Terminated ended -> ended;
                });
        return Stream.concat(found.stream(), kept).toList();
    }

    private static boolean replaces(Harm next, Harm old) {
        if (next.trigger().alert() != old.trigger().alert()) {
            return false;
        }
        return switch (old) {
            case Harm.Terminated ended -> next instanceof Harm.Terminated other && other.id() == ended.id();
            case Harm.Lasting lasting ->
                next.labels().problem().equals(lasting.labels().problem())
                        && next.labels().container().equals(lasting.labels().container());
        };
    }
}
