package io.kubepods.lab.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.ServedCounters;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The manual's first try on real pods: the jar alone, without root, on the host of a kind cluster. */
class KernelLabFirstTryLiveTest {
    @Test
    void namesTheContainersAndMeasuresThem() throws IOException, InterruptedException {
        KernelLab lab = KernelLab.boot(KernelLab.KERNEL, "first-try.sh");
        List<Sample> metrics = Exposition.parse(lab.body("metrics.http"));

        assertEquals(
                List.of("shop/hog", "shop/leaker", "shop/neighbour", "tools/sleeper", "shop/spinner", "data/store"),
                Exposition.of(metrics, "kubepods_container_memory_working_set_max_bytes").stream()
                        .map(each -> each.label("namespace") + "/" + each.label("container"))
                        .toList());
        assertTrue(ServedCounters.sum(metrics, "kubepods_container_cpu_throttle_ratio", "container", "spinner") > 0);
    }
}
