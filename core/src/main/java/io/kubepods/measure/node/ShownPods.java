package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Cgroup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which pods and containers are exported, so that no two series have the same labels. A change affects only the pods of one name.
 * The lists are made when they are first needed after a change.
 *
 * <p>A series never goes back to an older pod or container whose cgroup has stayed. Prometheus would add that one's whole counters again.
 */
final class ShownPods {
    private static final Comparator<PodState> BY_AGE = Comparator.comparingLong(ShownPods::cgroupId);

    /** Sorts the container to export last. The newer pod wins, so that the values of two pods are never mixed. */
    private static final Comparator<ContainerState> BY_PREFERENCE = Comparator.comparing(ContainerState::pod, BY_AGE)
            .thenComparing(ContainerState::isCurrent)
            .thenComparingLong(container -> container.cgroup().id());

    private final List<PodState> allPods;
    private final List<ContainerState> allContainers;

    /** The pods by {@code namespace/name}. */
    private final Map<String, List<PodState>> byName = new HashMap<>();

    /** The key under which each pod is in {@link #byName}. */
    private final IdentityHashMap<PodState, String> names = new IdentityHashMap<>();

    private @Nullable List<PodState> pods;
    private @Nullable List<ContainerState> containers;
    private @Nullable List<ContainerState> sandboxes;

    /** Takes the model's own lists, and sees their later changes. */
    ShownPods(List<PodState> allPods, List<ContainerState> allContainers) {
        this.allPods = allPods;
        this.allContainers = allContainers;
    }

    List<PodState> pods() {
        if (pods == null) {
            pods = allPods.stream().filter(PodState::isShown).toList();
        }
        return pods;
    }

    List<ContainerState> containers() {
        if (containers == null) {
            containers = allContainers.stream().filter(ContainerState::isShown).toList();
        }
        return containers;
    }

    List<ContainerState> sandboxes() {
        if (sandboxes == null) {
            sandboxes = pods().stream()
                    .flatMap(pod -> Stream.ofNullable(pod.sandbox()))
                    .toList();
        }
        return sandboxes;
    }

    /**
     * Chooses again among the pods with this pod's name. Call after its names or cgroups have changed or were deleted.
     *
     * @param changed receives this pod, and the other pods with its old or new name
     */
    void update(PodState pod, List<PodState> changed) {
        String name = pod.isEmpty() ? null : pod.toString();
        String oldName = name == null ? names.remove(pod) : names.put(pod, name);
        if (!Objects.equals(oldName, name)) {
            if (oldName != null) {
                List<PodState> others = withName(oldName);
                others.remove(pod);
                choose(others, changed);
                byName.remove(oldName, List.of()); // only if no pod is left
            }
            if (name != null) {
                withName(name).add(pod);
            }
        }
        if (name == null) {
            changed.add(pod);
        } else {
            choose(withName(name), changed);
        }
        pods = null;
        containers = null;
        sandboxes = null;
    }

    private List<PodState> withName(String name) {
        return byName.computeIfAbsent(name, _ -> new ArrayList<>(1));
    }

    private static void choose(List<PodState> sameName, List<PodState> changed) {
        choosePod(sameName);
        chooseContainers(sameName);
        changed.addAll(sameName);
    }

    /** Shows the newest pod that has a cgroup and was never replaced. Marks the older ones as replaced. */
    private static void choosePod(List<PodState> sameName) {
        List<PodState> candidates = sameName.stream()
                .filter(pod -> pod.cgroup() != null && !pod.isReplaced())
                .toList();
        PodState newest = candidates.stream().max(BY_AGE).orElse(null);
        candidates.stream().filter(pod -> pod != newest).forEach(PodState::markReplaced);
        sameName.forEach(pod -> pod.setShown(pod == newest));
    }

    /** Shows one container for each container name in these pods. */
    private static void chooseContainers(List<PodState> sameName) {
        Map<String, ContainerState> newest = new HashMap<>();
        for (PodState pod : sameName) {
            for (ContainerState container : pod.containers()) {
                container.setShown(false);
                if (!container.isSandbox()
                        && !container.isStarting()
                        && !container.isPlaceholder()
                        && !container.isReplaced()) {
                    newest.merge(container.name(), container, ShownPods::replaceOlder);
                }
            }
        }
        newest.values().forEach(container -> container.setShown(true));
    }

    /** Returns the preferred one of two containers with one name. Marks the other as replaced, if both are named. */
    private static ContainerState replaceOlder(ContainerState one, ContainerState other) {
        boolean isOneNewer = BY_PREFERENCE.compare(one, other) >= 0;
        if (one.isNamed() && other.isNamed()) { // unnamed ones only share the first digits of their ids
            (isOneNewer ? other : one).markReplaced();
        }
        return isOneNewer ? one : other;
    }

    private static long cgroupId(PodState pod) {
        Cgroup cgroup = pod.cgroup();
        return cgroup == null ? 0 : cgroup.id();
    }
}
