package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupEvents;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.kubelet.EvictionOrder;
import io.kubepods.model.kubelet.EvictionOrder.Candidate;
import io.kubepods.model.kubelet.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Computes the order in which the kubelet would evict this node's pods, and the kernel would kill its containers. */
public final class Rankings {
    private static final Comparator<ContainerState> WORST_FIRST = Comparator.comparingLong(ContainerState::badness)
            .thenComparingLong(container -> container.cgroup().id())
            .reversed();

    private Rankings() {}

    /** Sets each pod's eviction rank. The keys are uids. A pod with unknown requests gets no rank. */
    static void rankForEviction(Map<String, PodState> pods) {
        List<Candidate> candidates = new ArrayList<>();
        for (PodState pod : pods.values()) {
            pod.setEvictionRank(0);
            Pod apiPod = pod.fromApi();
            Cgroup cgroup = pod.cgroup();
            if (apiPod != null
                    && cgroup != null
                    && !apiPod.info().hasEnded()
                    && !pod.spec().isTooLarge()) {
                candidates.add(new Candidate(
                        pod.uid(),
                        hasStats(pod) ? cgroup.sample().workingSet() : Value.ABSENT,
                        EvictionOrder.memoryRequest(pod.spec()),
                        pod.spec().priority()));
            }
        }
        int rank = 1;
        for (Candidate victim : EvictionOrder.of(candidates)) {
            PodState pod = pods.get(victim.uid());
            if (pod != null) {
                pod.setEvictionRank(rank++);
            }
        }
    }

    /**
     * Returns true if the kubelet has stats for the pod. It has none for a pod without a running container, and evicts
     * such pods first (listPodStatsPartiallyFromCRI and removeTerminatedContainers of
     * pkg/kubelet/stats/cri_stats_provider.go; seen with 1.34).
     */
    private static boolean hasStats(PodState pod) {
        return !pod.nothingRuns()
                || pod.newest(each ->
                                !each.isSandbox() && each.cgroup().sample().cgroupEvents(CgroupEvents.POPULATED) == 1)
                        != null;
    }

    /**
     * Ranks the containers by the badness of their worst process. Sandboxes and containers without a process have no rank. If a pid
     * namespace hides the node's processes nothing is ranked, because the agent sees only its own.
     */
    public static void rankForOom(List<ContainerState> containers, boolean processesAreHidden) {
        List<ContainerState> ranked = new ArrayList<>(containers.size());
        for (int i = 0; i < containers.size(); i++) {
            ContainerState container = containers.get(i);
            container.setOomRank(0);
            if (!processesAreHidden && container.badness() != Value.ABSENT && !container.isSandbox()) {
                ranked.add(container);
            }
        }
        ranked.sort(WORST_FIRST);
        for (int i = 0; i < ranked.size(); i++) {
            ranked.get(i).setOomRank(i + 1);
        }
    }
}
