package io.kubepods.diagnosis.problems.checks.runtime;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.limit;

import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.oom.OomCause;
import io.kubepods.oom.OomIncident;
import io.kubepods.oom.log.OomKill;
import io.kubepods.termination.Termination;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.runtime.Heap;
import io.kubepods.model.runtime.Option;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.model.runtime.ThreadUse;
import io.kubepods.diagnosis.sizing.CpuSteps;
import org.jspecify.annotations.Nullable;

/** Adds what a runtime's settings say about an OOM kill or about throttling. */
public final class RuntimeEvidence {
    /** Go runs at least two threads, whatever the limit is. */
    private static final int FEW_THREADS = 4;

    /** From this share of GOMEMLIMIT on, Go's garbage collector has hardly any room. */
    private static final double FULL_GO_MEMORY = 0.95;

    private RuntimeEvidence() {}

    public static boolean hasFixForOomKill(Termination end) {
        Problem.Builder problem = Problem.titled("");
        addToOomKill(problem, end);
        return !problem.build().steps().isEmpty();
    }

    public static void addToOomKill(Problem.Builder problem, Termination end) {
        OomIncident oom = end.oom();
        if (oom == null
                || oom.cause() != OomCause.CONTAINER_LIMIT
                || !Value.isNumber(oom.limitBytes())
                || end.measurements().size() != 1) {
            return;
        }
        RuntimeFacts runtime = end.measurements().getFirst().runtimeOrUnknown();
        Heap heap = runtime.heap();
        long held = held(oom.victim());
        // Files, or another process, have filled the memory.
        if (held >= 0 && held < oom.limitBytes() / 2) {
            return;
        }
        if (heap != null && heap.isTooLargeFor(oom.limitBytes())) {
            problem.evidence(HeapTooLarge.evidence(heap, oom.limitBytes()))
                    .evidence(runtime.isProven() ? "" : HeapTooLarge.UNPROVEN);
            HeapFixes.fit(problem, heap, oom.limitBytes(), true);
        } else if (heap != null
                && held > heap.bytes() + oom.limitBytes() / 10
                && boundsVictim(runtime, heap, oom.victim())) {
            problem.evidence("At least " + bytes(held - heap.bytes()) + " of it were outside the heap, which "
                            + heap.option() + " limits to " + limit(heap.bytes()) + ".")
                    .evidence(runtime.isProven() ? "" : HeapTooLarge.UNPROVEN)
                    .fix(Raise.limit(Resource.MEMORY))
                    .then("If it is killed again, look outside the heap: " + suspects(runtime) + ".");
        }
        RuntimeFacts.NodeHeap byNode = runtime.nodeHeap();
        if (byNode != null && Heap.ofJvm(byNode.bytes(), 0).isTooLargeFor(oom.limitBytes())) {
            IgnoredLimit.addTo(problem, runtime, byNode, oom.limitBytes());
        }
    }

    /** False if the victim's heap may have been larger. Pids alone do not decide, because the log has other pids on a node of kind. */
    private static boolean boundsVictim(RuntimeFacts runtime, Heap heap, @Nullable OomKill victim) {
        Integer pid = runtime.pid();
        boolean mayBeLauncher =
                heap.bytes() <= Heap.MOST_OF_LAUNCHER && pid != null && victim != null && victim.pid() != pid;
        boolean mayBeOfNode =
                runtime.isJvm() && heap.isPercentage() && (runtime.nodeHeap() != null || !runtime.isProven());
        return !heap.isWholeRuntime() && !mayBeLauncher && !mayBeOfNode;
    }

    /** Negative if it is unknown. ZGC keeps its heap in shared memory. */
    private static long held(@Nullable OomKill victim) {
        return victim == null || !Value.isNumber(victim.anonRss())
                ? Value.ABSENT
                : victim.anonRss() + Math.max(0, victim.shmemRss());
    }

    private static String suspects(RuntimeFacts runtime) {
        return runtime.isJvm()
                ? "direct buffers, threads, classes or native libraries (-XX:NativeMemoryTracking=summary)"
                : "buffers, threads or native libraries";
    }

    /**
     * At GOMEMLIMIT, Go collects all the time, with up to half of its CPU time (go.dev/doc/gc-guide). A higher CPU limit would feed that too.
     * Adds nothing if GOMEMLIMIT cannot rise within the memory limit.
     */
    public static void addBusyGoCollector(Problem.Builder problem, Measurements measured) {
        Heap heap = measured.runtimeOrUnknown().heap();
        Long held = measured.memory().anonBytes();
        if (heap == null || !heap.isWholeRuntime() || held == null || held < FULL_GO_MEMORY * heap.bytes()) {
            return;
        }
        Long limit = measured.memory().limitBytes();
        if (limit == null || held < FULL_GO_MEMORY * heap.fittingBytes(limit)) {
            problem.evidence("Its memory has reached " + heap.option() + " (" + limit(heap.bytes())
                            + "), so the garbage collector may take much of its CPU time.")
                    .firstStep(new Step.Advice("First raise " + heap.option() + ", which may be enough."));
        }
    }

    /** Many threads use up the quota early in each period, and then all of them wait. */
    public static void addToThrottling(Problem.Builder problem, Measurements measured, Measurements.Throttling quota) {
        Double limit = quota.limitCores();
        RuntimeFacts runtime = measured.runtimeOrUnknown();
        RuntimeFacts.Parallelism set = runtime.parallelism();
        ThreadUse threads = runtime.threads();
        int workers = threads == null ? 0 : threads.collectorWorkers();
        int fitting = limit == null ? 0 : (int) Math.ceil(limit);
        int most = Math.max(set == null ? 0 : set.threads(), workers);
        if (limit == null || most <= Math.max(FEW_THREADS, 2 * fitting)) {
            return;
        }
        boolean isSet = set != null && set.threads() > 2 * fitting;
        String option = set != null && isSet ? set.option() : Option.ACTIVE_PROCESSORS.text();
        String subject = set != null && isSet
                ? option + " lets " + (runtime.isJvm() ? "the JVM" : runtime.name()) + " run " + set.threads()
                : "The JVM's garbage collector runs " + workers;
        boolean mayChangeCollector = runtime.choosesCollector() && option.equals(Option.ACTIVE_PROCESSORS.text());
        // Enough threads for any next limit, so that all replicas get the same option.
        int advised = Math.max(mayChangeCollector ? 2 : 1, (int) Math.ceil(CpuSteps.highestNext(limit)));
        problem.evidence(subject + " threads at once. They can use up the limit early in each period.");
        if (advised < (set != null && isSet ? set.threads() : workers)) {
            problem.then(new Step.AlsoSet(Edit.of(option, null, option + "=" + advised)));
        }
    }
}
