package io.kubepods.model.kubelet;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an OOM alert needs of a pod that is deleted while the agent is down: its owner, and its memory settings. The state file stores these
 * records, so a new component must be nullable.
 *
 * @param memory the memory settings in {@code spec.resources}; null if the pod has none
 */
public record SavedPod(
        Workload workload,
        Map<String, String> labels,
        boolean isBatch,
        List<String> accepted,
        List<Container> initContainers,
        List<Container> containers,
        @Nullable Memory memory) {

    public record Container(String name, boolean sidecar, Memory memory) {
        static Container of(ContainerSpec spec) {
            return new Container(spec.name(), spec.sidecar(), Memory.of(spec.resources()));
        }

        ContainerSpec toSpec() {
            return new ContainerSpec(name, memory.toResources(), sidecar);
        }
    }

    /** A memory request and limit. Each is in bytes, or {@link Quantities#ABSENT}. */
    public record Memory(long request, long limit) {
        static Memory of(Resources resources) {
            return new Memory(
                    resources.requests().rounded().memoryBytes(),
                    resources.limits().rounded().memoryBytes());
        }

        Resources toResources() {
            return new Resources(amount(request), amount(limit));
        }

        private static ResourceAmounts amount(long bytes) {
            return new ResourceAmounts(null, bytes < 0 ? null : BigDecimal.valueOf(bytes));
        }
    }

    public static SavedPod of(Pod pod) {
        PodSpec spec = pod.info().spec();
        return new SavedPod(
                pod.info().workload(),
                pod.info().labels(),
                pod.isBatch(),
                pod.accepted(),
                spec.initContainers().stream().map(Container::of).toList(),
                spec.containers().stream().map(Container::of).toList(),
                spec.resources() == null ? null : Memory.of(spec.resources()));
    }

    /** Rebuilds the pod. It is marked as deleted and terminated, and has no container statuses. */
    public Pod toPod(String uid, String namespace, String name) {
        PodSpec spec = PodSpec.builder()
                .containers(
                        initContainers.stream().map(Container::toSpec).toList(),
                        containers.stream().map(Container::toSpec).toList())
                .resources(memory == null ? null : memory.toResources())
                .build()
                .ending();
        String onlyContainer = initContainers.isEmpty() && containers.size() == 1 ? containers.getFirst().name : "";
        Pod.Info info =
                new Pod.Info("", onlyContainer, true, null, PodResources.of(spec), spec, true, workload, labels);
        return new Pod(
                uid,
                namespace,
                name,
                Map.of(),
                info,
                Lifecycle.UNKNOWN.deleted(),
                StorageSpec.NONE,
                accepted,
                Map.of(),
                isBatch,
                false);
    }
}
