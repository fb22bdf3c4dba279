package io.kubepods.model.kubelet;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a pod's spec that the kubelet's formulas use.
 *
 * <p>Requests are those that the node has granted. They equal the spec except during a resize.
 *
 * @param initContainers in the order of the spec, including sidecars
 * @param containers the main containers, without ephemeral ones, which have no resources
 * @param resources {@code spec.resources} of the whole pod; null if missing, which differs from empty
 * @param overhead {@code spec.overhead}: resources of the sandbox
 * @param terminating true if the pod is being deleted or has ended
 * @param saidQos {@code status.qosClass}, which never changes; null if unknown
 * @param annotations CRI-O's annotations that replace parts of the spec
 * @param refused messages about what is ignored: a quantity that the API server would reject, or a spec that is too large
 */
public record PodSpec(
        List<ContainerSpec> initContainers,
        List<ContainerSpec> containers,
        @Nullable Resources resources,
        ResourceAmounts overhead,
        PodPriority priority,
        Resize resize,
        boolean terminating,
        @Nullable QosClass saidQos,
        CrioAnnotations annotations,
        List<String> refused) {
    public static final PodSpec NONE = builder().build();

    public PodSpec {
        initContainers = List.copyOf(initContainers);
        containers = List.copyOf(containers);
        refused = List.copyOf(refused);
    }

    /** A pod with containers and nothing else. */
    public static PodSpec of(List<ContainerSpec> initContainers, List<ContainerSpec> containers) {
        return builder().containers(initContainers, containers).build();
    }

    /** A spec that is too large to keep. It has no containers, and the message is in {@link #refused}. */
    public static PodSpec tooLarge(PodPriority priority, boolean terminating, @Nullable QosClass saidQos, String why) {
        return builder()
                .priority(priority)
                .status(Resize.NONE, terminating, saidQos)
                .refused(List.of(why))
                .build();
    }

    /** Returns a copy for a pod that the API no longer has: it is terminating. */
    PodSpec ending() {
        return toBuilder().status(resize, true, saidQos).build();
    }

    /** True if the spec has a container and all its quantities are valid. */
    public boolean isKnown() {
        return !containers.isEmpty() && refused.isEmpty();
    }

    /** Returns true if the spec was too large to keep. Unlike a missing pod name, that will not change soon. */
    public boolean isTooLarge() {
        return containers.isEmpty() && !refused.isEmpty();
    }

    /** Returns the spec of a container. An unknown name, such as an ephemeral container's, gets no resources. */
    public ContainerSpec container(String name) {
        for (List<ContainerSpec> group : List.of(initContainers, containers)) {
            for (ContainerSpec container : group) {
                if (container.name().equals(name)) {
                    return container;
                }
            }
        }
        return new ContainerSpec(name, Resources.NONE, false);
    }

    /** The resources of the whole pod; {@link Resources#NONE} if the spec has none. */
    public Resources podLevel() {
        return resources == null ? Resources.NONE : resources;
    }

    /** True if the pod has a CPU limit and this container has none. The kubelet then gives the container the pod's quota. */
    public boolean inheritsCpuLimit(String name) {
        return podLevel().limits().hasCpu()
                && !container(name).resources().limits().hasCpu();
    }

    /**
     * Returns true unless the container only inherits the pod-level memory limit. The kubelet gives that limit to each
     * container without one (getMemoryLimit of kuberuntime_container_linux.go, 1.34 to 1.36).
     *
     * @param name the container. If the spec has none with this name, a limit of any container counts
     */
    public boolean hasOwnMemoryLimit(String name) {
        if (!podLevel().limits().hasMemory()) {
            return true;
        }
        boolean isKnownName = allContainers().anyMatch(each -> each.name().equals(name));
        return allContainers()
                .filter(each -> !isKnownName || each.name().equals(name))
                .anyMatch(each -> each.resources().limits().hasMemory());
    }

    /** The names of the emptyDir volumes with medium Memory that a container mounts. */
    public List<String> memoryVolumes() {
        return allContainers()
                .flatMap(each -> each.memoryVolumes().stream())
                .distinct()
                .toList();
    }

    /** Returns the init containers, and then the main containers. */
    public Stream<ContainerSpec> allContainers() {
        return Stream.concat(initContainers.stream(), containers.stream());
    }

    /** Returns true for a main container; false for init containers, sidecars and unknown names. */
    public boolean isMain(String container) {
        return containers.stream().anyMatch(each -> each.name().equals(container));
    }

    /** True for an init container that is not a sidecar. */
    public boolean runsOnce(String container) {
        return initContainers.stream().anyMatch(each -> each.name().equals(container) && !each.sidecar());
    }

    public Builder toBuilder() {
        return builder()
                .containers(initContainers, containers)
                .resources(resources)
                .overhead(overhead)
                .priority(priority)
                .status(resize, terminating, saidQos)
                .annotations(annotations)
                .refused(refused);
    }

    public static Builder builder() {
        return new Builder();
    }

    public static final class Builder {
        private List<ContainerSpec> initContainers = List.of();
        private List<ContainerSpec> containers = List.of();
        private @Nullable Resources resources;
        private ResourceAmounts overhead = ResourceAmounts.NONE;
        private PodPriority priority = PodPriority.NONE;
        private Resize resize = Resize.NONE;
        private boolean terminating;
        private @Nullable QosClass saidQos;
        private CrioAnnotations annotations = CrioAnnotations.NONE;
        private List<String> refused = List.of();

        private Builder() {}

        public Builder containers(List<ContainerSpec> initContainers, List<ContainerSpec> containers) {
            this.initContainers = initContainers;
            this.containers = containers;
            return this;
        }

        public Builder resources(@Nullable Resources value) {
            resources = value;
            return this;
        }

        public Builder overhead(ResourceAmounts value) {
            overhead = value;
            return this;
        }

        public Builder priority(PodPriority value) {
            priority = value;
            return this;
        }

        public Builder status(Resize resize, boolean terminating, @Nullable QosClass saidQos) {
            this.resize = resize;
            this.terminating = terminating;
            this.saidQos = saidQos;
            return this;
        }

        public Builder annotations(CrioAnnotations value) {
            annotations = value;
            return this;
        }

        public Builder refused(List<String> value) {
            refused = value;
            return this;
        }

        public PodSpec build() {
            return new PodSpec(
                    initContainers,
                    containers,
                    resources,
                    overhead,
                    priority,
                    resize,
                    terminating,
                    saidQos,
                    annotations,
                    refused);
        }
    }
}
