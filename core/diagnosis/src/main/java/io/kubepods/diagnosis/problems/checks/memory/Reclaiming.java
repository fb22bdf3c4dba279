package io.kubepods.diagnosis.problems.checks.memory;

import static io.kubepods.diagnosis.problems.HumanUnits.limit;
import static io.kubepods.diagnosis.problems.HumanUnits.percent;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.diagnosis.problems.checks.IoWait;
import io.kubepods.diagnosis.problems.checks.ListenOverflows;
import io.kubepods.diagnosis.problems.checks.cpu.CpuContention;
import io.kubepods.diagnosis.problems.checks.host.CpuHog;
import io.kubepods.diagnosis.problems.checks.host.DiskHog;
import io.kubepods.measure.node.Measurements;
import io.kubepods.measure.node.Reclaim;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodMemoryLimit;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.runtime.Heap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reports a container that rereads its files or waits for memory, at its own memory limit or at its pod's. */
public final class Reclaiming implements Check {
    public static final String ID = "reclaiming";

    private static final String IF_TOO_LARGE =
            "If it reads more data than the node can cache, no limit may be enough. Then add the annotation "
                    + Pod.ACCEPT + ": " + ID + " to the pod template.";

    private static final Step FIXED_GO_LIMIT = new Step.Advice(
            "GOMEMLIMIT follows the limit, so Go can fill a higher limit too. Give it a fixed value, and keep limits.memory well above that.");

    static final Result NO_RATE = Result.unknown("rereading of files at a memory limit", "not watched long enough");

    /** Reading a gibibyte into the page cache takes about a second of CPU time. At this rate, rereading takes a quarter of the container's CPU time. */
    private static final double MUCH_REREAD_PER_CPU_SECOND = 256 << 20;

    private static final double MIN_THROTTLE_RATIO = 0.05;
    /** A severity above that of any throttling, so that this problem comes first. */
    private static final double BEFORE_THROTTLING = Problem.WORST_WARNING + 1;

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.RUNNING_CONTAINER,
                        "The container is at its own or its pod's memory limit. Either it keeps rereading files, or it has almost no page cache and waits for memory at least 5 % of the time. If the container only reads or writes new files, this is just a note.",
                        "Raise `limits.memory`, or the pod's limit if that is the one it reaches. `advise` recommends a limit. It allows at most half of the node's memory for page cache. If no limit is enough, accept the problem.",
                        Set.of(IoWait.class, DiskHog.class, CpuContention.class, CpuHog.class, ListenOverflows.class))
                .with(Trait.SLOWS_PROGRAM)
                .alerts(Trigger.afterMinutes(Alert.RECLAIMING, 4));
    }

    @Override
    public Result run(Facts facts) {
        Result current = judge(facts, MemoryShortage.of(facts.measured()));
        MemoryShortage lately = MemoryShortage.lately(facts.measured());
        if (!current.equals(Result.FINE) || lately == null || !lately.waits()) {
            return current;
        }
        Problem ofFiveMinutes = judge(facts, lately).problem();
        return ofFiveMinutes == null
                ? current
                : Result.of(ofFiveMinutes.toBuilder()
                        .evidence("These figures are of the last five minutes. The last minute was calmer."));
    }

    private static Result judge(Facts facts, @Nullable MemoryShortage shortage) {
        if (shortage == null || shortage.cause() != MemoryShortage.Cause.LIMIT) {
            return Result.FINE;
        }
        boolean isOwn = isOwnLimit(facts, shortage);
        Long bytes = isOwn
                ? shortage.reclaim().amounts().limit()
                : shortage.reclaim().amounts().podLimit();
        String limit = (isOwn ? "its" : "the pod's") + " memory limit" + (bytes == null ? "" : " of " + limit(bytes));
        if (!shortage.isHarmful()) {
            return noteIfWaiting(shortage, limit);
        }
        boolean causesThrottling = causesThrottling(shortage);
        return Result.of(Problem.titled(shortage.symptom() + " at " + limit)
                .severity(causesThrottling ? BEFORE_THROTTLING : shortage.severity())
                .evidence(shortage.cost())
                .evidence(shortage.use())
                .evidence(
                        causesThrottling
                                ? "Rereading takes CPU time, so it adds to the throttling. Raise the memory limit first."
                                : "")
                .fix(stepsToRaise(facts, shortage, isOwn))
                .then(shortage.hasLittleCache() ? "" : IF_TOO_LARGE)
                .lacks(Problem.MEMORY)
                .chart(Problem.MEMORY));
    }

    private static Result noteIfWaiting(MemoryShortage shortage, String limit) {
        if (shortage.reclaim().rates() == null) {
            return NO_RATE;
        }
        if (!shortage.waits()) {
            return Result.FINE;
        }
        return Result.of(
                Problem.titled("spends " + percent(shortage.waiting()) + " of the time freeing page cache at " + limit)
                        .evidence("It hardly rereads anything, so it reads or writes new files.")
                        .fix("Nothing. A higher limit would only fill with more cache."));
    }

    /** Returns true if the container's own limit is the one to raise, and false for the pod's limit. */
    private static boolean isOwnLimit(Facts facts, MemoryShortage shortage) {
        // A pod's limit that is the sum of its containers' is often reached first, because it also covers the sandbox.
        Reclaim reclaim = shortage.reclaim();
        if (reclaim.hits().pod() > reclaim.hits().own()) {
            return PodMemoryLimit.of(facts.spec()) != PodMemoryLimit.POD_LEVEL
                    && shortage.isNear(reclaim.amounts().limit());
        }
        return facts.spec().hasOwnMemoryLimit(facts.measured().container());
    }

    private static List<Step> stepsToRaise(Facts facts, MemoryShortage shortage, boolean isOwn) {
        if (isOwn) {
            return List.of(isFilledByGo(facts.measured()) ? FIXED_GO_LIMIT : Raise.limit(Resource.MEMORY));
        }
        boolean isNearOwnLimit = facts.spec().hasOwnMemoryLimit(facts.measured().container())
                && shortage.isNear(shortage.reclaim().amounts().limit());
        Step ofPod = Raise.podMemory(PodMemoryLimit.of(facts.spec()), Raise.When.NOW);
        return isNearOwnLimit
                ? List.of(ofPod, new Step.Advice("Also raise the container's limits.memory."))
                : List.of(ofPod);
    }

    /** Returns true if GOMEMLIMIT follows the limit, and anonymous memory takes 80 % of that limit or more. */
    private static boolean isFilledByGo(Measurements measured) {
        Heap heap = measured.runtimeOrUnknown().heap();
        Long limit = measured.memory().limitBytes();
        Long anon = measured.memory().anonBytes();
        return heap != null && limit != null && anon != null && heap.fillsAnyLimit(limit) && anon >= 0.8 * limit;
    }

    private static boolean causesThrottling(MemoryShortage shortage) {
        Measurements.Cpu cpu = shortage.measured().cpu();
        Double throttled = cpu.throttled();
        Reclaim.Rates rates = shortage.reclaim().rates();
        if (rates == null || cpu.cores() == null || throttled == null) {
            return false;
        }
        return throttled >= MIN_THROTTLE_RATIO
                && shortage.rereadBytes() >= MUCH_REREAD_PER_CPU_SECOND * cpu.cores() * rates.seconds();
    }
}
