package io.kubepods.agent.stress;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Seed;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulates half an hour on a node with every known kind of trouble, or a day with {@code -Dkubepods.test.seconds=86400}. No counter may
 * fall, every OOM kill must be reported once, and nothing may leak.
 */
@Tag("runs-once")
@Tag("stress")
class SimulatedDayTest {
    private static final long HALF_AN_HOUR = 1_800;

    @TempDir
    Path directory;

    @Test
    void countersRiseAndNothingIsLost() throws Exception {
        Process process = new ProcessBuilder(
                        "sh",
                        "-c",
                        "ulimit -n 512 && exec \"$0\" \"$@\"",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx48m",
                        "-XX:+UseSerialGC",
                        "-XX:MarkSweepDeadRatio=0", // or garbage would count as used heap
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SimulatedDay.class.getName(),
                        directory.toRealPath().resolve("node").toString(),
                        Long.toString(Long.getLong("kubepods.test.seconds", HALF_AN_HOUR)),
                        Long.toString(Seed.of(getClass())))
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), said);
        System.out.print(said);
    }
}
