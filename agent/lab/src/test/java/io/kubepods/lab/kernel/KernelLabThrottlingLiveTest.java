package io.kubepods.lab.kernel;

import static io.kubepods.lab.kernel.KernelLabExposition.series;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks throttling on real kernels: {@code ./mvnw -Pkernel-lab verify}, as root on Debian 12. */
@Order(4)
class KernelLabThrottlingLiveTest {
    private static final String RATIO = "cpu_throttle_ratio";
    private static final String WORST = "cpu_throttle_ratio_max";

    private static Map<String, Double> scrape(KernelLab lab, String file) throws IOException {
        return KernelLabExposition.parse(lab.body(file)).values();
    }

    private static double of(Map<String, Double> values, String family, String labelled, int pod, String container) {
        Map<String, String> labels = new HashMap<>();
        labels.put("namespace", "");
        labels.put("pod", "11111111-2222-4333-8444-%012d".formatted(300 + pod));
        if (!container.isEmpty()) {
            labels.put("container", container.repeat(12));
        }
        return values.getOrDefault(series("kubepods_" + labelled + "_" + family, labels), Double.NaN);
    }

    private static double container(Map<String, Double> values, String family, int pod, String container) {
        return of(values, family, "container", pod, container);
    }

    private static double pod(Map<String, Double> values, String family, int pod) {
        return of(values, family, "pod", pod, "");
    }

    static List<String> kernels() {
        return KernelLab.kernels();
    }

    @ParameterizedTest
    @MethodSource("kernels")
    void whatQuotasDo(String kernel) throws Exception {
        KernelLab lab = KernelLab.boot(kernel, "throttle.sh");
        Map<String, Double> last = scrape(lab, "second.http");

        String[] spin = lab.text("spin").strip().split(" ", -1);
        double kept = Double.parseDouble(spin[0]);
        double others = Double.parseDouble(spin[1]);
        double stalled = container(last, "cpu_stalled_seconds_total", 1, "1");
        // The container also waited for other programs, not only because of its quota.
        assertTrue(
                stalled <= 1.1 * kept && stalled >= 0.9 * kept - others,
                stalled + " s stalled, of " + kept + " s kept from running, " + others
                        + " s of them perhaps by others");

        assertThrottledAsTheKernelSays(lab.text("spinner.after"), container(last, RATIO, 2, "2"));

        assertBothClientsSeeTheBurst(lab);

        assertEquals(0.5, container(last, "cpu_limit_cores", 4, "4"), 1e-9);
        assertEquals(Double.NaN, container(last, RATIO, 4, "4"), "an idle container");
        assertEquals(Double.NaN, container(last, WORST, 4, "4"), "an idle container");

        for (String unlimited : List.of("5", "6")) {
            assertStalledWithItsPod(lab, container(last, "cpu_stalled_seconds_total", 5, unlimited));
            assertThrottledAsTheKernelSays(lab.text("pod.after"), container(last, RATIO, 5, unlimited));
            assertEquals(Double.NaN, container(last, "cpu_limit_cores", 5, unlimited));
            assertEquals(0.1, container(last, "cpu_effective_limit_cores", 5, unlimited), 1e-9);
        }
        assertEquals(0.1, pod(last, "cpu_limit_cores", 5), 1e-9);
        assertThrottledAsTheKernelSays(lab.text("pod.after"), pod(last, RATIO, 5));
    }

    /** Throttled in most periods, and in the same share as the kernel has counted since the quota was set a minute ago. */
    private static void assertThrottledAsTheKernelSays(String cpuStat, double ratio) {
        double kernels = value(cpuStat, "nr_throttled") / value(cpuStat, "nr_periods");
        assertTrue(kernels > 0.5, cpuStat);
        assertEquals(kernels, ratio, 0.1, cpuStat);
    }

    /**
     * A burst of two seconds is the worst second in each client's scrape. Before the burst, the worst second is at most the share of the
     * few periods that were throttled until then. At least three periods count as a second.
     */
    private static void assertBothClientsSeeTheBurst(KernelLab lab) throws IOException {
        Map<String, Double> calm = scrape(lab, "calm.http");
        double throttled = container(calm, "cpu_throttled_periods_total", 3, "3");
        assertTrue(container(calm, WORST, 3, "3") <= throttled / 3, throttled + " throttled periods before the burst");
        for (String client : List.of("first.http", "second.http")) {
            double worst = container(scrape(lab, client), WORST, 3, "3");
            assertTrue(worst >= 0.8, client + " has " + worst);
        }
    }

    /** Only the pod has a quota, so each container waits about as long as the pod is throttled. */
    private static void assertStalledWithItsPod(KernelLab lab, double stalled) throws IOException {
        double before = value(lab.text("pod.before"), "throttled_usec") / 1e6;
        double after = value(lab.text("pod.after"), "throttled_usec") / 1e6;
        assertTrue(
                before > 0 && stalled >= 0.5 * before && stalled <= 1.1 * after,
                stalled + " s, of the pod's " + before + " to " + after);
    }

    private static double value(String cpuStat, String key) {
        return cpuStat.lines()
                .map(line -> line.split(" ", -1))
                .filter(words -> words[0].equals(key))
                .mapToDouble(words -> Double.parseDouble(words[1]))
                .findFirst()
                .orElseThrow();
    }
}
