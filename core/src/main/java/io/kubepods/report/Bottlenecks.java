package io.kubepods.report;

import io.kubepods.cgroup.Cgroup;
import io.kubepods.cgroup.CgroupFile;
import io.kubepods.cgroup.CgroupSample;
import io.kubepods.kubelet.PodMemoryLimit;
import io.kubepods.kubelet.PodResources;
import io.kubepods.kubelet.PodSpec;
import io.kubepods.kubelet.ResourceAmounts;
import io.kubepods.node.ContainerState;
import io.kubepods.node.LimitUse;
import io.kubepods.node.PodState;
import io.kubepods.procfs.NetworkNamespace;
import io.kubepods.reporter.NodeReporter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Finds the limits that a pod's containers reach, I/O that they wait for, and connections that are slow. */
public final class Bottlenecks {
    private static final long MANY_SEGMENTS = 1_000;
    private static final double MUCH_LOSS = 0.02;
    private static final double MIN_EXCESS_CORES = 0.05;
    private static final int MAX_NEIGHBOURS = 3;

    private Bottlenecks() {}

    /** @param containers the exported containers of this pod */
    public static List<Bottleneck> of(PodState pod, List<ContainerState> containers, List<PodState> allPods) {
        PodSpec spec = pod.spec();
        List<Bottleneck> found = new ArrayList<>();
        cpu(pod, spec, containers, found);
        containers.stream()
                .filter(container -> LimitUse.isCrowdedOut(container.contention()))
                .forEach(container -> found.add(
                        new Bottleneck.CrowdedOut(container.name(), container.contention(), neighbours(pod, allPods))));
        Cgroup cgroup = pod.cgroup();
        boolean isContainerNear = ownMemory(spec, containers, found);
        if (cgroup != null) {
            // Without spec.resources, the pod's limit is the sum of its containers' limits. If one of these is already
            // mentioned, the pod's is left out.
            if (!isContainerNear || spec.podLevel().limits().hasMemory()) {
                podMemory(cgroup.sample(), spec, found);
            }
            threads(cgroup.sample(), found);
        }
        io(containers, found);
        network(pod.network(), found);
        return found;
    }

    private static void cpu(PodState pod, PodSpec spec, List<ContainerState> containers, List<Bottleneck> found) {
        ResourceAmounts podLimits = spec.podLevel().limits();
        List<String> heldByPod = new ArrayList<>();
        double most = 0;
        for (ContainerState container : containers) {
            double own = container.throttle().ratio();
            double byPod = container.podThrottleRatio();
            boolean hasOwnLimit =
                    spec.container(container.name()).resources().limits().hasCpu();
            if (podLimits.hasCpu() && !hasOwnLimit && (own > byPod || Double.isNaN(byPod))) {
                byPod = own; // the kubelet gives such a container the pod's quota
            } else if (LimitUse.isOftenThrottled(own) && (hasOwnLimit || !podLimits.hasCpu())) {
                found.add(new Bottleneck.ContainerCpu(
                        container.name(), own, container.cpuMax().cores()));
            }
            if (LimitUse.isOftenThrottled(byPod)) {
                heldByPod.add(container.name());
                most = Math.max(most, byPod);
            }
        }
        Cgroup cgroup = pod.cgroup();
        if (!heldByPod.isEmpty() && cgroup != null) {
            Collections.sort(heldByPod);
            found.add(new Bottleneck.PodCpu(
                    List.copyOf(heldByPod), most, cgroup.sample().cpuMax().cores(), podLimits.hasCpu()));
        }
    }

    private static List<Bottleneck.Neighbour> neighbours(PodState own, List<PodState> allPods) {
        return allPods.stream()
                .filter(pod -> pod != own && pod.spec().isKnown())
                .map(pod -> new Bottleneck.Neighbour(
                        pod.toString(),
                        pod.containers().stream()
                                .mapToDouble(each -> each.history().coresLastMinute())
                                .filter(Double::isFinite)
                                .sum(),
                        Math.max(0, PodResources.of(pod.spec()).requests().cpuMillis()) / 1e3))
                .filter(neighbour -> neighbour.excess() >= MIN_EXCESS_CORES)
                .sorted(Comparator.comparingDouble(Bottleneck.Neighbour::excess).reversed())
                .limit(MAX_NEIGHBOURS)
                .toList();
    }

    /** Returns true if a container is near its own limit. */
    private static boolean ownMemory(PodSpec spec, List<ContainerState> containers, List<Bottleneck> found) {
        boolean isAnyNear = false;
        for (ContainerState container : containers) {
            long limit = container.limit(CgroupFile.MEMORY_MAX);
            double share = LimitUse.share(container.cgroup().sample().workingSet(), limit);
            if (LimitUse.isNear(share) && spec.hasOwnMemoryLimit(container.name())) {
                isAnyNear = true;
                found.add(
                        new Bottleneck.ContainerMemory(container.name(), share, limit, NodeReporter.memory(container)));
            }
        }
        return isAnyNear;
    }

    private static void podMemory(CgroupSample pod, PodSpec spec, List<Bottleneck> found) {
        long limit = pod.single(CgroupFile.MEMORY_MAX);
        double share = LimitUse.share(pod.workingSet(), limit);
        if (LimitUse.isNear(share)) {
            found.add(new Bottleneck.PodMemory(share, limit, PodMemoryLimit.of(spec)));
        }
    }

    private static void threads(CgroupSample pod, List<Bottleneck> found) {
        long threads = pod.single(CgroupFile.PIDS_CURRENT);
        long limit = pod.single(CgroupFile.PIDS_MAX);
        if (LimitUse.isNear(LimitUse.share(threads, limit))) {
            found.add(new Bottleneck.Threads(threads, limit));
        }
    }

    private static void io(List<ContainerState> containers, List<Bottleneck> found) {
        for (ContainerState container : containers) {
            CgroupSample sample = container.cgroup().sample();
            double share = LimitUse.waiting(sample, CgroupFile.IO_PRESSURE);
            if (share > 0) {
                found.add(new Bottleneck.IoWait(
                        container.name(), share, LimitUse.waiting(sample, CgroupFile.MEMORY_PRESSURE) > 0));
            }
        }
    }

    private static void network(NetworkNamespace network, List<Bottleneck> found) {
        long dropped = network.listenOverflows();
        if (dropped > 0) {
            found.add(new Bottleneck.ListenOverflows(dropped));
        }
        long resent = network.retransmittedInConnections();
        double share = (double) resent / network.sentSegments();
        if (resent >= MANY_SEGMENTS && share >= MUCH_LOSS) {
            found.add(new Bottleneck.Retransmissions(share));
        }
    }
}
