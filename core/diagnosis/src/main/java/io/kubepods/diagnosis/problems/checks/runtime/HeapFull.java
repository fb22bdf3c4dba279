package io.kubepods.diagnosis.problems.checks.runtime;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.cores;
import static io.kubepods.diagnosis.problems.HumanUnits.limit;
import static io.kubepods.diagnosis.problems.HumanUnits.percent;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.diagnosis.problems.checks.ListenOverflows;
import io.kubepods.diagnosis.problems.checks.cpu.PodThrottled;
import io.kubepods.diagnosis.problems.checks.cpu.Throttled;
import io.kubepods.diagnosis.problems.checks.cpu.ThrottledInBursts;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.runtime.Heap;
import io.kubepods.model.runtime.Option;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.ThreadUse;
import io.kubepods.diagnosis.sizing.FirstEstimate;
import io.kubepods.diagnosis.sizing.HeapSteps;
import java.util.OptionalLong;
import java.util.Set;

public final class HeapFull implements Check {
    public static final String ID = "heap_full";

    private static final String THEN = "If the heap fills again, look for a leak. More CPU does not help.";

    /** If the memory outside a JVM's default heap seems higher than this, a hidden option has probably enlarged the heap. */
    private static final long MAX_NON_HEAP_BYTES = 320 << 20;

    /** An initial heap of 25 %, which the program fills anyway. From the default of 1.6 %, JDK 25's serial collector can keep a young generation of 2 MiB. */
    private static final String INITIAL_SIZE = "-XX:InitialRAMPercentage=25.0";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.RUNNING_CONTAINER,
                        "The threads of a JVM's garbage collector took at least half of the container's CPU time, in two intervals of 20 s."
                                + " The check ignores a container's first minute, and nearly idle containers.",
                        "Give the heap more room, or look for a leak. More CPU does not help.",
                        Set.of(Throttled.class, ThrottledInBursts.class, PodThrottled.class, ListenOverflows.class))
                .with(Trait.SLOWS_PROGRAM)
                .alerts(Trigger.afterMinutes(Alert.PROBLEM, 4));
    }

    @Override
    public Result run(Facts facts) {
        Measurements measured = facts.measured();
        RuntimeFacts runtime = measured.runtimeOrUnknown();
        ThreadUse threads = runtime.threads();
        Double used = measured.cpu().cores();
        if (threads == null && runtime.isJvm() && (used == null || used >= ThreadUse.MIN_CORES)) {
            return Result.unknown("the JVM's garbage collector", "its threads are hidden, or not watched long enough");
        }
        if (threads == null || !threads.isCollectorBusy()) {
            return Result.FINE;
        }
        String takes = "garbage collection takes " + percent(threads.collectorShare()) + " of its CPU time";
        Problem.Builder problem = Problem.titled("its heap is full: " + takes)
                .severity(Math.min(Problem.WORST_WARNING, 75 * threads.collectorShare()))
                .evidence("The JVM's collector used " + cores(threads.collectorCores()) + ".")
                .lacks(Problem.MEMORY);
        Heap heap = runtime.isProven() ? runtime.heap() : null;
        Long anon = measured.memory().anonBytes();
        Long shared = measured.memory().shmemBytes(); // ZGC keeps its heap there
        if (heap != null && anon != null && shared != null && anon + shared < heap.bytes() / 2) {
            return Result.of(problem.title(takes)
                    .evidence("It uses " + bytes(anon + shared) + ", although its heap may grow to "
                            + limit(heap.bytes()) + ".")
                    .suspicion("The program calls System.gc(), or its young generation or metaspace is too small.")
                    .fix("Find the cause of the collections with -Xlog:gc."));
        }
        Long byDefault = runtime.defaultHeapBytes();
        Long limit = measured.memory().limitBytes();
        if (byDefault != null && limit != null && anon != null && shared != null) {
            if (anon + shared < byDefault / 2) {
                return Result.of(farBelowDefault(problem.title(takes), anon + shared, byDefault));
            }
            long nonHeapBytes = anon + shared - byDefault;
            if (nonHeapBytes <= MAX_NON_HEAP_BYTES + byDefault / 10) {
                return Result.of(ofDefault(problem, byDefault, nonHeapBytes, limit, runtime.nodeHeap() != null));
            }
        }
        if (heap == null || runtime.nodeHeap() != null) {
            return Result.of(problem.fix(
                    "Give the heap more room: raise -Xmx or -XX:MaxRAMPercentage, and limits.memory if the larger heap does not fit. "
                            + THEN));
        }
        problem.evidence(heap.option() + " limits the heap to " + limit(heap.bytes()) + ".");
        long nonHeapBytes = anon == null || shared == null ? 0 : anon + shared - heap.bytes();
        return Result.of(HeapFixes.enlarge(problem, heap, limit, nonHeapBytes, THEN));
    }

    private static Problem.Builder farBelowDefault(Problem.Builder problem, long used, long byDefault) {
        return problem.evidence("It uses " + bytes(used) + ", although HotSpot's default heap may grow to "
                        + limit(byDefault) + ".")
                .suspicion(
                        "An option that the agent cannot see sets a smaller heap, or the program is still loading data or calls System.gc().")
                .fix("Find the cause of the collections with -Xlog:gc. If the heap is full, raise -Xmx.");
    }

    private static Problem.Builder ofDefault(
            Problem.Builder problem, long bytes, long nonHeapBytes, long limit, boolean mayIgnoreLimit) {
        double share = (double) bytes / limit;
        problem.evidence("The agent sees no option that sizes the heap. HotSpot's default is " + limit(bytes) + ", "
                + (Math.round(100 * share) == 25 ? "a quarter" : percent(share)) + " of the memory limit.");
        Heap heap = new Heap(bytes, Option.MAX_RAM_PERCENTAGE.text(), false, 0);
        OptionalLong largest = HeapSteps.largest(heap, limit, nonHeapBytes);
        if (largest.isEmpty()) {
            long next = FirstEstimate.of(Resource.MEMORY, limit);
            return problem.fix("Raise limits.memory to " + limit(next) + ", and set " + heap.optionFor(next / 2, next)
                    + ". " + THEN);
        }
        long larger = largest.getAsLong();
        String orFixedSize = mayIgnoreLimit
                ? ", or " + Heap.ofJvm(bytes, 0).optionFor(larger, limit) + " if the JVM does not see the limit"
                : "";
        String options = heap.optionFor(larger, limit) + " " + INITIAL_SIZE;
        return problem.fix(
                "Set " + options + orFixedSize + ". " + THEN,
                mayIgnoreLimit
                        ? HeapFixes.edit(Heap.ofJvm(bytes, 0), larger, limit)
                        : Edit.of(heap.option(), null, options));
    }
}
