package io.kubepods.lab.kernel;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Open files, threads, /dev/shm and reclaimable slab on real kernels, at each level: {@code ./mvnw -Pkernel-lab verify}, as root on Debian 12. */
class KernelLabLimitsLiveTest {
    /** Kernels, levels, the pod, and a pattern for its problems and for the limits that were not checked. */
    private static final String VERDICTS = """
            new | full standard    | files       | has 600 of at most 600 open files
            old | full             | files       | has 600 of at most 600 open files
            old | standard         | files       | open files .before Linux 6.2.*
            new | minimal          | files       | open files .the agent sees no process.*
            all | full standard    | few-files   |
            all | full standard    | own-threads | was refused new threads at its own limit of 5 .pids.max.
            new | minimal          | own-threads | was refused new threads at its own limit of 5 .pids.max.; open files.*
            all | full standard    | pod-threads | was refused new threads at the pod's limit of 5 .pids.max.
            all | full standard    | few-threads |
            all | full             | shm         | /dev/shm is full: 8Mi of 8Mi
            all | standard         | shm         | /dev/shm is probably full
            all | full             | other-shm   |
            all | full             | shm-link    | /dev/shm is probably full
            all | full standard    | dentries    |
            """;

    private static final List<String> IDS = List.of(
            "open_files_near_limit",
            "threads_refused",
            "threads_near_limit",
            "shared_memory_full",
            "memory_near_limit",
            "pod_memory_near_limit");

    @ParameterizedTest
    @MethodSource("io.kubepods.lab.kernel.KernelLab#kernels")
    void eachLevelSaysWhatItCanKnow(String kernel) throws Exception {
        KernelLab lab = KernelLab.boot(kernel, "limits.sh");
        Map<String, Long> stat = lab.text("dentries.stat")
                .lines()
                .map(line -> line.split(" ", -1))
                .collect(Collectors.toMap(pair -> pair[0], pair -> Long.parseLong(pair[1])));
        long withSlab = stat.getOrDefault("anon", 0L) + stat.getOrDefault("kernel", 0L);
        assertTrue(
                withSlab > 0.9 * stat.getOrDefault("limit", Long.MAX_VALUE),
                "with its dentries, it is near the limit: " + stat);
        String end = lab.body("full.exits.http");
        assertTrue(end.contains("Before: was refused new threads at its own limit of 5"), end);
        for (String level : kernel.equals("linux.uml") ? List.of("standard") : List.of("standard", "minimal")) {
            assertTrue(lab.body(level + ".zombies.http").contains("has 19 zombies"), level);
            assertTrue(lab.body(level + ".pod-threads.http").contains("leak of threads"), level);
        }
        String other = kernel.equals("linux.uml") ? "new" : "old";
        assertAll(VERDICTS.lines()
                .map(line -> line.split(" *\\| *", -1))
                .filter(row -> !row[0].equals(other))
                .flatMap(row -> Stream.of(row[1].split(" ", -1)).map(level -> () -> {
                    String verdict = verdict(lab, level, row[2]);
                    assertTrue(verdict.matches(row[3]), level + " " + row[2] + ": " + verdict);
                })));
    }

    private static String verdict(KernelLab lab, String level, String pod) throws IOException {
        JsonNode report = new ObjectMapper().readTree(lab.body(level + "." + pod + ".http"));
        Stream<String> problems = report.required("problems")
                .valueStream()
                .filter(each -> IDS.contains(each.required("id").asString()))
                .map(each -> each.required("title").asString());
        Stream<String> unchecked = report.required("notChecked")
                .valueStream()
                .map(JsonNode::asString)
                .filter(each -> each.matches("(open files|space in /dev/shm).*"));
        return Stream.concat(problems, unchecked).collect(Collectors.joining("; "));
    }
}
