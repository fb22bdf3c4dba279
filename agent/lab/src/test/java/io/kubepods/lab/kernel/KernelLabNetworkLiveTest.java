package io.kubepods.lab.kernel;

import static io.kubepods.lab.kernel.KernelLabExposition.series;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks whose traffic is counted, on real kernels: {@code ./mvnw -Pkernel-lab verify}, as root on Debian 12. */
class KernelLabNetworkLiveTest {
    private static final Pattern INTERFACE = Pattern.compile(" *(\\S+): *(.*)");

    /** The metrics by their column in /proc/net/dev. */
    private static final Map<Integer, String> COLUMNS = Map.of(
            0, "receive_bytes",
            1, "receive_packets",
            2, "receive_errors",
            3, "receive_packets_dropped",
            8, "transmit_bytes",
            9, "transmit_packets",
            10, "transmit_errors",
            11, "transmit_packets_dropped");

    static List<String> kernels() {
        return KernelLab.kernels();
    }

    @ParameterizedTest
    @MethodSource("kernels")
    void eachPodHasItsOwnTraffic(String kernel) throws Exception {
        KernelLab lab = KernelLab.boot(kernel, "network.sh");
        Map<String, Double> cadvisor = new TreeMap<>(
                KernelLabExposition.parse(lab.body("cadvisor.http")).values());
        cadvisor.keySet().removeIf(name -> !name.startsWith("container_network_"));

        Map<String, Double> expected = new TreeMap<>();
        String burstable = "/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod";
        expected.putAll(interfaces(lab, "node", "/", "", "", ""));
        expected.putAll(interfaces(
                lab,
                "throttled",
                burstable + "11111111_2222_4333_8444_000000000001.slice/cri-containerd-" + "a".repeat(64) + ".scope",
                "a".repeat(64),
                "shop",
                "throttled"));
        expected.putAll(interfaces(
                lab,
                "database",
                "/kubepods.slice/kubepods-pod11111111_2222_4333_8444_000000000004.slice",
                "",
                "data",
                "database"));
        assertEquals(lines(expected), lines(cadvisor));

        assertReceived(100_000, "throttled", cadvisor);
        assertReceived(300_000, "database", cadvisor);

        Map<String, Double> metrics =
                KernelLabExposition.parse(lab.body("metrics.http")).values();
        Set<String> pods = new TreeSet<>();
        for (String name : metrics.keySet()) {
            if (name.startsWith("kubepods_pod_tcp_sent_segments_total")) {
                pods.add(name.replaceFirst(".*pod=\"(.*)\".*", "$1"));
            }
        }
        assertEquals(Set.of("database", "throttled"), pods);
        assertEquals(
                (double) sentSegments(lab, "database"),
                metrics.get(series(
                        "kubepods_pod_tcp_sent_segments_total", Map.of("namespace", "data", "pod", "database"))));
    }

    /** The amount that was sent, with at most a tenth more for headers and other packets. */
    private static void assertReceived(int sent, String pod, Map<String, Double> values) {
        double received = values.entrySet().stream()
                .filter(value -> value.getKey().startsWith("container_network_receive_bytes_total"))
                .filter(value -> value.getKey().contains("pod=\"" + pod + "\""))
                .mapToDouble(Map.Entry::getValue)
                .sum();
        assertTrue(received > sent && received < 1.1 * sent, pod + " has received " + received);
    }

    /** The series that the agent must export for a network, by its own /proc/net/dev. */
    private static Map<String, Double> interfaces(
            KernelLab lab, String file, String id, String name, String namespace, String pod) throws IOException {
        Map<String, Double> values = new TreeMap<>();
        for (String line : lab.text(file + ".dev").lines().skip(2).toList()) {
            Matcher matcher = INTERFACE.matcher(line);
            assertTrue(matcher.matches(), line);
            if (!matcher.group(1).equals("lo")) {
                Map<String, String> labels = Map.of(
                        "container",
                        "",
                        "id",
                        id,
                        "image",
                        name.isEmpty() ? "" : "pause",
                        "interface",
                        matcher.group(1),
                        "name",
                        name,
                        "namespace",
                        namespace,
                        "pod",
                        pod);
                String[] columns = matcher.group(2).split(" +", -1);
                COLUMNS.forEach((column, metric) -> values.put(
                        series("container_network_" + metric + "_total", labels), Double.valueOf(columns[column])));
            }
        }
        return values;
    }

    private static long sentSegments(KernelLab lab, String pod) throws IOException {
        List<String[]> lines = lab.text(pod + ".snmp")
                .lines()
                .filter(line -> line.startsWith("Tcp: "))
                .map(line -> line.split(" ", -1))
                .toList();
        return Long.parseLong(lines.get(1)[List.of(lines.get(0)).indexOf("OutSegs")]);
    }

    private static String lines(Map<String, Double> values) {
        return values.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n"));
    }
}
