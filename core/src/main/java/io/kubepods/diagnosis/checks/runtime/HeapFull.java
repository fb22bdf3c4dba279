package io.kubepods.diagnosis.checks.runtime;

import static io.kubepods.diagnosis.HumanUnits.bytes;
import static io.kubepods.diagnosis.HumanUnits.cores;
import static io.kubepods.diagnosis.HumanUnits.limit;
import static io.kubepods.diagnosis.HumanUnits.percent;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Trait;
import io.kubepods.diagnosis.checks.ListenOverflows;
import io.kubepods.diagnosis.checks.cpu.PodThrottled;
import io.kubepods.diagnosis.checks.cpu.Throttled;
import io.kubepods.diagnosis.checks.cpu.ThrottledInBursts;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.runtime.Heap;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.ThreadUse;
import java.util.Set;
import org.jspecify.annotations.Nullable;

public final class HeapFull implements Check {
    public static final String ID = "heap_full";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.RUNNING_CONTAINER,
                        "The threads of a JVM's garbage collector took at least half of the container's CPU time, in two intervals of 20 s."
                                + " The first minute does not count, and neither does a container that is nearly idle.",
                        "Give the heap more room, or look for a leak. More CPU does not help.",
                        Set.of(Throttled.class, ThrottledInBursts.class, PodThrottled.class, ListenOverflows.class))
                .with(Trait.SLOWS_PROGRAM);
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
        return Result.of(
                problem.evidence(heap == null ? "" : heap.option() + " limits the heap to " + limit(heap.bytes()) + ".")
                        .fix(fix(heap) + " If the heap fills again, look for a leak. More CPU does not help."));
    }

    private static String fix(@Nullable Heap heap) {
        if (heap == null) {
            return "Give the heap more room: raise -Xmx, or without that option limits.memory.";
        }
        return heap.isPercentage()
                ? "Raise limits.memory, of which the heap gets a share."
                : "Raise " + heap.option() + ", and limits.memory if the larger heap does not fit.";
    }
}
