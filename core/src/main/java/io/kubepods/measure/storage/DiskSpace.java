package io.kubepods.measure.storage;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The disk usage of the node and its pods, from one reading of the kubelet's summary.
 *
 * @param whyUnknown why there are no values; "" if the summary was read
 * @param enforcesLimits false if the kubelet's localStorageCapacityIsolation is off
 * @param hasImageDisk true if images have a disk of their own
 * @param pods the disk usage of each pod, by uid
 * @param departed the last measurements of pods that have recently ended, by uid
 * @param before the previous reading; null for the first
 */
public record DiskSpace(
        String whyUnknown,
        boolean enforcesLimits,
        boolean hasImageDisk,
        List<NodeDisk> disks,
        Map<String, PodDisk> pods,
        Map<String, PodDisk> departed,
        @Nullable DiskSpace before) {
    public static final DiskSpace OFF = unknown("the agent runs without --kubelet.stats");

    public static DiskSpace unknown(String why) {
        return new DiskSpace(why, false, false, List.of(), Map.of(), Map.of(), null);
    }

    public DiskSpace withoutBefore() {
        return new DiskSpace(whyUnknown, enforcesLimits, hasImageDisk, disks, pods, departed, null);
    }

    /** Returns true if the kubelet would evict this pod for exceeding its own storage limits. */
    public boolean enforcesLimitsOf(PodDisk pod) {
        return enforcesLimits && !pod.priority().isCritical();
    }
}
