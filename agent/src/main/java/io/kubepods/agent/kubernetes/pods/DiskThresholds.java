package io.kubepods.agent.kubernetes.pods;

import io.kubepods.measure.storage.NodeDisk.Signal;
import io.kubepods.model.kubelet.EvictionThreshold;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * The kubelet's eviction thresholds for disks.
 *
 * @param known the hard and the soft threshold of each signal, such as nodefs.available, for which they are known
 * @param enforcesLimits false if localStorageCapacityIsolation is off. Then the Node has no capacity of ephemeral-storage.
 */
record DiskThresholds(Map<Signal, List<EvictionThreshold>> known, boolean enforcesLimits) {
    /**
     * Reads the thresholds from the kubelet's configuration. If that is a missing node, estimates them from the status
     * of the Node: with 100 GiB of capacity and 95 GiB allocatable, the threshold is 5 %. At most, it is the default.
     */
    static DiskThresholds read(JsonNode nodeStatus, JsonNode config) {
        Map<Signal, List<EvictionThreshold>> known = new EnumMap<>(Signal.class);
        long capacityBytes = QuantityReader.bytes(nodeStatus.path("capacity").path(StorageSpecReader.RESOURCE));
        long withheldBytes = capacityBytes
                - QuantityReader.bytes(nodeStatus.path("allocatable").path(StorageSpecReader.RESOURCE));
        if (config.isObject()) {
            for (Signal signal : Signal.values()) {
                known.put(
                        signal,
                        List.of(
                                KubeletConfigReader.threshold(
                                        config.path("evictionHard").path(signal.key)),
                                KubeletConfigReader.threshold(
                                        config.path("evictionSoft").path(signal.key))));
            }
        } else if (withheldBytes < 0.99 * Signal.NODE_BYTES.byDefault * capacityBytes) {
            // The withheld space is the hard threshold plus the reserved space, so the threshold is below the default.
            // Those who lower the threshold, as k3s does, set the same one for images.
            List<EvictionThreshold> lowered = List.of(new EvictionThreshold(0, (double) withheldBytes / capacityBytes));
            known.put(Signal.NODE_BYTES, lowered);
            known.put(Signal.IMAGE_BYTES, lowered);
        }
        return new DiskThresholds(known, capacityBytes > 0);
    }

    /** Returns a signal's highest threshold in the unit of the capacity. Uses the default if none is known. */
    long of(Signal signal, long capacity) {
        return known.getOrDefault(signal, List.of(new EvictionThreshold(0, signal.byDefault))).stream()
                .mapToLong(threshold -> threshold.of(capacity))
                .max()
                .orElse(0);
    }
}
