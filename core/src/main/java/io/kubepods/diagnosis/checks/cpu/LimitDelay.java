package io.kubepods.diagnosis.checks.cpu;

import static io.kubepods.diagnosis.HumanUnits.cores;
import static io.kubepods.diagnosis.HumanUnits.percent;

import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.measure.node.Measurements;
import io.kubepods.measure.throttling.Delay;
import io.kubepods.measure.throttling.DelayEstimator;
import io.kubepods.model.kubelet.Pod;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The title and the severity of all kinds of throttling. Both come from the delay that one CPU limit causes. */
final class LimitDelay {
    private static final int LEAST_WARNING = 20;

    /** Leaves room for a cause that comes first. */
    private static final int WORST_INFO = LEAST_WARNING - 2;

    /** A second is the default timeout of a probe, and from 15 on a problem can explain its failure. */
    private static final int SEVERITY_OF_SECOND = 15;

    /** A delay that has stayed away for longer is over. */
    private static final int RECENT_MINUTES = 6;

    /** No client waits for a Job's single steps, so only its whole run time counts. */
    private static final double SLOW_JOB = 1.25;

    private final Facts facts;
    private final Measurements.Throttling limit;
    private final String owner;
    private final Delay delay;
    private final double threshold;

    /** The newest first. */
    private final List<Double> minutes;

    /** @param owner "its" or "the pod's" */
    LimitDelay(Facts facts, Measurements.Throttling limit, String owner) {
        this.facts = facts;
        this.limit = limit;
        this.owner = owner;
        delay = limit.delayOrUnknown();
        threshold = facts.delayThreshold().toMillis() / 1e3;
        List<Double> all = delay.minutes();
        minutes = all.isEmpty() ? all : all.subList(0, (int) Math.min(all.size(), minutesAfterStart()));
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

    boolean isWarning() {
        return delayedMinutes(Delay.MINUTES) >= Delay.RECURRING
                && delayedMinutes(RECENT_MINUTES) > 0
                && (!isJob() || slowdown() >= SLOW_JOB);
    }

    private boolean isJob() {
        Pod pod = facts.pod();
        return pod != null && pod.workload().runsToCompletion();
    }

    private double slowdown() {
        return 1 / (1 - delay.pausedShare());
    }

    /** Between rare bursts, the last minute does not show why there is a warning. 0 if the delay is unknown. */
    private double seconds() {
        double last = Objects.requireNonNullElse(delay.seconds(), 0.0);
        if (delay.isAtLimit()) {
            return DelayEstimator.AT_LIMIT_SECONDS;
        }
        return last < threshold && isWarning()
                ? Collections.max(minutes.subList(0, Math.min(RECENT_MINUTES, minutes.size())))
                : last;
    }

    double severity() {
        double byShare = Math.min(Problem.WORST_WARNING, 70 * Throttled.share(limit));
        if (isWarning()) {
            return Math.min(Problem.WORST_WARNING, LEAST_WARNING + 10 * Math.log(seconds() / threshold));
        }
        if (facts.end() != null) {
            return Math.max(1, byShare);
        }
        return Math.max(1, Math.min(WORST_INFO, seconds() > 0 ? SEVERITY_OF_SECOND * seconds() : byShare));
    }

    /** "its CPU limit of 200m" */
    String name() {
        return owner + " CPU limit" + (limit.limitCores() == null ? "" : " of " + cores(limit.limitCores()));
    }

    /** @param how "in bursts", for a title without a known delay */
    String title(String how) {
        if (!hasDelayInTitle()) {
            return "throttled " + how + " by " + name();
        }
        if (isJob()) {
            return name() + " makes it run about " + longer();
        }
        if (seconds() >= DelayEstimator.AT_LIMIT_SECONDS) {
            return (delay.isAtLimit() ? "always at " : "for long stretches at ") + name();
        }
        return name() + " delays work by up to about " + time(seconds());
    }

    boolean hasDelayInTitle() {
        return seconds() > 0;
    }

    private String longer() {
        return slowdown() < 2
                ? percent(Math.max(0.01, slowdown() - 1)) + " longer"
                : twoDigits(slowdown()) + " times as long";
    }

    Problem.Builder problem(String how) {
        Problem.Builder problem = Problem.titled(title(how))
                .severity(severity())
                .lacks(Problem.CPU)
                .chart(Problem.THROTTLED);
        if (isJob() || !hasDelayInTitle()) {
            return problem;
        }
        if (seconds() >= DelayEstimator.AT_LIMIT_SECONDS) {
            return problem.evidence("It does not catch up with its work, so the delay is not known.");
        }
        return problem.evidence(
                isWarning()
                        ? "The delay reached " + time(threshold) + " in " + delayedMinutes(Delay.MINUTES)
                                + " of the last " + minutes.size() + " minutes."
                        : "");
    }

    private static String time(double seconds) {
        return seconds < 0.995 ? twoDigits(Math.max(1, Math.rint(1_000 * seconds))) + " ms" : twoDigits(seconds) + " s";
    }

    private static String twoDigits(double number) {
        return BigDecimal.valueOf(number)
                .round(new MathContext(2))
                .stripTrailingZeros()
                .toPlainString();
    }
}
