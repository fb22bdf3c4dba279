package io.kubepods.diagnosis.problems.checks.termination;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;
import static io.kubepods.diagnosis.problems.HumanUnits.limit;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.FixWords;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.diagnosis.problems.checks.runtime.RuntimeEvidence;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.PodMemoryLimit;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Reports an OOM kill at the limit of a container, of its pod, or of a cgroup inside the container. */
public final class OomKilled implements Check {
    public static final String ID = "oom_killed";

    private static final String AGAIN = "If it is killed again, find out what fills the memory.";
    private static final String ALREADY_RAISED =
            "The spec has a higher limit by now. If it is killed at the old one again, replace the pod.";
    private static final String MAY_LEAK = "Its memory was still growing, so look for a leak if it is killed again.";
    private static final String OF_GUEST =
            "Keep the guest's size. Its memory is meant to fill, and the limit must also cover the hypervisor.";
    private static final String MAY_QUEUE =
            "It was also at its CPU limit for minutes. If it queues its work in memory, it needs a higher limits.cpu.";

    /** The kubelet's wait before a second restart. Workers that are killed within a shorter time are no loop. */
    private static final Duration SEPARATE_KILLS = Duration.ofSeconds(10);

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "The kernel killed a process at the memory limit of its container, of its pod, or of a cgroup inside the container. The"
                                + " kernel's counters decide, because the pod's status can miss an OOM kill, or claim one that did not happen."
                                + " Look at the working set before the kill. A leak, or a cache without a bound, grows steadily after each start."
                                + " Under a limit that is too low, the kill comes at the start or with a peak of load.",
                        "Raise the limit that was hit. If it is killed again, look for a leak. If a resize has not reached the kernel, replace the pod.",
                        OomEvidence.EXPLAINS)
                .alerts(Trigger.at(Alert.OOM, 1), Trigger.at(Alert.OOM_LOOP, 3).spanning(SEPARATE_KILLS));
    }

    @Override
    public Result run(Facts facts) {
        Termination termination = Objects.requireNonNull(facts.end());
        if (termination.cause() != TerminationCause.OOM) {
            return Result.FINE;
        }
        OomIncident oom = termination.oom();
        Problem.Builder problem = oom == null ? fromStatus(termination) : fromKernel(oom, adviceIfAgain(termination));
        OomEvidence.add(problem, termination);
        if (termination.followsFailedResize()) {
            problem.evidence("A resize had raised that limit in the spec, but the kernel still had the old one.")
                    .cause(Cause.of(Cause.Kind.FAILED_RESIZE))
                    .fix(FixWords.REPLACE_POD);
        } else {
            RuntimeEvidence.addToOomKill(problem, termination);
        }
        return Result.of(termination.isLimitRaised() == null ? problem : problem.fix(ALREADY_RAISED));
    }

    private static String adviceIfAgain(Termination termination) {
        if (termination.workloadOrNone().runsGuest()) {
            return OF_GUEST;
        }
        if (!GrowthEvidence.mayLeak(termination)) {
            return AGAIN;
        }
        return GrowthEvidence.mayQueueWork(termination) ? MAY_LEAK + " " + MAY_QUEUE : MAY_LEAK;
    }

    /** True if steady growth has filled the limit that was hit, and the runtime's settings do not explain that. */
    public static boolean suspectsLeak(Termination termination) {
        return GrowthEvidence.mayLeak(termination) && !RuntimeEvidence.hasFixForOomKill(termination);
    }

    private static Problem.Builder fromStatus(Termination termination) {
        boolean wasWatched = termination.containers().stream().anyMatch(TerminatedContainer::watched);
        return Problem.titled("OOM-killed, according to its status")
                .evidence(
                        wasWatched
                                ? "The agent saw no OOM kill of this container in the kernel's counters."
                                : "The agent was not running then, so it does not know whose limit was hit.")
                .fix("Compare its memory with its limits.memory, and with the node's.");
    }

    private static Problem.Builder fromKernel(OomIncident oom, String ifAgain) {
        String limit = Value.isNumber(oom.limitBytes()) ? " of " + limit(oom.limitBytes()) : "";

        return switch (oom.cause()) {
            case CONTAINER_LIMIT ->
                Problem.titled("OOM-killed at its memory limit" + limit)
                        .fix(raise(oom, Raise.When.NOW))
                        .then(ifAgain);
            case POD_LIMIT -> atPodLimit(oom, limit, ifAgain);
            case INNER_LIMIT ->
                Problem.titled("OOM kill at a memory limit" + limit + " inside the container")
                        .evidence(
                                oom.limitSource().isEmpty()
                                        ? ""
                                        : "The limit is that of the cgroup " + oom.limitSource() + ".")
                        .fix("Raise that limit, not the container's.");
            default ->
                Problem.titled("OOM-killed at an unknown limit")
                        .fix("Compare its memory with its limits.memory, and with the node's.");
        };
    }

    private static Problem.Builder atPodLimit(OomIncident oom, String limit, String ifAgain) {
        Problem.Builder problem = Problem.titled("OOM-killed at the pod's memory limit" + limit);
        if (!Value.isNumber(oom.unattributedBytes())) {
            return problem.fix(raise(oom, Raise.When.NOW)).then(ifAgain);
        }
        return problem.evidence(
                        bytes(oom.unattributedBytes()) + " of that are files of earlier containers in memory volumes.")
                .fix(reduceOrRaise("Delete these files.", oom));
    }

    /** Returns the advice to use less memory, and a higher limit if the container needs that much. */
    static List<Step> reduceOrRaise(String reduce, OomIncident oom) {
        return Stream.concat(Stream.of(new Step.Advice(reduce)), raise(oom, Raise.When.IF_NEEDED).stream())
                .toList();
    }

    /** Raises the limit that was hit, and the pod's limit if it is as low. */
    private static List<Step> raise(OomIncident oom, Raise.When when) {
        String source = oom.limitSource();
        Raise own = Raise.limit(Resource.MEMORY).when(when);
        for (PodMemoryLimit ofPod : PodMemoryLimit.values()) {
            if (source.equals(ofPod.setting())) {
                return List.of(Raise.podMemory(ofPod, when));
            } else if (source.equals(OomIncident.ownLimitAnd(ofPod))) {
                return List.of(own, new Step.Advice("Also raise " + ofPod.setting() + "."));
            }
        }
        return List.of(
                source.equals(OomIncident.OWN_LIMIT)
                        ? own
                        : new Step.Advice(FixWords.lead(when) + " " + (source.isEmpty() ? "the limit" : source) + "."));
    }
}
