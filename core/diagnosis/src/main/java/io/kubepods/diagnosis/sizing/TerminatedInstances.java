package io.kubepods.diagnosis.sizing;

import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.diagnosis.needs.UsageObserver;
import io.kubepods.model.FairShare;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** Keeps the needs of containers that terminated in the last hour. */
final class TerminatedInstances {
    private static final int MAX_INSTANCES = 128;

    /** How far below the maximum a full list is trimmed. Choosing takes as long for one instance as for several. */
    private static final int DROPPED_AT_ONCE = 8;

    private static final FairShare<Terminated> FAIR =
            FairShare.<Terminated>byNamespace(each -> each.pod.namespace()).thenBy(each -> each.pod.workload());

    /** The instances, the newest first. */
    private final List<Terminated> all = new ArrayList<>();

    private final AtomicLong dropped = new AtomicLong();

    record Terminated(Pod pod, String name, String id, Needs needs, long time, boolean isSeenFromBirth) {
        /** Returns true if the run may have ended before its real work. A job's whole run counts, unless it failed. */
        boolean isShort() {
            // A short run can raise the workload's recommended memory, but does not count as observed time.
            Pod.Container status = pod.containers().get(id);
            ContainerExit exit = status == null ? null : status.exit();
            boolean hasFailed = exit != null
                    && exit.code() != 0
                    && !pod.info().spec().container(name).sidecar();
            return needs.observed().compareTo(UsageObserver.ENOUGH) < 0
                    && (!Advisor.isJob(pod) || !isSeenFromBirth || hasFailed);
        }

        /** Returns true if the other pod is of the same workload, and has this container with the same spec. */
        boolean isLike(Pod other, String container) {
            return name.equals(container)
                    && WorkloadId.of(pod).equals(WorkloadId.of(other))
                    && pod.info()
                            .spec()
                            .container(name)
                            .equals(other.info().spec().container(name));
        }
    }

    List<Terminated> all() {
        return all;
    }

    Map<WorkloadId, List<Terminated>> byWorkload() {
        return all.stream().collect(Collectors.groupingBy(each -> WorkloadId.of(each.pod)));
    }

    /** Adds an instance. If there are too many, the largest workload of the largest namespace loses some. */
    void add(Terminated instance) {
        all.addFirst(instance);
        if (all.size() <= MAX_INSTANCES) {
            return;
        }
        for (Terminated oldest : FAIR.trim(new ArrayList<>(all), MAX_INSTANCES - DROPPED_AT_ONCE)) {
            // Drops the short run with the lowest need first, so that crash loops do not push out full runs.
            WorkloadId workload = WorkloadId.of(oldest.pod);
            List<Terminated> ofWorkload = all.stream()
                    .filter(each -> WorkloadId.of(each.pod).equals(workload))
                    .toList();
            all.remove(ofWorkload.stream()
                    .filter(Terminated::isShort)
                    .min(Comparator.comparingLong(
                            each -> each.needs.memoryLimit().amount()))
                    .orElse(ofWorkload.getLast()));
            dropped.incrementAndGet();
        }
    }

    long dropped() {
        return dropped.get();
    }

    /** Adds the exits, which the API reports after the cgroup is gone, and forgets what is not needed. */
    void update(PodSource source, long now) {
        all.replaceAll(each -> withStatus(each, source));
        all.removeIf(each -> now - each.time > UsageObserver.WINDOW.toNanos() || isUseless(each, source));
    }

    private static Terminated withStatus(Terminated instance, PodSource source) {
        Pod pod = source.find(instance.pod.uid());
        return pod == null || !Advisor.isJob(pod) || pod.equals(instance.pod)
                ? instance
                : new Terminated(
                        pod, instance.name, instance.id, instance.needs, instance.time, instance.isSeenFromBirth);
    }

    /** Returns true for a deleted replica that ran long enough, because it has exported its needs itself. */
    private static boolean isUseless(Terminated instance, PodSource source) {
        return !Advisor.isJob(instance.pod) && !instance.isShort() && source.find(instance.pod.uid()) == null;
    }
}
