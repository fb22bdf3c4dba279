package io.kubepods.model.kubelet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files of container "api" that CRI-O writes by annotation. */
class CrioAnnotationsTest {
    private static CrioAnnotations annotation(String key, String value) {
        return CrioAnnotations.of(Map.of(key, value, "app.kubernetes.io/name", "shop"));
    }

    @ParameterizedTest
    @CsvSource({
        "cpu-quota.crio.io, disable, true",
        "cpu-quota.crio.io, true, true",
        "cpu-quota.crio.io, enable, false",
        "cpu-quota.crio.io/api, disable, true",
        "cpu-quota.crio.io/log, disable, false",
        "cpu-load-balancing.crio.io, disable, false",
    })
    void noQuota(String key, String value, boolean expected) {
        assertEquals(expected, annotation(key, value).mayBeWithoutQuota("api"));
    }

    @Test
    void theContainersAnnotationTakesPrecedence() {
        CrioAnnotations annotations =
                CrioAnnotations.of(Map.of("cpu-quota.crio.io", "disable", "cpu-quota.crio.io/api", "enable"));
        assertEquals(false, annotations.mayBeWithoutQuota("api"));
        assertEquals(true, annotations.mayBeWithoutQuota("log"));
    }

    @ParameterizedTest
    @CsvSource({
        "unified-cgroup.crio.io/api, memory.high=1000;memory.low=MTA=, memory.high, true",
        "unified-cgroup.crio.io/api, memory.high=1000;memory.low=MTA=, memory.low, true",
        "unified-cgroup.crio.io/api, memory.high=1000;memory.low=MTA=, memory.max, false",
        "unified-cgroup.crio.io/log, memory.high=1000, memory.high, false",
        "io.kubernetes.cri-o.UnifiedCgroup/api, memory.high=1000, memory.high, true",
        "io.kubernetes.cri-o.UnifiedCgroup.api, memory.high=1000, memory.high, true",
        "cpu-shared.crio.io/api, enable, cpu.max, true",
        "cpu-shared.crio.io/api, enable, cpu.weight, false",
        "cpu-shared.crio.io/log, enable, cpu.max, false",
        "resources.workload.openshift.io/api, {\"cpushares\": 20}, cpu.weight, true",
        "resources.workload.openshift.io/api, {\"cpushares\": 20}, cpu.max, false",
        "resources.workload.openshift.io/api, {\"cpulimit\": 20}, cpu.max, true",
    })
    void files(String key, String value, String file, boolean expected) {
        assertEquals(expected, annotation(key, value).decides("api", file));
    }

    @Test
    void sharedCpusRaiseThePodsQuota() {
        assertEquals(true, annotation("cpu-shared.crio.io/api", "enable").raisesPodQuota());
        assertEquals(false, annotation("cpu-shared.crio.io/api", "disable").raisesPodQuota());
        assertSame(CrioAnnotations.NONE, CrioAnnotations.of(null));
        assertSame(CrioAnnotations.NONE, annotation("prometheus.io/scrape", "true"));
    }
}
