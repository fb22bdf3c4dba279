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

/** The title and the severity of all kinds of throttling. Both come from the delay that one CPU limit causes. */
final class LimitDelay {
    /** The first and the latest delay must be this far apart. A batch of a few minutes is no reason for a message. */
    static final Trigger TRIGGER = Trigger.afterMinutes(Alert.THROTTLED, 9);

    /** The highest severity of a delay that is no warning. It leaves one step free, so that a problem that causes the delay can rank above it. */
    private static final int WORST_INFO = Problem.WARNING - 2;

    /** The severity of a delay of one second, which is a probe's default timeout. From this severity on, a problem can explain a failed probe. */
    private static final int SEVERITY_OF_SECOND = 15;

    /** A Job has a problem only if the limit makes its whole run longer by this factor. No client waits for its single steps. */
    private static final double SLOW_JOB = 1.25;

    private final Facts facts;
    private final Measurements.Throttling limit;
    private final String owner;
    private final Delay delay;
    private final double threshold;
    private final RecurringDelay recurring;

    /** @param owner "its" or "the pod's" */
    LimitDelay(Facts facts, Measurements.Throttling limit, String owner) {
        this.facts = facts;
        this.limit = limit;
        this.owner = owner;
        delay = limit.delayOrUnknown();
        threshold = facts.thresholds().delay().toMillis() / 1e3;
        recurring = new RecurringDelay(facts, delay, threshold);
    }

    boolean isWarning() {
        return recurring.exists() && (!isJob() || slowdown() >= SLOW_JOB);
    }

    /** Removes the fix if the delay is known to be below the threshold. */
    Problem.Builder withoutNeedlessFix(Problem.Builder problem) {
        boolean isHarmless = hasDelayInTitle() && seconds() < threshold && !isJob();
        return isHarmless ? problem.fix(List.of()).lacks(null) : problem;
    }

    /** True if the limit only slows the catching up after a wait for neighbours. A higher limit would hardly help. */
    boolean onlyFollowsNeighbours() {
        Delay byOthers = facts.measured().cpu().contentionDelay();
        return facts.end() == null
                && !isJob()
                && !isWarning()
                && !delay.isAtLimit()
                && byOthers != null
                && new RecurringDelay(
                                facts,
                                byOthers,
                                ContentionDelay.threshold(facts.thresholds().delay()))
                        .exists();
    }

    /** Returns true if the container stays at this limit, now or for long stretches. The delay is then not known. */
    boolean staysAtLimit() {
        return seconds() >= DelayEstimator.AT_LIMIT_SECONDS;
    }

    /** Returns true if the container {@link #staysAtLimit}, although it is not meant to. */
    boolean isOverloaded() {
        return staysAtLimit()
                && Clients.canOverload(facts.pod(), facts.measured().container());
    }

    /** Returns the condition for a higher limit. Any program can use one core. Beyond that, Go sizes its threads by the limit, but Node.js has only one. */
    Raise.When whenToRaise() {
        boolean mayLackThreads = isOverloaded() && Objects.requireNonNullElse(limit.limitCores(), 0.0) >= 1;
        return mayLackThreads ? Raise.When.IF_MORE_THREADS : Raise.When.NOW;
    }

    private boolean isJob() {
        return RecurringDelay.isJob(facts);
    }

    private double slowdown() {
        return 1 / (1 - delay.pausedShare());
    }

    /** The delay to report; 0 if it is unknown. Between rare bursts it is an earlier one, because the last minute has none. */
    private double seconds() {
        if (delay.isAtLimit()) {
            return DelayEstimator.AT_LIMIT_SECONDS;
        }
        return isWarning() ? recurring.seconds() : Objects.requireNonNullElse(delay.seconds(), 0.0);
    }

    double severity() {
        double byShare = Math.min(Problem.WORST_WARNING, 70 * Throttled.share(limit));
        if (isWarning()) {
            return recurring.severity(seconds());
        }
        if (facts.end() != null) {
            return isOverloaded() ? Problem.WORST_WARNING : Math.max(1, byShare);
        }
        return Math.clamp(seconds() > 0 ? SEVERITY_OF_SECOND * seconds() : byShare, 1, WORST_INFO);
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
        if (isOverloaded()) {
            return "overloaded at " + name() + (delay.isAtLimit() ? "" : " for long stretches");
        }
        if (staysAtLimit()) {
            return (delay.isAtLimit() ? "always at " : "for long stretches at ") + name();
        }
        return name() + " delays work by up to about " + HumanUnits.delay(Delay.roundUp(seconds()));
    }

    boolean hasDelayInTitle() {
        return seconds() > 0;
    }

    /** Returns the history for the alert. Its value is 0 if the container {@link #staysAtLimit}. */
    private ProblemHistory history() {
        return new ProblemHistory(
                recurring.lasted(),
                staysAtLimit() ? 0 : Math.round(100 * seconds()) / 100.0,
                true,
                recurring.isRare(),
                recurring.quietFor());
    }

    private String longer() {
        return slowdown() < 2
                ? percent(Math.max(0.01, slowdown() - 1)) + " longer"
                : HumanUnits.twoDigits(slowdown()) + " times as long";
    }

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
        return facts.end() == null && seconds() < threshold
                ? "An alert needs a delay of " + HumanUnits.delay(threshold) + "."
                : "";
    }
}
