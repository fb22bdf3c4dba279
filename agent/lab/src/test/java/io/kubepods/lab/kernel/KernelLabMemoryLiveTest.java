package io.kubepods.lab.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The verdicts on containers that are short of memory on a real kernel: {@code ./mvnw -Pkernel-lab verify}, as root on Debian 12. */
class KernelLabMemoryLiveTest {
    private static KernelLab lab;

    @BeforeAll
    static void boot() throws Exception {
        lab = KernelLab.boot(KernelLab.KERNEL, "memory.sh");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rereads       | reclaiming        | memory limit of 48Mi
            held          | memory_high       | memory.high of 24Mi
            all-pods-full | node_memory_short | lab/hog
            node-full     | node_memory_short | /system.slice/backup.service
            """)
    void eachShortageGetsItsVerdict(String pod, String id, String names) throws IOException {
        JsonNode problems = problems(pod);
        assertEquals(List.of(id), ids(problems), problems::toString);
        assertTrue(problems.toString().contains(names), problems::toString);
    }

    @Test
    void thePodThatFillsTheMemoryOfAllPodsIsToldSo() throws IOException {
        JsonNode problems = problems("hog");
        assertTrue(ids(problems).contains("memory_hog"), problems::toString);
    }

    /** The guest has one CPU, so the busy ones do wait for each other. */
    @ParameterizedTest
    @ValueSource(strings = {"fits", "streams", "logs", "streams-at-high", "below-high", "bystander"})
    void aHealthyTwinGetsNone(String pod) throws IOException {
        JsonNode problems = problems(pod);
        assertEquals(
                List.of(),
                ids(problems).stream()
                        .filter(id -> !id.equals("cpu_contention"))
                        .toList(),
                problems::toString);
    }

    private static JsonNode problems(String pod) throws IOException {
        return new ObjectMapper().readTree(lab.body(pod + ".http")).required("problems");
    }

    /** Leaves out that a reader takes the only CPU from the others. */
    private static List<String> ids(JsonNode problems) {
        return problems.valueStream()
                .map(each -> each.required("id").asString())
                .filter(id -> !id.equals("cpu_hog"))
                .toList();
    }
}
