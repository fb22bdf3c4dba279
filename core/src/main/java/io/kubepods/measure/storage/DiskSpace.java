package io.kubepods.measure.storage;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One reading of the kubelet's summary.
 *
 * @param whyUnknown "" if it was read
 * @param enforcesLimits false if the kubelet's localStorageCapacityIsolation is off
 * @param hasImageDisk true if images have a disk of their own
 * @param pods by uid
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

    /** False if the kubelet never evicts this pod for its own limits. */
    public boolean enforcesLimitsOf(PodDisk pod) {
        return enforcesLimits && !pod.priority().isCritical();
    }
}
