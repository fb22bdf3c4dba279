package io.kubepods.agent.kubernetes.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.model.kubelet.EvictionThreshold;
import io.kubepods.model.kubelet.KubeletConfig;
import io.kubepods.model.kubelet.Quantities;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

class KubeletConfigReaderTest {
    private static final long MIB = 1L << 20;

    private static KubeletConfig read(String yaml, int minor) {
        return KubeletConfigReader.read(new YAMLMapper().readTree(yaml), minor);
    }

    /** From a kubeadm cluster, shortened. */
    @Test
    void typicalConfiguration() {
        KubeletConfig config = read("""
                cpuCFSQuota: true
                cpuCFSQuotaPeriod: 100ms
                cpuManagerPolicy: none
                enforceNodeAllocatable: [pods]
                evictionHard: {memory.available: 100Mi, nodefs.available: 10%}
                memorySwap: {}
                memoryThrottlingFactor: 0.9
                singleProcessOOMKill: false
                """, 34);
        assertEquals(
                new KubeletConfig(
                        true,
                        100_000,
                        false,
                        false,
                        0.9,
                        false,
                        false,
                        false,
                        true,
                        new Quantities(0, 0),
                        new EvictionThreshold(100 * MIB, 0),
                        EvictionThreshold.NONE,
                        false),
                config);
    }

    @Test
    void defaultsOfMissingSettings() {
        KubeletConfig config = read("{}", 37);
        assertEquals(
                new KubeletConfig(
                        true,
                        100_000,
                        false,
                        true,
                        Double.NaN,
                        false,
                        false,
                        false,
                        false,
                        new Quantities(0, 0),
                        EvictionThreshold.NONE,
                        EvictionThreshold.NONE,
                        true),
                config);
        assertFalse(read("{}", 36).memoryQos(), "on by default since 1.37");
        assertTrue(read("featureGates: {AllAlpha: true}", 36).memoryQos());
        assertFalse(read("featureGates: {AllAlpha: true, MemoryQoS: false}", 36).memoryQos());
        assertFalse(read("featureGates: {AllBeta: false}", 37).memoryQos());
        assertFalse(read("featureGates: {AllBeta: false}", 37).hugepageAwareEviction());
        assertFalse(read("featureGates: {HugepageAwareEviction: false}", 37).hugepageAwareEviction());
    }

    @Test
    void allSettings() {
        KubeletConfig config = read("""
                cpuCFSQuota: false
                cpuCFSQuotaPeriod: 12.5ms
                cpuManagerPolicy: static
                enforceNodeAllocatable: [none]
                evictionHard: {memory.available: 5%}
                featureGates: {MemoryQoS: true}
                memoryReservationPolicy: TieredReservation
                memorySwap: {swapBehavior: LimitedSwap}
                memoryThrottlingFactor: 0.8
                singleProcessOOMKill: true
                systemReserved: {cpu: 100m, memory: 256Mi}
                kubeReserved: {cpu: "0.25", memory: 512Mi, ephemeral-storage: 1Gi}
                """, 36);
        assertEquals(
                new KubeletConfig(
                        false,
                        12_500,
                        true,
                        true,
                        0.8,
                        true,
                        true,
                        true,
                        false,
                        new Quantities(350, 768 * MIB),
                        new EvictionThreshold(0, 0.05f),
                        EvictionThreshold.NONE,
                        false),
                config);
        assertEquals(429_496_736, config.evictionThreshold(8_192 * MIB), "the kubelet's 5 % is a float32");
        assertEquals(
                858_993_472, read("evictionHard: {memory.available: 10%}", 34).evictionThreshold(8_192 * MIB));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{} | 0",
                "evictionHard: {} | 0",
                "evictionHard: {nodefs.available: 10%} | 0",
                "evictionHard: {memory.available: 0%} | 0",
                "evictionHard: {memory.available: 100%} | 0",
                "evictionHard: {memory.available: 1Gi} | 1073741824",
                "evictionHard: {memory.available: nonsense} | 0",
                "evictionHard: {memory.available: x%} | 0",
                "evictionHard: 7 | 0",
                "'{evictionHard: {memory.available: 1Gi}, evictionSoft: {memory.available: 2Gi}}' | 2147483648",
                "'{evictionHard: {memory.available: 1Gi}, evictionSoft: {memory.available: 5%}}' | 1073741824",
                "'{evictionHard: {}, evictionSoft: {memory.available: 10%}}' | 858993472",
            })
    void evictionThreshold(String yaml, long bytes) {
        assertEquals(bytes, read(yaml, 34).evictionThreshold(8_192 * MIB));
    }

    @Test
    void ignoresInvalidSettings() {
        KubeletConfig config = read(
                "{cpuCFSQuota: maybe, cpuCFSQuotaPeriod: soon, memorySwap: 7, enforceNodeAllocatable: pods, kubeReserved: {cpu:"
                        + " [], memory: lots}}",
                34);
        assertTrue(config.cpuCfsQuota());
        assertEquals(100_000, config.cpuCfsQuotaPeriod());
        assertFalse(config.enforcePods());
        assertEquals(new Quantities(0, 0), config.reserved());
    }
}
