package io.kubepods.model.kubelet;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses the kubelet's settings from one line, such as {@code memoryQos enforcePods=false memoryThrottlingFactor=0.9 reserved=1024}. The names
 * are those of {@link KubeletConfig}, and memory is in MiB. Settings that are not named have the kubelet's defaults.
 */
public final class KubeletText {
    private static final long MIB = 1L << 20;

    private KubeletText() {}

    public static KubeletConfig config(String text) {
        Map<String, String> said = new HashMap<>();
        for (String word : text.isBlank() ? new String[0] : text.strip().split("\\s+", -1)) {
            int equals = word.indexOf('=');
            said.put(equals < 0 ? word : word.substring(0, equals), equals < 0 ? "true" : word.substring(equals + 1));
        }
        KubeletConfig config = new KubeletConfig(
                is(said, "cpuCfsQuota", true),
                100_000,
                is(said, "exclusiveCpus", false),
                is(said, "memoryQos", false),
                number(said, "memoryThrottlingFactor", Double.NaN),
                is(said, "tieredReservation", false),
                is(said, "limitedSwap", false),
                is(said, "singleProcessOomKill", false),
                is(said, "enforcePods", true),
                said.containsKey("reserved")
                        ? new Quantities(0, (long) (number(said, "reserved", 0) * MIB))
                        : Quantities.NONE,
                threshold(number(said, "evictionHard", 0)),
                threshold(number(said, "evictionSoft", 0)),
                is(said, "hugepageAwareEviction", false));
        if (!said.isEmpty()) {
            throw new IllegalArgumentException("unknown: " + said.keySet());
        }
        return config;
    }

    /** A node whose machine is unknown. */
    public static NodeStatus node(
            Quantities capacity,
            Quantities allocatable,
            long hugePages,
            int kubeletMinor,
            @Nullable KubeletConfig config) {
        return new NodeStatus(capacity, allocatable, hugePages, kubeletMinor, config, NodeStatus.Machine.UNKNOWN);
    }

    private static boolean is(Map<String, String> said, String name, boolean otherwise) {
        String value = said.remove(name);
        return value == null ? otherwise : Boolean.parseBoolean(value);
    }

    private static double number(Map<String, String> said, String name, double otherwise) {
        String value = said.remove(name);
        return value == null ? otherwise : Double.parseDouble(value);
    }

    /** A fraction of the node's memory if it is below 1. */
    private static EvictionThreshold threshold(double value) {
        return value < 1 ? new EvictionThreshold(0, value) : new EvictionThreshold((long) (value * MIB), 0);
    }
}
