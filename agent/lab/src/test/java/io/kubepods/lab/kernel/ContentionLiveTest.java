package io.kubepods.lab.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Throttling and busy neighbours on a kernel with four CPUs, in QEMU. It needs an idle machine, whose pauses the guest would count as waiting.
 *
 * <p>Busy threads ran for 35 s on Linux 6.12 with four CPUs. We took their wait from the scheduler ({@code /proc/PID/schedstat}). Unlike contention,
 * this wait includes throttling, and threads of the container that wait for each other.
 *
 * <p>With only a quota, the threads waited 80 % of the time, and the contention was 0. With only neighbours, one thread waited 52 %, and the contention
 * was 48 %. Four threads beside neighbours waited 87 %, and their contention was 73 %, or 85 % if each was pinned to a CPU.
 */
class ContentionLiveTest {
    @Test
    void separatesAQuotaFromNeighbours() throws IOException, InterruptedException {
        Path log = Files.createDirectories(Path.of("target/kernel-lab")).resolve("contention.log");
        Lab.run(
                new ProcessBuilder(
                        Lab.DIRECTORY.resolve("vm/run-counted").toString(),
                        "-c",
                        "4",
                        "env",
                        "JAVA_HOME=" + System.getProperty("java.home"),
                        "JAR=" + Path.of(System.getProperty("kubepods.jar")).toAbsolutePath(),
                        "ARCHIVE=none",
                        "bash",
                        Lab.DIRECTORY.resolve("scenarios/kernel/contention.sh").toString()),
                log);
        List<String> results = Files.readAllLines(log).stream()
                .filter(line -> line.startsWith("result "))
                .toList();
        results.forEach(System.out::println);
        assertEquals(5, results.size());
        for (String result : results) {
            String[] words = result.split(" ", -1);
            boolean isQuota = words[1].equals("quota");
            double waited = Double.parseDouble(words[4]);
            assertTrue(waited > 0.25, result);
            double ratio = Double.parseDouble(words[3]);
            if (result.startsWith("result neighbours 4 ")) { // these threads also wait for each other
                assertTrue(ratio > 0.25 && ratio < waited + 0.1, result);
            } else {
                assertEquals(isQuota ? 0 : waited, ratio, isQuota ? 0.05 : 0.1, result);
            }
            assertEquals(isQuota ? "none" : "lab/greedy", words[5], result);
        }
    }
}
