package io.kubepods.agent.kubernetes.pods;

/**
 * The largest sizes of everything that is taken from a pod. The API server accepts pods of 1.5 MB, and hundreds can be Pending on one
 * node. {@link PodFields} applies the limits while a pod is parsed, so later work does not depend on the size of the input.
 *
 * <p>A longer text is cut and ends with "…". If the spec exceeds a limit, all of it is unknown, because a part would lead to wrong
 * verdicts. The pod keeps its names and measured values.
 *
 * <p>In all, a pod holds at most 32 KiB of heap before the kubelet has accepted it, and 220 KiB afterwards ({@code PodLimitsTest}).
 */
final class PodLimits {
    /** Characters of a pod's name, namespace and uid, of its owner's name, and of a label's value. */
    static final int NAME = 253;

    /** Characters of a container's name, an owner's kind, a reason, a quantity, a time, and other single words. */
    static final int WORD = 63;

    /** Characters of a container's id, with the runtime's prefix. */
    static final int ID = 128;

    /** Characters of an image's name or id. */
    static final int IMAGE = 512;

    /** Characters of all images of a pod. Further containers have no image. */
    static final int ALL_IMAGES = 16 << 10;

    /** Characters of a message in the status. */
    static final int MESSAGE = 400;

    /** Containers and init containers. With more, the spec is unknown. */
    static final int CONTAINERS = 64;

    /** Containers until the kubelet has accepted the pod. Nothing else limits the number of such pods on a node. */
    static final int CONTAINERS_BEFORE_START = 16;

    /** Environment variables with a memory limit, in one container. With more, the spec is unknown. */
    static final int VARIABLES = 16;

    /** Claims and emptyDir volumes. Further ones are not checked for free space. */
    static final int VOLUMES = 24;

    /** Memory volumes among the {@link #VOLUMES}. Further ones are not named. */
    static final int MEMORY_VOLUMES = 4;

    /** Mounts of a container that are searched for memory volumes. */
    static final int MOUNTS = 32;

    /** Environment variables of one container that may have a runtime's options or a limit. With more, its options are unknown. */
    static final int RUNTIME_VARIABLES = 32;

    /** Characters of a variable with a runtime's options, and of command and args. Later options are unknown. */
    static final int OPTIONS = 4 << 10;

    /** Restart rules of a container. The API server allows no more. */
    static final int RESTART_RULES = 20;

    /** Container ids of a pod, current instances first. Further containers have no name. */
    static final int INSTANCES = 128;

    /** Annotations for CRI-O. With more, the spec is unknown. */
    static final int ANNOTATIONS = 64;

    /** Characters of all keys and values of the annotations for CRI-O, and of one annotation of vcluster. */
    static final int ALL_ANNOTATIONS = 4 << 10;

    /** Ids of problems that the owner accepts. */
    static final int ACCEPTED = 16;

    /** Containers that are known to be not ready. */
    static final int UNREADY = 8;

    /** Messages about invalid quantities. */
    static final int REFUSED = 8;

    private PodLimits() {}
}
