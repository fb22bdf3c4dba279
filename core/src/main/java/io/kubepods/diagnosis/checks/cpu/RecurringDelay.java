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
import java.util.stream.Stream;

/** Decides whether a delay keeps returning, and so deserves a warning. */
final class RecurringDelay {
    static final int LEAST_WARNING = 20;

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

    /** No client waits for a Job's single steps. */
    static boolean isJob(Facts facts) {
        Pod pod = facts.pod();
        return pod != null && pod.workload().runsToCompletion();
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
                .orElse(Delay.MINUTES);
    }

    /** A long streak that is over counts once. */
    private int delayedMinutes(int last) {
        boolean isStreakOver = !wasAtLimit(0) && !wasAtLimit(1);
        int count = 0;
        for (int age = 0; age < Math.min(last, minutes.size()); age++) {
            boolean isSameStreak = isStreakOver && wasAtLimit(age) && wasAtLimit(age + 1);
            count += minutes.get(age) >= threshold && !isSameStreak ? 1 : 0;
        }
        return count;
    }

    private boolean wasAtLimit(int age) {
        return age < minutes.size() && minutes.get(age) >= DelayEstimator.AT_LIMIT_SECONDS;
    }

    boolean exists() {
        return delayedMinutes(Delay.MINUTES) >= Delay.RECURRING && delayedMinutes(Delay.RECENT_MINUTES) > 0;
    }

    /** Call only if it {@link #exists}. Between rare bursts, the last minute does not show why there is a warning. */
    double seconds() {
        double last = Objects.requireNonNullElse(delay.seconds(), 0.0);
        return last >= threshold
                ? last
                : Collections.max(minutes.subList(0, Math.min(Delay.RECENT_MINUTES, minutes.size())));
    }

    double severity(double seconds) {
        return Math.min(Problem.WORST_WARNING, LEAST_WARNING + 10 * Math.log(seconds / threshold));
    }

    String evidence() {
        return "The delay reached " + HumanUnits.delay(threshold) + " in " + delayedMinutes(Delay.MINUTES)
                + " of the last " + minutes.size() + " minutes.";
    }
}
