package io.kubepods.diagnosis.problems.checks.cpu;

import static io.kubepods.diagnosis.problems.HumanUnits.cores;
import static io.kubepods.diagnosis.problems.HumanUnits.percent;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.FixWords;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.ProblemHistory;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.measure.Clients;
import io.kubepods.measure.node.Measurements;
import io.kubepods.measure.throttling.ContentionDelay;
import io.kubepods.measure.throttling.Delay;
import io.kubepods.measure.throttling.DelayEstimator;
import java.util.List;
import java.util.Objects;

/**
 * Computes the title and the severity of throttling from the delay that one CPU limit causes. For example, a single
 * delay of 0.4 s has the severity 15 * 0.4 = 6. If the delay keeps returning, it is a warning with the severity 30.
 */
final class LimitDelay {
    /** Alerts if the first and the latest delay are nine minutes apart. A shorter batch needs no message. */
    static final Trigger TRIGGER = Trigger.afterMinutes(Alert.THROTTLED, 9);

    /** The highest severity of a delay that is no warning. It leaves one step free, so that a problem that causes the delay can rank above it. */
    private static final int MAX_INFO_SEVERITY = Problem.WARNING - 2;

    /** The severity of a delay of one second, which is a probe's default timeout. From this severity on, a problem can explain a failed probe. */
    private static final int SEVERITY_OF_SECOND = 15;

    /** A Job has a problem only if the limit makes its whole run longer by this factor. No client waits for its single steps. */
    private static final double MIN_JOB_SLOWDOWN = 1.25;

    private final Facts facts;
    private final Measurements.Throttling throttling;
    private final String owner;
    private final Delay delay;
    private final double thresholdSeconds;
    private final RecurringDelay recurring;

    /** Takes the throttling by one limit. {@code owner} says whose limit that is: "its" or "the pod's". */
    LimitDelay(Facts facts, Measurements.Throttling throttling, String owner) {
        this.facts = facts;
        this.throttling = throttling;
        this.owner = owner;
        delay = throttling.delayOrUnknown();
        thresholdSeconds = facts.thresholds().delay().toMillis() / 1e3;
        recurring = new RecurringDelay(facts, delay, thresholdSeconds);
    }

    /** Returns true if the delay keeps returning. A Job must also take at least 25 % longer. */
    boolean isWarning() {
        return recurring.exists() && (!isJob() || slowdown() >= MIN_JOB_SLOWDOWN);
    }

    /** Removes the fix if the delay is known to be below the threshold. */
    Problem.Builder withoutNeedlessFix(Problem.Builder problem) {
        boolean isHarmless = hasDelayInTitle() && delaySeconds() < thresholdSeconds && !isJob();
        return isHarmless ? problem.fix(List.of()).lacks(null) : problem;
    }

    /** True if the limit only slows the catching up after a wait for neighbours. A higher limit would hardly help. */
    boolean onlyFollowsNeighbours() {
        Delay byNeighbours = facts.measured().cpu().contentionDelay();
        double minDelaySeconds = ContentionDelay.threshold(facts.thresholds().delay());
        return facts.end() == null
                && !isJob()
                && !isWarning()
                && !delay.isAtLimit()
                && byNeighbours != null
                && new RecurringDelay(facts, byNeighbours, minDelaySeconds).exists();
    }

    /** Returns true if the container stays at this limit, now or for long stretches. The delay is then not known. */
    boolean staysAtLimit() {
        return delaySeconds() >= DelayEstimator.AT_LIMIT_SECONDS;
    }

    /** Returns true if the container {@link #staysAtLimit} and is a server that has started. Its work may then queue. */
    boolean isOverloaded() {
        return staysAtLimit()
                && !facts.wasNeverReady()
                && Clients.canOverload(facts.pod(), facts.measured().container());
    }

    /** Returns the condition for a higher limit. Any program can use one core. Beyond that, Go sizes its threads by the limit, but Node.js has only one. */
    Raise.When whenToRaise() {
        boolean mayLackThreads = isOverloaded() && Objects.requireNonNullElse(throttling.limitCores(), 0.0) >= 1;
        return mayLackThreads ? Raise.When.IF_MORE_THREADS : Raise.When.NOW;
    }

    private boolean isJob() {
        return RecurringDelay.isJob(facts);
    }

    /** Returns the factor by which the limit makes a run longer: 2 if the container is stopped half of the time. */
    private double slowdown() {
        return 1 / (1 - delay.pausedShare());
    }

    /** The delay to report; 0 if it is unknown. Between rare bursts it is an earlier one, because the last minute has none. */
    private double delaySeconds() {
        if (delay.isAtLimit()) {
            return DelayEstimator.AT_LIMIT_SECONDS;
        }
        return isWarning() ? recurring.seconds() : Objects.requireNonNullElse(delay.seconds(), 0.0);
    }

    /** Returns the severity by the delay. The throttle ratio decides without a delay, and before most terminations. */
    double severity() {
        double byRatio = Math.min(Problem.WORST_WARNING, 70 * Throttled.throttleRatio(throttling));
        if (isWarning()) {
            return recurring.severity(delaySeconds());
        }
        if (facts.end() != null) {
            return isOverloaded() ? Problem.WORST_WARNING : Math.max(1, byRatio);
        }
        return Math.clamp(delaySeconds() > 0 ? SEVERITY_OF_SECOND * delaySeconds() : byRatio, 1, MAX_INFO_SEVERITY);
    }

    /** Returns the words for the limit: "its CPU limit of 200m". */
    String name() {
        return owner + " CPU limit" + (throttling.limitCores() == null ? "" : " of " + cores(throttling.limitCores()));
    }

    /** Returns the title. {@code how}, such as "in bursts", is used only if no delay is known. */
    String title(String how) {
        if (!hasDelayInTitle()) {
            return "throttled " + how + " by " + name();
        }
        if (isJob()) {
            return name() + " makes it run about " + slowdownText();
        }
        if (isOverloaded()) {
            return "overloaded at " + name() + (delay.isAtLimit() ? "" : " for long stretches");
        }
        if (staysAtLimit()) {
            return (delay.isAtLimit() ? "always at " : "for long stretches at ") + name();
        }
        return name() + " delays work by up to about " + HumanUnits.delay(Delay.roundUp(delaySeconds()));
    }

    boolean hasDelayInTitle() {
        return delaySeconds() > 0;
    }

    /** Returns the history for the alert. Its value is 0 if the container {@link #staysAtLimit}. */
    private ProblemHistory history() {
        return new ProblemHistory(
                recurring.lasted(),
                staysAtLimit() ? 0 : Math.round(100 * delaySeconds()) / 100.0,
                true,
                recurring.isRare(),
                recurring.quietFor());
    }

    private String slowdownText() {
        return slowdown() < 2
                ? percent(Math.max(0.01, slowdown() - 1)) + " longer"
                : HumanUnits.twoDigits(slowdown()) + " times as long";
    }

    /** Returns the problem without a fix. See {@link #title} for {@code how}. */
    Problem.Builder problem(String how) {
        Problem.Builder problem = Problem.titled(title(how))
                .severity(severity())
                .history(isWarning() ? history() : ProblemHistory.UNKNOWN)
                .lacks(Problem.CPU)
                .chart(Problem.THROTTLED);
        if (isJob() || !hasDelayInTitle()) {
            return problem;
        }
        if (staysAtLimit()) {
            return problem.evidence(FixWords.AT_LIMIT);
        }
        return problem.evidence(isWarning() ? recurring.evidence() : whyNoAlert());
    }

    private String whyNoAlert() {
        return facts.end() == null && delaySeconds() < thresholdSeconds
                ? "An alert needs a delay of " + HumanUnits.delay(thresholdSeconds) + "."
                : "";
    }
}
