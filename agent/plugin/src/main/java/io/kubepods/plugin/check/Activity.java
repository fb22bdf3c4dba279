package io.kubepods.plugin.check;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.check.probe.ProbeFix;
import io.kubepods.plugin.check.probe.SidecarProbes;
import io.kubepods.plugin.objects.ApiPod;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the agent saw of a pod's processes.
 *
 * @param cores returns the last minute's samples of CPU use, for the name of a running container or the id of a
 *     terminated instance; empty if they are not known
 * @param listening the addresses on which the pod listens; empty if they are not known
 */
record Activity(Function<String, List<Double>> cores, List<String> listening) {
    static final Activity UNKNOWN = new Activity(_ -> List.of(), List.of());

    private static final double IDLE_CORES = 0.01;

    /**
     * The CPU use below which a program only waits, because a runtime's timers go on while its program hangs. A probe
     * that lacks a second of CPU time every 10 s takes twice as much.
     */
    private static final double BACKGROUND_CORES = 0.05;

    /** Returns true if the container's average use is below {@link #IDLE_CORES}; false without samples. */
    boolean isIdle(String nameOrId) {
        return cores.apply(nameOrId).stream()
                        .mapToDouble(each -> each)
                        .average()
                        .orElse(IDLE_CORES)
                < IDLE_CORES;
    }

    /** Returns what the agent saw of one container, as the input for the fix of a probe. */
    ProbeFix.Seen seen(String nameOrId, List<Problem> problems, @Nullable ApiPod pod) {
        List<Double> samples = cores.apply(nameOrId).stream().sorted().toList();
        // The median leaves out the program's start, and its work before it hung.
        boolean isWaiting = !samples.isEmpty() && samples.get((samples.size() - 1) / 2) < BACKGROUND_CORES;
        return new ProbeFix.Seen(
                problems,
                isWaiting,
                !samples.isEmpty(),
                listening,
                pod == null ? List.of() : SidecarProbes.containers(pod));
    }
}
