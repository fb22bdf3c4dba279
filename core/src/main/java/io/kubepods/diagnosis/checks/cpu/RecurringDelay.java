package io.kubepods.diagnosis.checks.cpu;

import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.HumanUnits;
import io.kubepods.diagnosis.Problem;
import io.kubepods.measure.throttling.Delay;
import io.kubepods.measure.throttling.DelayEstimator;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides whether a delay keeps returning, and so deserves a warning. */
final class RecurringDelay {
    /** A delay of this many times the threshold also counts if it is rare. */
    private static final int LONG = 4;

    private static final int RARE_OCCURRENCES = 5;

    private final Facts facts;
    private final Delay delay;
    private final double threshold;

    /** The newest first. */
    private final List<Double> minutes;

    /** @param threshold in seconds */
    RecurringDelay(Facts facts, Delay delay, double threshold) {
        this.facts = facts;
        this.delay = delay;
        this.threshold = threshold;
        List<Double> all = delay.minutes();
        minutes = all.isEmpty() ? all : all.subList(0, (int) Math.min(all.size(), minutesAfterStart()));
    }

    /** No client waits for a Job's single steps, unless the Job says so with a threshold. */
    static boolean isJob(Facts facts) {
        Pod pod = facts.pod();
        return pod != null
                && pod.workload().runsToCompletion()
                && !facts.thresholds().isOwnDelay();
    }

    /** After a node's boot, the agent has not seen that a container is new. */
    private long minutesAfterStart() {
        return Stream.ofNullable(facts.pod())
                .flatMap(pod -> pod.containers().values().stream())
                .filter(each -> each.current() && each.name().equals(facts.container()))
                .flatMap(each -> Stream.ofNullable(each.startedAt()))
                .mapToLong(start -> Math.max(
                        0,
                        Duration.between(start, facts.time()).minus(Delay.START).toMinutes()))
                .min()
                .orElse(Delay.RARE_MINUTES);
    }

    /** Returns the ages of the delayed minutes, the newest first. A long streak that is over counts once. */
    private List<Integer> delayedMinutes(int last) {
        boolean isStreakOver = !wasAtLimit(0) && !wasAtLimit(1);
        return IntStream.range(0, Math.min(last, minutes.size()))
                .filter(age -> minutes.get(age) >= threshold)
                .filter(age -> !(isStreakOver && wasAtLimit(age) && wasAtLimit(age + 1)))
                .boxed()
                .toList();
    }

    /** Returns the ages of the minutes in which a long delay began, the newest first. */
    private List<Integer> longDelays() {
        return IntStream.range(0, minutes.size())
                .filter(age -> wasLong(age) && !wasLong(age + 1))
                .boxed()
                .toList();
    }

    private boolean wasLong(int age) {
        return age < minutes.size() && minutes.get(age) >= LONG * threshold;
    }

    private boolean wasAtLimit(int age) {
        return age < minutes.size() && minutes.get(age) >= DelayEstimator.AT_LIMIT_SECONDS;
    }

    boolean exists() {
        return isFrequent() || isLongButRare();
    }

    private boolean isFrequent() {
        return delayedMinutes(Delay.MINUTES).size() >= Delay.RECURRING
                && !delayedMinutes(Delay.RECENT_MINUTES).isEmpty();
    }

    /** It is over when it has stayed away for twice its usual gap. */
    private boolean isLongButRare() {
        List<Integer> ages = longDelays();
        return ages.size() >= RARE_OCCURRENCES && ages.get(0) <= 2 * span(ages) / (ages.size() - 1);
    }

    private static int span(List<Integer> ages) {
        return ages.get(ages.size() - 1) - ages.get(0);
    }

    /** Call only if it {@link #exists}. */
    Duration lasted() {
        int frequent = isFrequent() ? span(delayedMinutes(Delay.MINUTES)) : 0;
        return Duration.ofMinutes(Math.max(frequent, isLongButRare() ? span(longDelays()) : 0));
    }

    /** Call only if it {@link #exists}. Between rare bursts, the last minute does not show why there is a warning. */
    double seconds() {
        double last = Objects.requireNonNullElse(delay.seconds(), 0.0);
        if (last >= threshold) {
            return last;
        }
        return isFrequent()
                ? Collections.max(minutes.subList(0, Math.min(Delay.RECENT_MINUTES, minutes.size())))
                : minutes.get(longDelays().get(0));
    }

    /** Call only if it {@link #exists}. */
    Duration quietFor() {
        return Duration.ofMinutes(IntStream.range(0, minutes.size())
                .takeWhile(age -> !(minutes.get(age) >= threshold))
                .count());
    }

    double severity(double seconds) {
        return Math.min(Problem.WORST_WARNING, Problem.WARNING + 10 * Math.log(seconds / threshold));
    }

    String evidence() {
        if (!isFrequent()) {
            return "The delay reached " + HumanUnits.delay(LONG * threshold) + " on "
                    + longDelays().size() + " occasions in the last " + minutes.size() + " minutes.";
        }
        return "The delay reached " + HumanUnits.delay(threshold) + " in "
                + delayedMinutes(Delay.MINUTES).size() + " of the last " + Math.min(Delay.MINUTES, minutes.size())
                + " minutes.";
    }
}
