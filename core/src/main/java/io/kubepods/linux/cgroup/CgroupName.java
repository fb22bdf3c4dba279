package io.kubepods.linux.cgroup;

import io.kubepods.model.kubelet.QosClass;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The role of a cgroup, parsed from its directory name and its parent's role:
 *
 * <pre>
 * kubepods.slice                        KUBEPODS
 *   kubepods-burstable.slice            QOS
 *     kubepods-burstable-podUID.slice   POD
 *       cri-containerd-ID.scope         CONTAINER
 * </pre>
 *
 * <p>The kubelet's systemd or cgroupfs driver names the slices and pods (pkg/kubelet/cm/cgroup_manager_linux.go). The runtime names the
 * containers: containerd, CRI-O, cri-dockerd or Kata. A tree may have any depth and prefix. It begins at a directory called {@code kubepods}, {@code kubepods.slice} or
 * {@code …-kubepods.slice}.
 *
 * @param qos the QoS class of a QoS slice, pod or container; null for others
 * @param systemd true if the pod's directory has a systemd name ({@code .slice})
 * @param podUid for pods and containers: the uid with dashes, or the 32 hex digits of a static pod
 * @param runtime for containers: containerd, crio, docker, libpod, kata, or "" if the name does not contain it
 * @param containerId for containers: 64 hex digits
 */
public record CgroupName(
        Role role,
        @Nullable QosClass qos,
        boolean systemd,
        @Nullable String podUid,
        @Nullable String runtime,
        @Nullable String containerId) {

    private static final int SHORT_ID_DIGITS = 12;

    /** What a cgroup is used for. */
    public enum Role {
        /** The root, or any other cgroup outside the kubepods trees. May contain one. */
        OUTSIDE(true),
        /** The root of a kubepods tree. Guaranteed pods are directly below it. */
        KUBEPODS(true),
        /** The burstable or the besteffort slice. */
        QOS(true),
        POD(true),
        CONTAINER(true),
        /** crun's second level: {@code container} below the scope, with the same limits and all the processes. */
        INNER(false),
        /** Used by the runtime itself: CRI-O's conmon, the empty directory of a removed sandbox, mounts, services. */
        RUNTIME(false),
        /** Inside a kubepods tree, with a name that is not recognised. */
        UNKNOWN(false),
        /** Created by a process inside a container, and part of that container. */
        NESTED(false);

        /** True if the agent lists the children of such a cgroup. */
        final boolean isListed;

        Role(boolean isListed) {
            this.isListed = isListed;
        }

        boolean isSlice() {
            return this == KUBEPODS || this == QOS;
        }

        /** Returns true if inotify watches such a cgroup for changes of its limits and children. */
        boolean isWatched() {
            return this == INNER || (isListed && this != OUTSIDE);
        }
    }

    static final CgroupName OUTSIDE = of(Role.OUTSIDE);
    private static final CgroupName KUBEPODS = of(Role.KUBEPODS);
    private static final CgroupName RUNTIME = of(Role.RUNTIME);
    private static final CgroupName UNKNOWN = of(Role.UNKNOWN);
    private static final CgroupName NESTED = of(Role.NESTED);

    /** The empty directory that CRI-O creates for a sandbox without a process. Its name lacks {@code .scope}. */
    static final CgroupName DROPPED_SANDBOX = new CgroupName(Role.RUNTIME, null, false, null, "crio", null);

    /** Matches {@code kubepods-burstable.slice} and {@code burstable}. Group 1 is the QoS class. */
    private static final Pattern QOS_SLICE =
            Pattern.compile("(?:(?:.+-)?kubepods-)?(burstable|besteffort)(?:\\.slice)?");

    /** Matches {@code kubepods-burstable-podUID.slice} and {@code podUID}. The groups are the QoS class and the uid. */
    private static final Pattern POD = Pattern.compile("(?:(?:.+-)?kubepods(?:-(burstable|besteffort))?-)?"
            + "pod([0-9a-f]{8}(?:[-_][0-9a-f]{4}){3}[-_][0-9a-f]{12}|[0-9a-f]{32})(?:\\.slice)?");

    /** Matches {@code cri-containerd-ID.scope} and {@code ID}. The groups are the runtime, the id and the suffix. */
    private static final Pattern CONTAINER =
            Pattern.compile("(?:(cri-containerd|crio|docker|libpod|kata)[-_])?([0-9a-f]{64})(\\.scope)?");

    private static CgroupName of(Role role) {
        return new CgroupName(role, null, false, null, null, null);
    }

    /** Parses the name of a directory directly below this one. */
    CgroupName child(String name) {
        return switch (role) {
            case OUTSIDE -> childOfOutside(name);
            case KUBEPODS -> childOfKubepods(name);
            case QOS -> parsePod(name, UNKNOWN);
            case POD -> childOfPod(name);
            case CONTAINER ->
                name.equals("container")
                        ? new CgroupName(Role.INNER, qos, systemd, podUid, runtime, containerId)
                        : NESTED;
            case INNER, NESTED -> NESTED;
            case RUNTIME -> RUNTIME;
            case UNKNOWN -> UNKNOWN;
        };
    }

    /**
     * Parses an absolute path, as in {@code /proc/PID/cgroup} or a kernel log line. It may begin with directories of the host or of another
     * container.
     */
    public static CgroupName ofPath(String path) {
        return parsePath(path, _ -> true);
    }

    /**
     * Returns the container that an absolute path belongs to, or else the pod, slice or tree. The path may lead further
     * down, to a cgroup that the runtime or a process in the container has created.
     */
    public static CgroupName ownerOf(String path) {
        return parsePath(path, below -> below.role.isListed || below.role == Role.INNER);
    }

    /** Parses the path from the root down, as long as {@code goesInto} accepts the next level. */
    private static CgroupName parsePath(String path, Predicate<CgroupName> goesInto) {
        CgroupName name = OUTSIDE;
        String[] components = path.split("/", -1);
        for (int i = 0; i < components.length; i++) {
            String component = components[i];
            if (!component.isEmpty() && !component.equals("..")) {
                CgroupName below = name.child(component);
                boolean isUnknownInKubepods = name.role == Role.KUBEPODS && below.role == Role.UNKNOWN;
                if (isUnknownInKubepods && Stream.of(components).skip(i).anyMatch(CgroupName::isKubepods)) {
                    below = OUTSIDE; // the real tree is further down, as with --cgroup-root=/kubepods/edge
                }
                if (!goesInto.test(below)) {
                    return name;
                }
                name = below;
            }
        }
        return name;
    }

    /** Returns the QoS class for {@code burstable} or {@code besteffort}. */
    private static QosClass qosClass(String directory) {
        return QosClass.valueOf(directory.toUpperCase(Locale.ROOT));
    }

    private static CgroupName childOfOutside(String name) {
        if (isKubepods(name)) {
            return KUBEPODS;
        }
        return name.indexOf(':') < 0 ? OUTSIDE : parseMisplacedContainer(name);
    }

    private static boolean isKubepods(String name) {
        return name.equals("kubepods") || name.equals("kubepods.slice") || name.endsWith("-kubepods.slice");
    }

    private CgroupName childOfKubepods(String name) {
        if (isKubepods(name)) {
            return KUBEPODS; // --cgroup-root=/kubepods
        }
        Matcher matcher = QOS_SLICE.matcher(name);
        return matcher.matches()
                ? new CgroupName(Role.QOS, qosClass(matcher.group(1)), false, null, null, null)
                : parsePod(name, UNKNOWN);
    }

    /** Parses the name of a pod's directory. Returns {@code otherwise} if the name is not a pod's. */
    private CgroupName parsePod(String name, CgroupName otherwise) {
        Matcher matcher = POD.matcher(name);
        if (!matcher.matches()) {
            return otherwise;
        }
        QosClass qosOfSlice = Objects.requireNonNullElse(qos, QosClass.GUARANTEED);
        QosClass qosOfPod = matcher.group(1) == null ? qosOfSlice : qosClass(matcher.group(1));
        String uid = matcher.group(2).replace('_', '-');
        return new CgroupName(Role.POD, qosOfPod, name.endsWith(".slice"), uid, null, null);
    }

    private CgroupName childOfPod(String name) {
        if (name.startsWith("crio-conmon-") || name.endsWith(".mount") || name.endsWith(".service")) {
            return RUNTIME;
        }
        Matcher matcher = CONTAINER.matcher(name);
        if (!matcher.matches()) {
            return UNKNOWN;
        }
        String prefix = matcher.group(1);
        boolean isDroppedSandbox = systemd && "crio".equals(prefix) && matcher.group(3) == null;
        return isDroppedSandbox ? DROPPED_SANDBOX : container(prefix, matcher.group(2));
    }

    /** Returns the name of a container in this pod. The prefix of its directory names the runtime. */
    private CgroupName container(@Nullable String prefix, String id) {
        String runtimeName = "cri-containerd".equals(prefix) ? "containerd" : Objects.requireNonNullElse(prefix, "");
        return new CgroupName(Role.CONTAINER, qos, systemd, podUid, runtimeName, id);
    }

    /**
     * Parses {@code SLICE:cri-containerd:ID}; returns {@link #OUTSIDE} for other names. containerd creates such a
     * directory if the kubelet uses systemd and containerd does not. The container is then outside the kubepods tree,
     * and the pod's limits do not apply to it.
     */
    private static CgroupName parseMisplacedContainer(String name) {
        String[] parts = name.split(":", -1);
        CgroupName pod = OUTSIDE.parsePod(parts[0], OUTSIDE);
        Matcher matcher = CONTAINER.matcher(parts[parts.length - 1]);
        return parts.length == 3 && pod.role == Role.POD && matcher.matches()
                ? pod.container(parts[1], matcher.group(2))
                : OUTSIDE;
    }

    /** The first 12 digits of a container id, as runtimes show it. Used as the name until the API has named the container. */
    public static String shortId(String containerId) {
        return containerId.substring(0, Math.min(SHORT_ID_DIGITS, containerId.length()));
    }
}
