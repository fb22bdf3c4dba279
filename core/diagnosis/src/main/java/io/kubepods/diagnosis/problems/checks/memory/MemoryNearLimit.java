package io.kubepods.diagnosis.problems.checks.memory;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.limit;
import static io.kubepods.diagnosis.problems.HumanUnits.percent;
import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.MemoryParts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.diagnosis.problems.checks.runtime.HeapFixes;
import io.kubepods.measure.LimitUse;
import io.kubepods.measure.Thresholds;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.runtime.MemoryBound;
import io.kubepods.model.runtime.RuntimeSettings;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports a container near its memory limit, not counting the memory that the kernel can free. */
public final class MemoryNearLimit implements Check {
    public static final String ID = "memory_near_limit";

    static final String OF_GUEST = "It runs a virtual machine, whose memory is meant to fill.";

    private static final double LOOKS_FULL_SHARE = 0.8;

    /** The severity of a working set that has reached the threshold. */
    private static final int ALERT_SEVERITY = 58;

    static final Trigger TRIGGER =
            Trigger.afterMinutes(Alert.MEMORY_NEAR_LIMIT, 14).fromSeverity(ALERT_SEVERITY);

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.RUNNING_CONTAINER,
                        "The container's memory is at 90 % of its limit, not counting what the kernel can free: page cache, slab, memory that CPUs have charged in advance, and the freed parts of huge pages. An OOM kill is close."
                                + " These 90 % are 5 percentage points below [the alert's threshold](../alerts.md#change-a-threshold), and change with it."
                                + " It is a note if an option of the program, such as `-Xmx` or `GOMEMLIMIT`, should keep it below the limit, and for a virtual machine. No option counts if tmpfs files and the kernel's memory take over a tenth of the limit. If the working set is high but mostly cache, there is only a note that says so.",
                        "Raise `limits.memory`, or let the program use less.")
                .alerts(TRIGGER);
    }

    @Override
    public Result run(Facts facts) {
        Measurements.Memory memory = facts.measured().memory();
        Long limit = memory.limitBytes();
        if (limit != null && memory.workingSetBytes() == null) {
            return Result.unknown("memory", "its files cannot be read");
        }
        if (limit == null) {
            return Result.FINE;
        }
        long workingSet = Objects.requireNonNull(memory.workingSetBytes());
        long heldBytes = workingSet - memory.freeableBytes();
        if (!isNear(facts.measured(), facts)) {
            return noteOnCache(workingSet, heldBytes, limit);
        }
        RuntimeSettings settings =
                facts.spec().container(facts.measured().container()).runtime();
        MemoryBound bound = MemoryBound.holdingNearLimit(facts.measured().runtime(), settings, heldBytes, limit);
        double share = share(workingSet, /* leftOutBytes= */ 0, limit);
        Problem.Builder problem = Problem.titled("at " + percent(share) + " of its memory limit of " + limit(limit));
        if (bound != null && !isBoundBypassed(facts.measured(), limit) && !wasOomKilled(facts)) {
            return Result.of(problem.evidence(
                    "Its " + bound.option() + " of " + limit(bound.bytes()) + " should keep it below the limit."));
        }
        if (isFilledByGuest(facts)) {
            return Result.of(problem.evidence(OF_GUEST));
        }
        problem.severity(severity(share, facts))
                .evidence(partsSentence(memory))
                .fix(Raise.limit(Resource.MEMORY))
                .lacks(Problem.MEMORY)
                .chart(Problem.MEMORY);
        return Result.of(HeapFixes.fitIfTooLarge(problem, facts.measured()));
    }

    /** Returns true if tmpfs files and kernel memory, which no option such as -Xmx bounds, take much of the limit. */
    private static boolean isBoundBypassed(Measurements container, long limit) {
        Measurements.Memory memory = container.memory();
        long heldByKernel =
                requireNonNullElse(memory.kernelBytes(), 0L) - requireNonNullElse(memory.reclaimableSlabBytes(), 0L);
        return MemoryBound.isBypassed(
                container.runtime(), requireNonNullElse(memory.shmemBytes(), 0L), heldByKernel, limit);
    }

    /** Returns the severity for a share of the limit: 54 for 90 %, or for 80 % if the threshold is 85 %, not 95 %. */
    static double severity(double share, Facts facts) {
        double thresholdShift = Thresholds.DEFAULT.memory() - facts.thresholds().memory();
        return 60 * Math.min(1, share + thresholdShift);
    }

    /** True if the pod runs a virtual machine. Its full memory is no sign of a kill, which has its own check. */
    static boolean isFilledByGuest(Facts facts) {
        Pod pod = facts.pod();
        return pod != null && pod.workload().runsGuest();
    }

    private static boolean wasOomKilled(Facts facts) {
        return Stream.ofNullable(facts.pod())
                .flatMap(pod -> pod.containers().values().stream())
                .filter(each -> each.name().equals(facts.container()))
                .flatMap(each -> Stream.ofNullable(each.exit()))
                .anyMatch(ContainerExit::isOomKilled);
    }

    /** A note for a working set that is mostly cache, because it looks alarming in kubectl top. */
    private static Result noteOnCache(long workingSet, long heldBytes, long limit) {
        boolean onlyLooksFull = workingSet >= LOOKS_FULL_SHARE * limit && heldBytes < LOOKS_FULL_SHARE * limit;
        if (!onlyLooksFull || workingSet - heldBytes < limit / 10) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("its working set is " + bytes(workingSet) + " of " + limit(limit)
                        + ", but the program holds only " + bytes(Math.max(0, heldBytes)))
                .evidence("The kernel can free the rest, which is usually cache."));
    }

    static boolean isNear(Measurements container, Facts facts) {
        Measurements.Memory memory = container.memory();
        return facts.spec().hasOwnMemoryLimit(container.container())
                && isNear(share(memory.workingSetBytes(), memory.freeableBytes(), memory.limitBytes()), facts);
    }

    static boolean isNear(double shareWithoutCache, Facts facts) {
        return shareWithoutCache >= facts.thresholds().memoryWarning();
    }

    /** Returns the share of the limit that the working set takes, without the bytes to leave out. It is NaN without a working set or a limit. */
    static double share(@Nullable Long workingSet, long leftOutBytes, @Nullable Long limit) {
        return workingSet == null || limit == null ? Double.NaN : LimitUse.share(workingSet - leftOutBytes, limit);
    }

    private static String partsSentence(Measurements.Memory memory) {
        return new MemoryParts()
                .add(memory.anonBytes(), "anonymous")
                .add(memory.shmemBytes(), "tmpfs and shared")
                .add(memory.cacheBytes(), "page cache")
                .add(memory.kernelBytes(), "kernel")
                .sentence(memory.usageBytes(), "in use");
    }
}
