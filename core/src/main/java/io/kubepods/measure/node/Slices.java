package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.measure.audit.Audit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The roots of kubepods trees and their QoS slices. One tree is this node's. Other slices get their path as label. */
final class Slices {
    /** The time after which a difference counts as drift. The kubelet writes the files of the slices every minute. */
    private static final long CONFIRMED_AFTER_NANOS = 90_000_000_000L;

    private final List<Cgroup> all = new ArrayList<>();
    private @Nullable Cgroup ownTree;
    private final IdentityHashMap<Cgroup, Audit> audits = new IdentityHashMap<>();
    private List<SliceState> shown = List.of();

    List<Cgroup> all() {
        return all;
    }

    List<SliceState> shown() {
        return shown;
    }

    /** The root of this node's tree; null if there is none yet. */
    @Nullable
    Cgroup ownTree() {
        return ownTree;
    }

    /** Returns the kubelet's cgroup driver; "" without a tree. systemd ends each directory name with .slice. */
    String cgroupDriver() {
        if (ownTree == null) {
            return "";
        }
        return ownTree.path().endsWith(".slice") ? "systemd" : "cgroupfs";
    }

    /**
     * Decides which tree is this node's, and the label of each slice. Call after a cgroup was created or deleted, or a pod was named.
     *
     * @param isNamed true for the uid of a pod that the API knows
     */
    void update(Predicate<String> isNamed) {
        ownTree = findOwnTree(isNamed);
        audits.keySet().retainAll(all);
        Map<String, SliceState> byLabel = new LinkedHashMap<>();
        for (Cgroup slice : all) {
            boolean isOwn = slice == ownTree || slice.parent() == ownTree;
            String label = isOwn ? label(slice) : slice.path();
            label = byLabel.containsKey(label) ? slice.path() : label;
            Audit audit = audits.computeIfAbsent(slice, _ -> new Audit(CONFIRMED_AFTER_NANOS));
            byLabel.put(label, new SliceState(slice, label, audit));
        }
        List<SliceState> current = List.copyOf(byLabel.values());
        shown = current.equals(shown) ? shown : current;
    }

    /** Returns the kubepods tree of this node's kubelet; null if there is no tree. */
    private @Nullable Cgroup findOwnTree(Predicate<String> isNamed) {
        Comparator<Cgroup> byNamed = Comparator.comparingInt(tree -> containersBelow(tree, isNamed));
        Comparator<Cgroup> byContainers = Comparator.comparingInt(tree -> containersBelow(tree, _ -> true));
        return all.stream()
                .filter(slice -> slice.role() == CgroupName.Role.KUBEPODS)
                // The most containers of pods that the API knows: kind in a privileged pod creates a tree at the root.
                .min(byNamed.reversed()
                        // In a tie, as before any pod is named, the current tree stays while it has containers.
                        .thenComparing(tree -> tree != ownTree || containersBelow(tree, _ -> true) == 0)
                        // Then the most containers: a change of the cgroup driver leaves an empty tree behind.
                        .thenComparing(byContainers.reversed())
                        .thenComparingInt(tree -> tree.path().split("/", -1).length) // then the closest to the root
                        .thenComparing(Cgroup::path))
                .orElse(null);
    }

    /** Counts the containers with processes whose pod's uid matches. Leaves out trees inside this one. */
    private static int containersBelow(Cgroup cgroup, Predicate<String> isPodCounted) {
        if (cgroup.role() == CgroupName.Role.CONTAINER) {
            boolean isCounted = !cgroup.isEmpty()
                    && isPodCounted.test(Objects.requireNonNull(cgroup.name().podUid()));
            return isCounted ? 1 : 0;
        }
        int count = 0;
        for (Cgroup child : cgroup.children()) {
            count += child.role() == CgroupName.Role.KUBEPODS ? 0 : containersBelow(child, isPodCounted);
        }
        return count;
    }

    private static String label(Cgroup slice) {
        return slice.role() == CgroupName.Role.KUBEPODS
                ? "kubepods"
                : Objects.requireNonNull(slice.name().qos()).name().toLowerCase(Locale.ROOT);
    }
}
