package io.kubepods.model.kubelet;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pod of the Kubernetes API, with only the parts that the agent uses. An <i>instance</i> is one run of a container.
 *
 * @param uid the uid in the name of its cgroup: {@code metadata.uid}, or for a static pod the hash in the annotation
 *     {@code kubernetes.io/config.mirror} of its mirror pod
 * @param containers the running and terminated instances, by id without the runtime's prefix; also init and ephemeral
 * @param accepted the ids of the problems in the annotation {@link #ACCEPT}
 * @param thresholds the annotations {@link #DELAY_THRESHOLD} and {@link #MEMORY_THRESHOLD}, by their key
 * @param isBatch true if its restart policy is Never or OnFailure, as for Jobs, backups and builds
 * @param hasClients true if one of its containers has a port or a readiness probe; in a batch pod, both
 */
public record Pod(
        String uid,
        String namespace,
        String name,
        Map<String, Container> containers,
        Info info,
        Lifecycle lifecycle,
        StorageSpec storage,
        List<String> accepted,
        Map<String, String> thresholds,
        boolean isBatch,
        boolean hasClients) {
    public static final String ACCEPT = "kubepods-exporter/accept";
    public static final String DELAY_THRESHOLD = "kubepods-exporter/delay-threshold";
    public static final String MEMORY_THRESHOLD = "kubepods-exporter/memory-threshold";

    public Pod(
            String uid,
            String namespace,
            String name,
            Map<String, Container> containers,
            Info info,
            Lifecycle lifecycle) {
        this(uid, namespace, name, containers, info, lifecycle, StorageSpec.NONE, List.of(), Map.of(), false, false);
    }

    public Pod(String uid, String namespace, String name, Map<String, Container> containers, Info info) {
        this(uid, namespace, name, containers, info, Lifecycle.UNKNOWN);
    }

    public Pod {
        containers = Map.copyOf(containers);
    }

    /**
     * Returns a copy that is marked as deleted and terminating, for a pod that the API no longer has. Returns this pod
     * if it has that mark already, or if its spec is unknown for another reason than its size.
     */
    public Pod ending() {
        boolean hasSpec = info.spec().isKnown() || info.spec().isTooLarge();
        return lifecycle.isDeleted() || !hasSpec
                ? this
                : new Pod(
                        uid,
                        namespace,
                        name,
                        containers,
                        info.ending(),
                        lifecycle.deleted(),
                        storage,
                        accepted,
                        thresholds,
                        isBatch,
                        hasClients);
    }

    /**
     * The name of one of its containers; null if unknown. The API has only the ids of the current and the previous instance, so it may never
     * show some in a crash loop. If the pod has a single container, every id belongs to it.
     */
    @Nullable
    public String nameOf(String containerId) {
        Container container = containers.get(containerId);
        if (container != null) {
            return container.name();
        }
        return info.onlyContainer().isEmpty() ? null : info.onlyContainer();
    }

    /** How often a container was restarted; 0 if unknown. */
    public int restarts(String containerName) {
        return containers.values().stream()
                .filter(container -> container.name().equals(containerName))
                .mapToInt(Container::restarts)
                .max()
                .orElse(0);
    }

    /** True if the status has the id of a container's current instance. */
    public boolean hasCurrent(String containerName) {
        return containers.values().stream()
                .anyMatch(each -> each.current() && each.name().equals(containerName));
    }

    /** True if the status says that this container runs. */
    public boolean isRunning(String containerName) {
        return containers.values().stream()
                .anyMatch(each -> each.current()
                        && each.name().equals(containerName)
                        && each.startedAt() != null
                        && each.exit() == null);
    }

    /** True if the current instance of a container has ended with exit code 0. */
    public boolean hasSucceeded(String containerName) {
        return containers.values().stream()
                .filter(each -> each.current() && each.name().equals(containerName))
                .map(Container::exit)
                .anyMatch(exit -> exit != null && exit.code() == 0);
    }

    /** True for a container that was added later, as by {@code kubectl debug}. It is never restarted. */
    public boolean isEphemeral(String containerName) {
        return info.spec().isKnown()
                && info.spec().allContainers().noneMatch(each -> each.name().equals(containerName));
    }

    /** True if the pod has done its work, as in a Job. */
    public boolean hasCompleted() {
        return info.hasEnded()
                && lifecycle.disruption() == null
                && info.spec().isKnown()
                && info.spec().containers().stream().allMatch(each -> hasSucceeded(each.name()));
    }

    /** True if a Job may retry this pod. For any other question about batch work, use {@link #isBatch}. */
    public boolean isOfJob() {
        return info.workload().kind().endsWith("Job");
    }

    /** True for a static pod and for the pod of a DaemonSet. */
    public boolean isOnEachNode() {
        return info.isStatic() || workload().kind().equals("DaemonSet");
    }

    /** When one of its containers last ended; empty if none has. */
    public Optional<Instant> lastExit() {
        return containers.values().stream()
                .flatMap(container -> Stream.ofNullable(container.exit()))
                .flatMap(exit -> Stream.ofNullable(exit.finishedAt()))
                .max(Comparator.naturalOrder());
    }

    /** Returns true if a current instance has exited with a code for which the kubelet restarts all containers. */
    public boolean restartsAll() {
        for (Container container : containers.values()) {
            ContainerExit exit = container.exit();
            if (container.current() && exit != null && ContainerExit.RESTART_ALL.equals(exit.ruleAction())) {
                return true;
            }
        }
        return false;
    }

    /** Estimates when the pod terminated: at its last exit or change of status. An evicted pod often shows no exit. */
    public Optional<Instant> endedAt() {
        return Stream.concat(lastExit().stream(), Stream.ofNullable(lifecycle.changedAt()))
                .max(Comparator.naturalOrder());
    }

    /** What the pod is a replica of. A pod that nothing controls is its own workload. */
    public Workload workload() {
        return info.workload().equals(Workload.NONE) ? new Workload("Pod", name) : info.workload();
    }

    /** The uid in the API: {@code metadata.uid}. For a static pod, this is its mirror pod's. */
    public String apiUid() {
        Mirror mirror = info.mirror();
        return mirror == null ? uid : mirror.apiUid();
    }

    /**
     * Everything except a pod's names.
     *
     * @param qosClass {@code status.qosClass}: Guaranteed, Burstable or BestEffort; "" if the status has none
     * @param onlyContainer the name of the container if the pod has exactly one, including init and ephemeral ones; "" otherwise
     * @param nothingRuns true if the API says that every container is waiting or has ended. A running container is then the sandbox, or too
     *     new for the API.
     * @param mirror for a static pod, which comes from a file on the node: its object in the API; null for other pods
     * @param resources requests and limits of the whole pod
     * @param spec requests and limits of each container; {@link PodSpec#NONE} if unknown
     * @param hasEnded true if no container of the pod will run again: {@code status.phase} is Succeeded or Failed
     * @param workload what the pod is a replica of; {@link Workload#NONE} if nothing controls it
     * @param labels the pod's labels that are exported, by their key
     */
    @SuppressWarnings("AvoidCommonTypeNames") // always written as Pod.Info
    public record Info(
            String qosClass,
            String onlyContainer,
            boolean nothingRuns,
            @Nullable Mirror mirror,
            PodResources resources,
            PodSpec spec,
            boolean hasEnded,
            Workload workload,
            Map<String, String> labels) {
        public static final Info UNKNOWN =
                new Info("", "", false, null, PodResources.NONE, PodSpec.NONE, false, Workload.NONE, Map.of());

        Info ending() {
            return new Info(
                    qosClass, onlyContainer, nothingRuns, mirror, resources, spec.ending(), hasEnded, workload, labels);
        }

        public boolean isStatic() {
            return mirror != null;
        }
    }

    /**
     * The object in the API for a static pod. The kubelet creates it, but others could too.
     *
     * @param apiUid {@code metadata.uid}
     * @param ofNode true if a Node owns it, as with every mirror pod that the kubelet creates
     * @param createdAt null if unknown
     */
    public record Mirror(
            String apiUid, boolean ofNode, @Nullable Instant createdAt) {}

    /**
     * One instance of a container, as the pod's status shows it.
     *
     * @param current true for the current instance, false for a previous one
     * @param image as the runtime resolved it; "" if unknown, for example for previous instances
     * @param imageId the image with its digest; "" if unknown
     * @param runtime the prefix of its id: containerd, cri-o, docker; "" if it has none
     * @param startedAt null if unknown
     * @param restarts how often the container with this name was restarted; 0 if unknown
     * @param exit how this instance terminated; null if it has not
     */
    public record Container(
            String name,
            boolean current,
            String image,
            String imageId,
            String runtime,
            @Nullable Instant startedAt,
            int restarts,
            @Nullable ContainerExit exit) {
        /** An instance that has not ended. */
        public Container(
                String name,
                boolean current,
                String image,
                String imageId,
                String runtime,
                @Nullable Instant startedAt,
                int restarts) {
            this(name, current, image, imageId, runtime, startedAt, restarts, null);
        }

        /** Returns a copy that is no longer the current instance. */
        public Container past() {
            return current ? new Container(name, false, image, imageId, runtime, startedAt, restarts, exit) : this;
        }
    }
}
