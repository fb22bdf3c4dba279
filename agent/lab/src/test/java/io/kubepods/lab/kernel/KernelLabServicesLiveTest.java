package io.kubepods.lab.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.lab.Lab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three rounds of advice for oversized services on a runtime. It prints the time in their collectors, which depends on the machine's load.
 *
 * <p>With {@code -Dkernel.lab.programs}: Java, Node.js and Go services began with a limit of 2Gi. We then applied the advice three times. The final
 * limit was 384Mi for Tomcat 10 and Node.js 20, each with a heap of 256 MiB. It was 256Mi for Prometheus with {@code GOMEMLIMIT}. None crashed, was
 * killed or spent more time on garbage collection than with 2Gi. Node.js did collect 57 times instead of 23.
 */
@EnabledIfSystemProperty(named = "kernel.lab.programs", matches = "true")
class KernelLabServicesLiveTest {
    private static final String INSTALL =
            ". tools/packages.sh; install_packages tomcat10-user prometheus curl; command -v node || install_packages nodejs";

    private static KernelLab lab;

    /** A line of runs.tsv, after the service's name. */
    private record Run(long requestMib, long limitMib, long failures, long collections, long collectorMillis) {
        static Run of(String line) {
            long[] values = Stream.of(line.split("\t", -1))
                    .skip(1)
                    .mapToLong(Long::parseLong)
                    .toArray();
            return new Run(values[0], values[1], values[2], values[3], values[4]);
        }
    }

    @BeforeAll
    static void boot() throws Exception {
        Lab.run(
                new ProcessBuilder("bash", "-ec", INSTALL).directory(Lab.DIRECTORY.toFile()),
                Path.of("target/services-packages.log"));
        lab = KernelLab.boot(KernelLab.KERNEL, "services.sh");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tomcat", "node", "prometheus"})
    void itSavesMemoryAndStaysHealthy(String service) throws IOException {
        List<Run> runs = lab.text("runs.tsv")
                .lines()
                .filter(line -> line.startsWith(service))
                .map(Run::of)
                .toList();
        System.out.println(service + " " + runs);
        assertEquals(4, runs.size());
        Run first = runs.getFirst();
        assertTrue(first.collections > 0 && runs.get(3).requestMib <= 0.7 * first.requestMib, runs::toString);
        assertTrue(runs.stream().allMatch(run -> run.failures == 0), runs::toString);
    }
}
