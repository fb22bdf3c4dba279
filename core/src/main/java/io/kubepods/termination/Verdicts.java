package io.kubepods.termination;

import io.kubepods.kubelet.ContainerExit;
import io.kubepods.kubelet.Lifecycle;
import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.PodSpec;
import io.kubepods.oom.OomIncident;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides from a pod's status whether an end is abnormal, and its cause. */
public final class Verdicts {
    /** A process may notice that its child was killed, and then end by itself. */
    private static final Duration OOM_TO_EXIT = Duration.ofSeconds(10);

    private Verdicts() {}

    public static TerminationCause of(Lifecycle.Disruption disruption) {
        return switch (disruption.reason()) {
            case "PreemptionByScheduler", "Preempting" -> TerminationCause.PREEMPTED;
            case "EvictionByEvictionAPI" -> TerminationCause.DRAINED;
            default -> disruption.resource() == null ? TerminationCause.STOPPED : TerminationCause.EVICTED;
        };
    }

    /** For a kill in no known container, as in gVisor's sandbox: true if it can have ended this one. */
    static boolean canHaveEnded(OomIncident oom, String name, ContainerExit exit, Instant time) {
        return (exit.isOomKilled() || exit.code() == ContainerExit.SIGKILL)
                && (oom.container().isEmpty()
                        || !oom.hasName()
                        || oom.container().equals(name))
                && Duration.between(oom.time(), time).abs().compareTo(OOM_TO_EXIT) <= 0;
    }

    /**
     * The kernel's counters decide. The status may say OOMKilled for a container that survived the kill of a child (kubernetes#140716), and Error for
     * one that was OOM-killed. The OOM killer never sends SIGTERM.
     *
     * @param sinceOom from the last OOM kill in this container to its end; null if there was none
     */
    public static boolean isOom(ContainerExit exit, @Nullable Duration sinceOom) {
        return sinceOom == null
                ? exit.isOomKilled() && exit.code() == ContainerExit.SIGKILL
                : exit.code() != 0 && exit.code() != ContainerExit.SIGTERM && sinceOom.compareTo(OOM_TO_EXIT) <= 0;
    }

    /** The cause of an end that is no OOM kill; null if the end is normal. */
    public static @Nullable TerminationCause of(Pod pod, String name, ContainerExit exit, Instant time) {
        PodSpec spec = pod.info().spec();
        boolean isSidecar = spec.container(name).sidecar();
        boolean isEphemeral = spec.isKnown()
                && spec.allContainers().noneMatch(each -> each.name().equals(name));
        if (isEphemeral || (isSidecar && isDone(pod, time))) {
            return null;
        }
        if (exit.isLost()) {
            return isInit(pod, name) ? null : TerminationCause.UNKNOWN;
        }
        return switch (exit.code()) {
            case 0 ->
                isSidecar || (pod.lifecycle().restartsAlways() && !isInit(pod, name)) ? TerminationCause.EXITED : null;
            case ContainerExit.SIGKILL, ContainerExit.SIGTERM -> TerminationCause.KILLED;
            default -> TerminationCause.ERROR;
        };
    }

    /** True for a container that runs once, before the others. */
    static boolean isInit(Pod pod, String name) {
        return pod.info().spec().initContainers().stream()
                .anyMatch(each -> each.name().equals(name) && !each.sidecar());
    }

    /** True if the pod, such as that of a Job, had done its work by this time. The kubelet then stops its sidecars. */
    static boolean isDone(Pod pod, Instant time) {
        List<Pod.Container> workers = pod.containers().values().stream()
                .filter(each -> each.current()
                        && !pod.info().spec().container(each.name()).sidecar())
                .toList();
        return !pod.lifecycle().restartsAlways()
                && !workers.isEmpty()
                && workers.stream().allMatch(each -> hasEndedBy(each, time));
    }

    static boolean hasEndedBy(Pod.Container container, Instant time) {
        ContainerExit exit = container.exit();
        Instant finishedAt = exit == null ? null : exit.finishedAt();
        return finishedAt != null && !finishedAt.isAfter(time);
    }
}
