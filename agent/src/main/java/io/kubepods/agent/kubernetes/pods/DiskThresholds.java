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
 * @param known the hard and the soft one, for each signal whose thresholds are known
 * @param enforcesLimits false if localStorageCapacityIsolation is off. Then the Node has no capacity of ephemeral-storage.
 */
record DiskThresholds(Map<Signal, List<EvictionThreshold>> known, boolean enforcesLimits) {
    /**
     * @param status of the Node
     * @param config of the kubelet; a missing node if it is unknown
     */
    static DiskThresholds read(JsonNode status, JsonNode config) {
        Map<Signal, List<EvictionThreshold>> known = new EnumMap<>(Signal.class);
        long capacity = QuantityReader.bytes(status.path("capacity").path(StorageSpecReader.RESOURCE));
        long withheld =
                capacity - QuantityReader.bytes(status.path("allocatable").path(StorageSpecReader.RESOURCE));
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
        } else if (withheld < 0.99 * Signal.NODE_BYTES.byDefault * capacity) {
            // The kubelet withholds its hard threshold and the reserved space from the allocatable space. So the
            // threshold is below
            // the default. Those who lower it, as k3s does, give images the same one.
            List<EvictionThreshold> lowered = List.of(new EvictionThreshold(0, (double) withheld / capacity));
            known.put(Signal.NODE_BYTES, lowered);
            known.put(Signal.IMAGE_BYTES, lowered);
        }
        return new DiskThresholds(known, capacity > 0);
    }

    long of(Signal signal, long capacity) {
        return known.getOrDefault(signal, List.of(new EvictionThreshold(0, signal.byDefault))).stream()
                .mapToLong(threshold -> threshold.of(capacity))
                .max()
                .orElse(0);
    }
}
