package io.kubepods.lab.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the packaged jar on real kernels: {@code ./mvnw -Pkernel-lab verify}, as root on Debian 12. */
class KernelLabLiveTest {
    static Stream<Arguments> kernelsAndLayouts() {
        return Stream.concat(
                KernelLab.kernels().stream().map(kernel -> Arguments.of(kernel, "kubeadm")),
                Stream.of(Arguments.of(KernelLab.KERNEL, "kind")));
    }

    @ParameterizedTest
    @MethodSource("kernelsAndLayouts")
    void everyNumberIsWhatTheFilesSay(String kernel, String layout) throws Exception {
        KernelLab lab = KernelLab.boot(kernel, "compare.sh", layout);
        List<KernelLabCgroup> cgroups = KernelLabCgroup.parse(lab.text("cgroups.tsv"));
        KernelLabDump first = KernelLabDump.parse(lab.text("dump.0"));
        KernelLabDump second = KernelLabDump.parse(lab.text("dump.1"));
        KernelLabDump third = KernelLabDump.parse(lab.text("dump.2"));
        assertTheGuestIsWorthComparing(cgroups, first, second);

        KernelLabResponse scrape = lab.response("metrics.http");
        assertEquals("HTTP/1.1 200 OK", scrape.status());
        assertTrue(scrape.head().contains("content-type: text/plain; version=0.0.4"), scrape.head());
        assertSaysWhatTheFilesSay(
                scrape.body(), KernelLabContract.of(first, cgroups), KernelLabContract.of(second, cgroups));
        assertSaysWhatTheFilesSay(lab.text("snapshot.txt"), ofSnapshot(second, cgroups), ofSnapshot(third, cgroups));

        KernelLabResponse cadvisor = lab.response("cadvisor.http");
        List<String> complaints = KernelLabComparison.cadvisorComplaints(
                KernelLabExposition.parse(cadvisor.body()),
                KernelLabCadvisor.of(first, cgroups),
                KernelLabCadvisor.of(second, cgroups));
        assertEquals("", String.join("\n", complaints));
    }

    @Test
    void namespacesThatHideTheNodeAreSaidOnce() throws Exception {
        KernelLab lab = KernelLab.boot(KernelLab.KERNEL, "hidden.sh");
        for (String namespace : List.of("cgroup_namespace", "pid_namespace")) {
            KernelLabResponse scrape = lab.response(namespace + ".http");
            String series = KernelLabExposition.series("kubepods_agent_hidden", Map.of("by", namespace));
            assertEquals(1.0, KernelLabExposition.parse(scrape.body()).values().get(series), series);
            String log = lab.text(namespace + ".out") + lab.text(namespace + ".err");
            assertEquals(
                    1, log.lines().filter(line -> line.contains("namespace")).count(), log);
        }
    }

    @Test
    void aMemoryControllerThatIsOffIsSaidOnce() throws Exception {
        KernelLab lab = KernelLab.boot(KernelLab.KERNEL, "no-memory.sh");
        String metrics = lab.body("metrics.http");
        assertTrue(metrics.contains("\nkubepods_container_cpu_usage_seconds_total{"), metrics);
        assertFalse(metrics.contains("\nkubepods_container_memory_working_set"), metrics);
        List<String> warnings = lab.text("agent.err")
                .lines()
                .filter(line -> line.contains("controller"))
                .toList();
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(
                warnings.getFirst().matches("(?i).*level=warn.*memory controller is off.*cgroup_disable=memory.*"),
                warnings::toString);
    }

    /** Checks that the kernel has throttled, killed and reclaimed. Otherwise the comparison would see only zeros. */
    private static void assertTheGuestIsWorthComparing(
            List<KernelLabCgroup> cgroups, KernelLabDump first, KernelLabDump second) {
        String spinner = container(cgroups, "spinner").file("cpu.stat");
        String throttled = container(cgroups, "neighbour").parentFile("cpu.stat");
        String hog = container(cgroups, "hog").file("memory.events");
        String leaker = container(cgroups, "leaker").file("memory.events");
        String store = container(cgroups, "store").file("memory.stat");
        for (String file : List.of(spinner, throttled)) {
            double before = first.value(file, "nr_throttled").orElseThrow();
            double after = second.value(file, "nr_throttled").orElseThrow();
            assertTrue(before > 0 && after > before, file);
        }
        assertEquals(1, first.value(hog, "oom_group_kill").orElseThrow());
        assertTrue(first.value(hog, "oom_kill").orElseThrow() > 1);
        assertEquals(1, first.value(leaker, "oom_kill").orElseThrow());
        for (String type : List.of("anon", "shmem", "inactive_file")) {
            assertTrue(first.value(store, type).orElseThrow() > 1 << 20, type);
        }
    }

    private static KernelLabCgroup container(List<KernelLabCgroup> cgroups, String name) {
        return cgroups.stream()
                .filter(cgroup ->
                        cgroup.role().equals("container") && cgroup.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the series that a snapshot has. It cannot count kills, because it has seen none happen. */
    private static Map<String, Double> ofSnapshot(KernelLabDump dump, List<KernelLabCgroup> cgroups) {
        Map<String, Double> series = KernelLabContract.of(dump, cgroups);
        series.keySet().removeIf(each -> each.startsWith("kubepods_container_oom_kills_total{"));
        return series;
    }

    private static void assertSaysWhatTheFilesSay(
            String exposition, Map<String, Double> before, Map<String, Double> after) {
        List<String> complaints = KernelLabComparison.complaints(KernelLabExposition.parse(exposition), before, after);
        assertEquals("", String.join("\n", complaints));
    }
}
