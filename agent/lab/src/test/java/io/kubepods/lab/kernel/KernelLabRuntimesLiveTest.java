package io.kubepods.lab.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.lab.Lab;
import io.kubepods.model.runtime.Option;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The verdicts on real JVMs, Node.js and Go programs: {@code ./mvnw -Pkernel-lab verify}, as root on Debian 12. */
class KernelLabRuntimesLiveTest {
    private static final String BUILD = """
            tools/build-go "$1/spin" scenarios/kernel/spin.go
            scenarios/kernel/build-runtimes "$1"
            """;

    private static KernelLab lab;

    @BeforeAll
    static void boot() throws Exception {
        Path programs = Path.of("target/runtime-programs").toAbsolutePath();
        Lab.clear(programs);
        Lab.run(
                new ProcessBuilder("bash", "-ec", BUILD, "build", programs.toString())
                        .directory(Lab.DIRECTORY.toFile()),
                programs.resolve("build.log"));
        lab = KernelLab.boot(KernelLab.KERNEL, "runtimes.sh");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            above-limit    | oom_killed     | grow to 2Gi, which exceeds the limit.*Raise limits.memory from 100Mi to 11\\d\\dMi
            direct-buffers | oom_killed     | At least 6[\\d.]+Mi of it were outside the heap
            nine-tenths    | heap_too_large | grow to 460Mi.*to 624Mi.*also set -XX:MaxRAMPercentage=74.0
            three-quarters |                |
            small-heap     |                |
            full-heap      | heap_full      | its heap is full
            roomy-heap     |                |
            jib            | heap_too_large | grow to 4Gi
            launcher       | heap_too_large | grow to 2Gi
            launcher-fits  |                |
            node-24        | heap_too_large | --max-old-space-size lets the heap grow to 4Gi
            by-node        | oom_killed     | reserved.*sized its heap by the node's memory.*also set -Xmx300m
            default-heap   | heap_full      | 128Mi, a quarter of the memory limit.*Set -XX:MaxRAMPercentage=75.0
            full-heap-8    | heap_full      | its heap is full
            go-64          | throttled      | GOMAXPROCS lets Go run 64 threads.*Raise (its )?limits.cpu.*also set GOMAXPROCS=1
            go-2           | throttled      | Raise (its )?limits.cpu
            """)
    void eachGetsItsVerdict(String pod, String id, String words) throws IOException {
        // The guest has one CPU, so the busy ones do wait for each other.
        List<JsonNode> problems = report(pod)
                .required("problems")
                .valueStream()
                .filter(each -> !each.required("id").asString().matches("cpu_contention|cpu_hog"))
                .toList();
        assertEquals(
                id == null ? List.of() : List.of(id),
                problems.stream().map(each -> each.required("id").asString()).toList(),
                problems::toString);
        assertTrue(
                id == null
                        || Pattern.compile(words).matcher(problems.toString()).find(),
                problems::toString);
    }

    @ParameterizedTest
    @CsvSource({"small-heap, 256Mi", "three-quarters, ''"})
    void onlyAFixedHeapGetsAMemoryLimit(String pod, String need) throws IOException {
        JsonNode limit = report(pod).findParents("reasonCode").stream()
                .filter(each -> each.toString().contains("limits.memory"))
                .findFirst()
                .orElseThrow();
        assertEquals(need, limit.path("need").asString(""), limit::toString);
    }

    @Test
    void noTextOfTheOptionsIsShownOrStored() throws IOException {
        assertTrue(lab.text("all.txt").contains("-Xmx"));
        assertFalse(lab.text("all.txt").contains("hunter2"));
    }

    @Test
    void aKilledServerAnswersAllRequestsAfterItsFirstAlertIsObeyed() throws IOException {
        assertTrue(lab.text("whole-limit.answers").lines().count() < 100);
        assertEquals("ok\n".repeat(100), lab.text("obeyed.answers"), lab.text("alert.txt"));
    }

    /** The guest has one CPU, so no JVM there is asked for fewer threads. */
    @Test
    void java8StartsWithEachAdvisedOption() throws Exception {
        Set<String> options = new TreeSet<>(Set.of(Option.ACTIVE_PROCESSORS.text() + "=2", "-XX:ParallelGCThreads=1"));
        Pattern.compile("\"to\":\"(-X[^\"]*)")
                .matcher(lab.text("all.txt"))
                .results()
                .forEach(each -> options.add(each.group(1)));
        assertTrue(options.toString().contains("InitialRAMPercentage"), options::toString);
        for (String each : options) {
            Lab.check(new ProcessBuilder(("target/runtime-programs/java8/java " + each + " -version").split(" ", -1)));
        }
    }

    private static JsonNode report(String pod) throws IOException {
        return new ObjectMapper().readTree(lab.body(pod + ".http"));
    }
}
