package io.kubepods.diagnosis.problems.checks.host;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.limit;
import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.problems.Blame;
import io.kubepods.diagnosis.problems.BlameWords;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.FixWords;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.termination.Shortage;
import io.kubepods.termination.Termination;
import java.util.List;
import java.util.Objects;

/** Reports a pod that holds far more memory than it requests, while other pods wait, are evicted or are killed. */
public final class MemoryHog implements Check {
    public static final String ID = Blame.MEMORY_HOG;

    private static final long MIN_EXCESS_BYTES = 32 << 20;

    /** The excess must be at least this share of the memory that all pods may use. */
    private static final double MIN_EXCESS_SHARE = 0.05;

    private static final String FIX =
            "Raise its requests.memory to what it uses, so that the scheduler leaves room for it,"
                    + " or find out what fills its memory.";

    private static final String FIX_FOR_PEAK =
            "Raise its requests.memory to that peak, so that the scheduler leaves room for it, or limit its memory.";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.POD,
                        "Other pods wait for memory, and this workload uses more than it requests. Its excess is larger than the excess of all other workloads combined. Page cache does not count. A pod is also reported for ten minutes if it has caused an eviction or a node's OOM, and used 50 % more than its request.",
                        FIX)
                .with(Trait.HARMS_NODE);
    }

    @Override
    public Result run(Facts facts) {
        Pod pod = facts.pod();
        Long workingSet = facts.podCgroup().workingSetBytes();
        if (pod == null || !facts.spec().isKnown() || workingSet == null) {
            return Result.FINE;
        }
        long heldBytes = workingSet - requireNonNullElse(facts.podCgroup().activeFileBytes(), 0L);
        long request = Math.max(0, PodResources.of(facts.spec()).requests().memoryBytes());
        // The recent evictions and OOM kills of other pods that this pod has caused.
        List<Termination> caused = facts.node().shortages().stream()
                .filter(each -> each.time().isAfter(facts.time().minus(TerminationProblems.JUST_NOW)))
                .filter(each -> !each.podUid().equals(pod.uid()) && isCausedBy(each, pod))
                .toList();
        Blame blame = facts.node().memoryBlame();
        if (blame != null && blame.blames(pod)) {
            return Result.of(addWaitingPods(
                    holdsTooMuch(heldBytes, request, caused),
                    blame,
                    facts.node().memoryWords()));
        }
        if (!isFarAbove(heldBytes, request, facts.node())) {
            return checkEarlierPeak(facts, workingSet, request, caused);
        }
        return caused.isEmpty() ? Result.FINE : Result.of(holdsTooMuch(heldBytes, request, caused));
    }

    private static Problem.Builder holdsTooMuch(long heldBytes, long request, List<Termination> caused) {
        return Problem.titled("holds far more memory than it requests, and other pods lack it")
                .severity(caused.isEmpty() ? 20 : 30)
                .evidence("It holds " + withRequest(heldBytes, request))
                .evidence(victimSentence(caused))
                .fix(FIX);
    }

    private static Problem.Builder addWaitingPods(Problem.Builder problem, Blame blame, BlameWords words) {
        problem.evidence("Short of memory: " + words.waiting() + ".");
        List<Edit> edits = blame.edits();
        return edits.isEmpty()
                ? problem
                : problem.fix(
                        "Look for a leak. "
                                + FixWords.requestForCulprit(edits.getFirst().to() + " for its container "
                                        + edits.getFirst().container()),
                        edits);
    }

    /** Reports a pod that has caused terminations with a peak, and has freed at least half of that memory since. */
    private static Result checkEarlierPeak(Facts facts, long workingSet, long request, List<Termination> caused) {
        long peak = caused.stream()
                .map(MemoryHog::mainSuspect)
                .mapToLong(suspect -> suspect.workingSetBytes() / suspect.replicas())
                .max()
                .orElse(0);
        // A pod whose working set is still high has freed nothing. It is fine, because that memory is mostly cache.
        if (workingSet > peak / 2 || !isFarAbove(peak, request, facts.node())) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("took far more memory than it requests, and other pods lacked it")
                .severity(30)
                .evidence("Its working set reached " + bytes(peak) + ". Now it has " + withRequest(workingSet, request))
                .evidence(victimSentence(caused))
                .fix(FIX_FOR_PEAK));
    }

    private static String withRequest(long bytes, long request) {
        return bytes(bytes) + " and requests " + (request == 0 ? "none" : limit(request)) + ".";
    }

    private static boolean isFarAbove(long bytes, long request, Facts.Node node) {
        long excess = bytes - request;
        return excess >= Math.max(MIN_EXCESS_BYTES, request / 2) && excess >= MIN_EXCESS_SHARE * memoryOfPods(node);
    }

    private static String victimSentence(List<Termination> terminations) {
        List<String> names = terminations.stream()
                .map(each -> each.namespace() + "/" + each.pod())
                .distinct()
                .toList();
        return names.isEmpty() ? "" : "Evicted or OOM-killed: " + Victims.listed(names) + ".";
    }

    private static long memoryOfPods(Facts.Node node) {
        return requireNonNullElse(node.podsLimitBytes(), requireNonNullElse(node.totalBytes(), 0L));
    }

    private static boolean isCausedBy(Termination termination, Pod pod) {
        Shortage.Use culprit = Objects.requireNonNull(termination.shortage()).culprit();
        return culprit != null && culprit.includes(pod.namespace() + "/" + pod.name());
    }

    private static Shortage.Use mainSuspect(Termination termination) {
        return Objects.requireNonNull(termination.shortage()).suspects().getFirst();
    }
}
