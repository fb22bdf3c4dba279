package io.kubepods.lab.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Compares specs with the files of a real kernel: {@code ./mvnw -Pkernel-lab verify}, as root on Debian 12. The guest writes the files like
 * three container runtimes, and then changes one file at a time.
 */
class KernelLabAuditLiveTest {
    private static final int CONTAINERS = 13;
    private static final Pattern RANK = Pattern.compile(
            "kubepods_container_oom_rank\\{container=\"([^\"]*)\",namespace=\"audit\",pod=\"([^\"]*)\",workload=.*} (\\d+)\\.0");

    /** The containers' names, by the character that each id consists of. */
    private static final Map<String, String> IDS = Map.ofEntries(
            Map.entry("order-api/api", "1"),
            Map.entry("collector/collector", "2"),
            Map.entry("collector/proxy", "3"),
            Map.entry("best-effort/worker", "4"),
            Map.entry("tiny/tiny", "5"),
            Map.entry("rounded/rounded", "6"),
            Map.entry("megabytes/cache", "7"),
            Map.entry("open-sidecar/app", "8"),
            Map.entry("open-sidecar/sidecar", "9"),
            Map.entry("open-init/app", "a"),
            Map.entry("etcd-kernel-lab/etcd", "b"),
            Map.entry("pod-level/first", "c"),
            Map.entry("pod-level/second", "d"));

    @Test
    void whatRuntimesWriteAndWhatNobodyDoes() throws Exception {
        KernelLab lab = KernelLab.boot(KernelLab.KERNEL, "audit.sh");
        for (String[] runtime : new String[][] {
            {"runc-1.3.1", "linear"},
            {"runc-1.3.2", "quadratic"},
            {"crun", "quadratic"},
        }) {
            String scrape = lab.text(runtime[0] + ".http");
            assertEquals("", lab.text(runtime[0] + ".drift"), runtime[0]);
            assertEquals(9 * CONTAINERS, count(scrape, "kubepods_container_drift\\{.*} 0.0"), runtime[0]);
            assertEquals(8 * 10, count(scrape, "kubepods_pod_drift\\{.*} 0.0"), runtime[0]);
            assertEquals(
                    1,
                    count(scrape, "kubepods_node_info\\{.*cpu_weight_conversion=\"" + runtime[1] + "\".*} 1"),
                    runtime[0]);
            ranksAreTheKernels(scrape, lab.text(runtime[0] + ".scores"));
        }
        String explained = lab.text("explain.http");
        assertEquals(17, explained.split("\"verdict\":\"as_asked\"", -1).length - 1, explained);
        for (String line : lab.text("changes").lines().toList()) {
            assertEquals(expected(line), line);
        }
        assertEquals(36, lab.text("changes").lines().count(), "18 changes, each put back");
    }

    private static long count(String text, String pattern) {
        return text.lines().filter(line -> line.strip().matches(pattern)).count();
    }

    /** Expects drift for the changed file only, as in "api cpu.max: container container="api",file="cpu.max",…". */
    private static String expected(String line) {
        String what = line.substring(0, line.indexOf(':'));
        if (what.endsWith(", put back")) {
            return what + ": ";
        }
        String[] words = what.split(" ", -1);
        boolean ofPod = words[0].equals("pod");
        return what + ": " + (ofPod ? "pod " : "container container=\"" + words[0] + "\",") + "file=\"" + words[1]
                + "\",namespace=\"audit\",pod=\"order-api\" ";
    }

    /** Checks the OOM kill order with the kernel's oom_score, which must not rise from one container to the next. */
    private static void ranksAreTheKernels(String scrape, String scores) throws IOException {
        Map<String, Integer> byId = new HashMap<>();
        scores.lines().forEach(line -> byId.put(line.substring(0, 1), Integer.parseInt(line.substring(2))));
        record Ranked(String id, int rank) {}
        List<Ranked> ranked = new ArrayList<>();
        scrape.lines().forEach(line -> {
            Matcher matcher = RANK.matcher(line.strip());
            if (matcher.matches()) {
                String id = IDS.getOrDefault(matcher.group(2) + "/" + matcher.group(1), "?");
                ranked.add(new Ranked(id, Integer.parseInt(matcher.group(3))));
            }
        });
        ranked.sort(Comparator.comparingInt(Ranked::rank));
        assertEquals(CONTAINERS, ranked.size());
        for (int i = 1; i < ranked.size(); i++) {
            int before = byId.getOrDefault(ranked.get(i - 1).id(), -1);
            int after = byId.getOrDefault(ranked.get(i).id(), -1);
            assertTrue(before >= after && after >= 0, ranked + " against " + byId);
        }
    }
}
