package io.kubepods.agent.demo;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.kubepods.model.kubelet.Cpu.WeightFormula;
import io.kubepods.model.kubelet.OomScoreAdj;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A simulated pod: its slice (cgroup), its containers and its sandbox (pause) container. */
final class DemoPod {
    final DemoPodSpec demoSpec;
    final PodSpec spec;
    final String uid;
    /** The kubelet's uid of a static pod, whose mirror pod in the API has another one; null for other pods. */
    final @Nullable String configHash;

    final List<DemoContainer> containers = new ArrayList<>();
    private final DemoCgroup slice;
    /** The pod's network; null for a static pod, which uses the node's. */
    private final @Nullable DemoNetwork network;

    /** Creates the pod's cgroups below {@code parent}, which is the cgroup of its QoS class. */
    DemoPod(DemoPodSpec demoSpec, DemoHost host, DemoCgroup parent) {
        this.demoSpec = demoSpec;
        spec = demoSpec.spec();
        uid = UUID.nameUUIDFromBytes(host.randomHex(16).getBytes(US_ASCII)).toString();
        configHash = demoSpec.isStatic() ? host.randomHex(32) : null;
        String prefix = parent.path.substring(parent.path.lastIndexOf('/') + 1).replace(".slice", "-pod");
        String id = configHash == null ? uid.replace('-', '_') : configHash;
        slice = new DemoCgroup(parent, prefix + id + ".slice");
        PodResources resources = PodResources.of(spec);
        slice.limit(resources.limits(), resources.requests(), WeightFormula.LINEAR);
        slice.set("pids.max", 4_096); // the kubelet's podPidsLimit
        if (spec.resources() != null) {
            slice.set("memory.high", slice.get("memory.max") / 2); // MemoryQoS of kubelet 1.37 sets it for pods
        }
        int shimPid = host.nextPid();
        // The sandbox only sleeps. Its constructor adds its cgroup to the slice.
        new DemoContainer(DemoPodSpec.SANDBOX, host, slice, shimPid, OomScoreAdj.SANDBOX, demoSpec.age());
        network = demoSpec.isStatic() ? null : new DemoNetwork(demoSpec.name().length() % 5 + 1);
        for (DemoPodSpec.Container container : demoSpec.containers()) {
            int oomScoreAdj = OomScoreAdj.of(spec, container.spec(), DemoHost.MEMORY_BYTES);
            containers.add(new DemoContainer(container, host, slice, shimPid, oomScoreAdj, demoSpec.age()));
        }
    }

    /**
     * Simulates one period of the CPU quota. A pod's quota is the sum of its containers' quotas, so it throttles only pods with a single
     * container, and pods with resources of their own.
     *
     * @return true if the pod's status changed
     */
    boolean advance() {
        if (disruption() != null) {
            slice.remove();
            return false;
        }
        long quotaUsec = slice.get("cpu.max");
        boolean hasPodResources = spec.resources() != null;
        boolean hasNewStatus = false;
        long stalledUsec = 0;
        for (DemoContainer container : containers) {
            hasNewStatus |= container.advance();
            stalledUsec += container.useCpu(hasPodResources ? quotaUsec / containers.size() : DemoCgroup.MAX);
        }
        if (quotaUsec != DemoCgroup.MAX) {
            long throttledUsec = hasPodResources || containers.size() == 1 ? stalledUsec : 0;
            slice.addQuotaPeriod(throttledUsec, throttledUsec);
        }
        if (network != null) {
            network.advance(stalledUsec);
        }
        return hasNewStatus;
    }

    /** Returns why Kubernetes has stopped the pod, as by an eviction; null if it has not. */
    DemoPodSpec.@Nullable Ending disruption() {
        DemoContainer first = containers.getFirst();
        boolean isStoppedByKubernetes =
                first.ending != null && !first.ending.disruption().isEmpty() && first.run.finishedAt() != null;
        return isStoppedByKubernetes ? first.ending : null;
    }

    /** Adds the files of the pod's network, which are those of its sandbox's process. */
    void addNetwork(Path procfs, Map<Path, Map<String, String>> directories) {
        if (network != null && disruption() == null) {
            int pid = slice.children.getFirst().processes.getFirst().pid();
            directories.put(procfs.resolve(pid + "/net"), network.files());
        }
    }
}
