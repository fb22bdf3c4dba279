package io.kubepods.diagnosis.problems.checks.runtime;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.limit;

import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.diagnosis.sizing.CpuSteps;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.runtime.Heap;
import io.kubepods.model.runtime.Option;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.ThreadUse;
import io.kubepods.oom.incident.OomCause;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.oom.log.OomKill;
import io.kubepods.termination.Termination;
import org.jspecify.annotations.Nullable;

/** Adds what a runtime's settings say about an OOM kill or about throttling. */
public final class RuntimeEvidence {
    /** The number of threads that is never too high. Go runs at least two threads, whatever the limit is. */
    private static final int FEW_THREADS = 4;

    /** From this share of GOMEMLIMIT on, Go's garbage collector has hardly any room. */
    private static final double FULL_GO_SHARE = 0.95;

    private RuntimeEvidence() {}

    public static boolean hasFixForOomKill(Termination termination) {
        Problem.Builder problem = Problem.titled("");
        addToOomKill(problem, termination);
        return !problem.build().steps().isEmpty();
    }

    /** Adds evidence and a fix if the heap's size, or memory outside the heap, explains a container's OOM kill. */
    public static void addToOomKill(Problem.Builder problem, Termination termination) {
        OomIncident oom = termination.oom();
        if (oom == null
                || oom.cause() != OomCause.CONTAINER_LIMIT
                || !Value.isNumber(oom.limitBytes())
                || termination.measurements().size() != 1) {
            return;
        }
        RuntimeFacts runtime = termination.measurements().getFirst().runtimeOrUnknown();
        Heap heap = runtime.heap();
        long heldBytes = heldBytes(oom.victim());
        // Files, or another process, have filled the memory.
        if (heldBytes >= 0 && heldBytes < oom.limitBytes() / 2) {
            return;
        }
        if (heap != null && heap.isTooLargeFor(oom.limitBytes())) {
            problem.evidence(HeapTooLarge.evidence(heap, oom.limitBytes()))
                    .evidence(runtime.isProven() ? "" : HeapTooLarge.UNPROVEN);
            HeapFixes.fit(problem, heap, oom.limitBytes(), /* wasKilled= */ true);
        } else if (heap != null
                && heldBytes > heap.bytes() + oom.limitBytes() / 10
                && boundsVictim(runtime, heap, oom.victim())) {
            problem.evidence("At least " + bytes(heldBytes - heap.bytes()) + " of it were outside the heap, which "
                            + heap.option() + " limits to " + limit(heap.bytes()) + ".")
                    .evidence(runtime.isProven() ? "" : HeapTooLarge.UNPROVEN)
                    .fix(Raise.limit(Resource.MEMORY))
                    .then("If it is killed again, look outside the heap: " + nonHeapSuspects(runtime) + ".");
        }
        RuntimeFacts.NodeHeap byNode = runtime.nodeHeap();
        if (byNode != null && Heap.ofJvm(byNode.bytes(), 0).isTooLargeFor(oom.limitBytes())) {
            IgnoredLimit.addTo(problem, runtime, byNode, oom.limitBytes());
        }
    }

    /** Returns true if this size bounds only the killed process's heap, and that heap cannot have been larger. */
    private static boolean boundsVictim(RuntimeFacts runtime, Heap heap, @Nullable OomKill victim) {
        // Pids alone do not decide, because the kernel log has other pids on a node of kind.
        Integer pid = runtime.pid();
        boolean mayBeLauncher =
                heap.bytes() <= Heap.MOST_OF_LAUNCHER && pid != null && victim != null && victim.pid() != pid;
        boolean mayBeOfNode =
                runtime.isJvm() && heap.isPercentage() && (runtime.nodeHeap() != null || !runtime.isProven());
        return !heap.isWholeRuntime() && !mayBeLauncher && !mayBeOfNode;
    }

    /** Returns the victim's anonymous and shared memory; negative if unknown. ZGC keeps its heap in shared memory. */
    private static long heldBytes(@Nullable OomKill victim) {
        return victim == null || !Value.isNumber(victim.anonRss())
                ? Value.ABSENT
                : victim.anonRss() + Math.max(0, victim.shmemRss());
    }

    private static String nonHeapSuspects(RuntimeFacts runtime) {
        return runtime.isJvm()
                ? "direct buffers, threads, classes or native libraries (-XX:NativeMemoryTracking=summary)"
                : "buffers, threads or native libraries";
    }

    /**
     * Advises a higher GOMEMLIMIT if Go has reached it, and it can rise within the memory limit. At GOMEMLIMIT, Go
     * collects all the time, with up to half of its CPU time (go.dev/doc/gc-guide). More CPU would feed that too.
     */
    public static void addBusyGoCollector(Problem.Builder problem, Measurements measured) {
        Heap heap = measured.runtimeOrUnknown().heap();
        Long heldBytes = measured.memory().anonBytes();
        if (heap == null || !heap.isWholeRuntime() || heldBytes == null || heldBytes < FULL_GO_SHARE * heap.bytes()) {
            return;
        }
        Long limit = measured.memory().limitBytes();
        if (limit == null || heldBytes < FULL_GO_SHARE * heap.fittingBytes(limit)) {
            problem.evidence("Its memory has reached " + heap.option() + " (" + limit(heap.bytes())
                            + "), so the garbage collector may take much of its CPU time.")
                    .firstStep(new Step.Advice("First raise " + heap.option() + ", which may be enough."));
        }
    }

    /** Adds evidence if the runtime runs far more threads than the limit has cores, and may advise fewer threads. */
    public static void addToThrottling(Problem.Builder problem, Measurements measured, Measurements.Throttling quota) {
        // Many threads use up the quota early in each period, and then all of them wait.
        Double limitCores = quota.limitCores();
        RuntimeFacts runtime = measured.runtimeOrUnknown();
        RuntimeFacts.Parallelism setting = runtime.parallelism();
        ThreadUse threads = runtime.threads();
        int gcThreads = threads == null ? 0 : threads.collectorWorkers();
        int wholeCores = limitCores == null ? 0 : (int) Math.ceil(limitCores);
        int mostThreads = Math.max(setting == null ? 0 : setting.threads(), gcThreads);
        if (limitCores == null || mostThreads <= Math.max(FEW_THREADS, 2 * wholeCores)) {
            return;
        }
        RuntimeFacts.Parallelism tooHigh = setting != null && setting.threads() > 2 * wholeCores ? setting : null;
        String option = tooHigh != null ? tooHigh.option() : Option.ACTIVE_PROCESSORS.text();
        String runtimeName = runtime.isJvm() ? "the JVM" : runtime.name();
        String subject = tooHigh != null
                ? option + " lets " + runtimeName + " run " + tooHigh.threads()
                : "The JVM's garbage collector runs " + gcThreads;
        boolean mayChangeCollector = runtime.choosesCollector() && option.equals(Option.ACTIVE_PROCESSORS.text());
        // Enough threads for any next limit, so that all replicas get the same option.
        int advisedThreads = Math.max(mayChangeCollector ? 2 : 1, (int) Math.ceil(CpuSteps.highestNext(limitCores)));
        problem.evidence(subject + " threads at once. They can use up the limit early in each period.");
        if (advisedThreads < (tooHigh != null ? tooHigh.threads() : gcThreads)) {
            problem.then(new Step.AlsoSet(Edit.of(option, null, option + "=" + advisedThreads)));
        }
    }
}
