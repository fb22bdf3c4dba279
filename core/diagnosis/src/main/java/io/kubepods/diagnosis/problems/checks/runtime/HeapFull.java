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
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.diagnosis.problems.checks.ListenOverflows;
import io.kubepods.diagnosis.problems.checks.cpu.PodThrottled;
import io.kubepods.diagnosis.problems.checks.cpu.Throttled;
import io.kubepods.diagnosis.problems.checks.cpu.ThrottledInBursts;
import io.kubepods.diagnosis.sizing.FirstEstimate;
import io.kubepods.diagnosis.sizing.HeapSteps;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.runtime.Heap;
import io.kubepods.model.runtime.Option;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.ThreadUse;
import java.util.OptionalLong;
import java.util.Set;

/** Reports a JVM whose garbage collector takes most of its CPU time, usually because the heap is full. */
public final class HeapFull implements Check {
    public static final String ID = "heap_full";

    private static final String IF_FULL_AGAIN = "If the heap fills again, look for a leak. More CPU does not help.";

    /** If the memory outside a JVM's default heap seems higher than this, a hidden option has probably enlarged the heap. */
    private static final long MAX_NON_HEAP_BYTES = 320 << 20;

    /** An initial heap of 25 %, which the program fills anyway. From the default of 1.6 %, JDK 25's serial collector can keep a young generation of 2 MiB. */
    private static final String INITIAL_HEAP_OPTION = "-XX:InitialRAMPercentage=25.0";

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
        Double usedCores = measured.cpu().cores();
        if (threads == null && runtime.isJvm() && (usedCores == null || usedCores >= ThreadUse.MIN_CORES)) {
            return Result.unknown("the JVM's garbage collector", "its threads are hidden, or not watched long enough");
        }
        if (threads == null || !threads.isCollectorBusy()) {
            return Result.FINE;
        }
        String collectorWords = "garbage collection takes " + percent(threads.collectorShare()) + " of its CPU time";
        Problem.Builder problem = Problem.titled("its heap is full: " + collectorWords)
                .severity(Math.min(Problem.WORST_WARNING, 75 * threads.collectorShare()))
                .evidence("The JVM's collector used " + cores(threads.collectorCores()) + ".")
                .lacks(Problem.MEMORY);
        return Result.of(addFix(problem, collectorWords, facts));
    }

    /** Adds the fix that suits the heap's size. A heap that is less than half used gets the other title. */
    private static Problem.Builder addFix(Problem.Builder problem, String titleIfNotFull, Facts facts) {
        Measurements measured = facts.measured();
        RuntimeFacts runtime = measured.runtimeOrUnknown();
        Heap heap = runtime.isProven() ? runtime.heap() : null;
        Long anon = measured.memory().anonBytes();
        Long shared = measured.memory().shmemBytes(); // ZGC keeps its heap there
        Long usedBytes = anon == null || shared == null ? null : anon + shared;
        if (heap != null && usedBytes != null && usedBytes < heap.bytes() / 2) {
            return problem.title(titleIfNotFull)
                    .evidence("It uses " + bytes(usedBytes) + ", although its heap may grow to " + limit(heap.bytes())
                            + ".")
                    .suspicion("The program calls System.gc(), or its young generation or metaspace is too small.")
                    .fix("Find the cause of the collections with -Xlog:gc.");
        }
        Long defaultBytes = runtime.defaultHeapBytes();
        Long limit = measured.memory().limitBytes();
        if (defaultBytes != null && limit != null && usedBytes != null) {
            if (usedBytes < defaultBytes / 2) {
                return farBelowDefault(problem.title(titleIfNotFull), usedBytes, defaultBytes);
            }
            long nonHeapBytes = usedBytes - defaultBytes;
            if (nonHeapBytes <= MAX_NON_HEAP_BYTES + defaultBytes / 10) {
                return enlargeDefaultHeap(problem, defaultBytes, nonHeapBytes, limit, facts);
            }
        }
        if (heap == null || runtime.nodeHeap() != null) {
            return problem.fix("Give the heap more room: raise -Xmx or -XX:MaxRAMPercentage, and " + limitName(facts)
                    + " if the larger heap does not fit. " + IF_FULL_AGAIN);
        }
        problem.evidence(heap.option() + " limits the heap to " + limit(heap.bytes()) + ".");
        long nonHeapBytes = usedBytes == null ? 0 : usedBytes - heap.bytes();
        return HeapFixes.enlarge(problem, heap, limit, nonHeapBytes, IF_FULL_AGAIN);
    }

    private static String limitName(Facts facts) {
        return facts.inheritsMemoryLimit() ? Raise.podLimit(Resource.MEMORY).setting() : Resource.MEMORY.limitName;
    }

    private static Problem.Builder farBelowDefault(Problem.Builder problem, long usedBytes, long defaultBytes) {
        return problem.evidence("It uses " + bytes(usedBytes) + ", although HotSpot's default heap may grow to "
                        + limit(defaultBytes) + ".")
                .suspicion(
                        "An option that the agent cannot see sets a smaller heap, or the program is still loading data or calls System.gc().")
                .fix("Find the cause of the collections with -Xlog:gc. If the heap is full, raise -Xmx.");
    }

    private static Problem.Builder enlargeDefaultHeap(
            Problem.Builder problem, long bytes, long nonHeapBytes, long limit, Facts facts) {
        double share = (double) bytes / limit;
        problem.evidence("The agent sees no option that sizes the heap. HotSpot's default is " + limit(bytes) + ", "
                + (Math.round(100 * share) == 25 ? "a quarter" : percent(share)) + " of the memory limit.");
        Heap heap = new Heap(bytes, Option.MAX_RAM_PERCENTAGE.text(), false, 0);
        OptionalLong largest = HeapSteps.largest(heap, limit, nonHeapBytes);
        if (largest.isEmpty()) {
            long next = FirstEstimate.of(Resource.MEMORY, limit);
            return problem.fix("Raise " + limitName(facts) + " to " + limit(next) + ", and set "
                    + heap.optionFor(next / 2, next) + ". " + IF_FULL_AGAIN);
        }
        long larger = largest.getAsLong();
        boolean mayIgnoreLimit = facts.measured().runtimeOrUnknown().nodeHeap() != null;
        String orFixedSize = mayIgnoreLimit
                ? ", or " + Heap.ofJvm(bytes, 0).optionFor(larger, limit) + " if the JVM does not see the limit"
                : "";
        String options = heap.optionFor(larger, limit) + " " + INITIAL_HEAP_OPTION;
        return problem.fix(
                "Set " + options + orFixedSize + ". " + IF_FULL_AGAIN,
                mayIgnoreLimit
                        ? HeapFixes.edit(Heap.ofJvm(bytes, 0), larger, limit)
                        : Edit.of(heap.option(), null, options));
    }
}
