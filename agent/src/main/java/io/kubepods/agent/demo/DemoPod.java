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

/** A pod: its slice, its containers and its sandbox (pause) container. */
final class DemoPod {
    final DemoPodSpec meta;
    final PodSpec spec;
    final String uid;
    /** The uid that the kubelet uses for a static pod. Its mirror pod in the API has another one. */
    final @Nullable String configHash;

    final List<DemoContainer> containers = new ArrayList<>();
    private final DemoCgroup slice;
    /** Null for a static pod, which uses the node's. */
    private final @Nullable DemoNetwork network;

    /** @param parent the cgroup of its QoS class */
    DemoPod(DemoPodSpec meta, DemoHost host, DemoCgroup parent) {
        this.meta = meta;
        spec = meta.spec();
        uid = UUID.nameUUIDFromBytes(host.hex(16).getBytes(US_ASCII)).toString();
        configHash = meta.isStatic() ? host.hex(32) : null;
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
        new DemoContainer(DemoPodSpec.SANDBOX, host, slice, shimPid, OomScoreAdj.SANDBOX, meta.age());
        network = meta.isStatic() ? null : new DemoNetwork(meta.name().length() % 5 + 1);
        for (DemoPodSpec.Container container : meta.containers()) {
            int oomScoreAdj = OomScoreAdj.of(spec, container.spec(), DemoHost.MEMORY);
            containers.add(new DemoContainer(container, host, slice, shimPid, oomScoreAdj, meta.age()));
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
        long quota = slice.get("cpu.max");
        boolean isShared = spec.resources() != null;
        boolean changed = false;
        long stalled = 0;
        for (DemoContainer container : containers) {
            changed |= container.advance();
            stalled += container.useCpu(isShared ? quota / containers.size() : DemoCgroup.MAX);
        }
        if (quota != DemoCgroup.MAX) {
            long throttled = isShared || containers.size() == 1 ? stalled : 0;
            slice.addQuotaPeriod(throttled, throttled);
        }
        if (network != null) {
            network.advance(stalled);
        }
        return changed;
    }

    /** Null unless Kubernetes has stopped the pod. */
    DemoPodSpec.@Nullable Ending disruption() {
        DemoContainer first = containers.getFirst();
        return first.ending == null || first.ending.disruption().isEmpty() || first.run.finishedAt() == null
                ? null
                : first.ending;
    }

    /** Adds the files of the pod's network, which are those of its sandbox's process. */
    void addNetwork(Path procfs, Map<Path, Map<String, String>> directories) {
        if (network != null && disruption() == null) {
            int pid = slice.children.getFirst().processes.getFirst().pid();
            directories.put(procfs.resolve(pid + "/net"), network.files());
        }
    }
}
