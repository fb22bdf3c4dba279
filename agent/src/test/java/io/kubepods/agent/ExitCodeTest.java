package io.kubepods.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.Fixtures;
import java.io.BufferedReader;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Exit codes that depend on how the process ends. */
class ExitCodeTest {
    private static Process start(List<String> before, String... arguments) throws Exception {
        // Without this JVM's option, newer ones warn of JNA.
        Stream<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("--enable-native-access"));
        Stream<String> java = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString());
        Stream<String> main = Stream.of("-cp", System.getProperty("java.class.path"), Main.class.getName());
        return new ProcessBuilder(Stream.of(before.stream(), java, options, main, Stream.of(arguments))
                        .flatMap(part -> part)
                        .toList())
                .start();
    }

    @Test
    void isZeroAfterSigterm() throws Exception {
        Process agent = start(List.of(), "--demo", "--web.listen-address=127.0.0.1:0");
        try (BufferedReader log = agent.errorReader(UTF_8)) {
            String line = log.readLine();
            assertTrue(line.contains(" serves "), line);
            agent.destroy();
            assertEquals(0, agent.waitFor());
        } finally {
            agent.destroyForcibly();
        }
    }

    /** The metrics do not fit into the pipe, so writing fails. */
    @Test
    void isZeroIfHeadHasReadEnough() throws Exception {
        Process snapshot = start(
                List.of("bash", "-c", "\"$@\" | head -1; exit ${PIPESTATUS[0]}", "-"),
                "snapshot",
                "--log.level=error",
                "--path.cgroupfs=" + Fixtures.node("kubeadm") + "/sys/fs/cgroup");
        assertEquals("", new String(snapshot.getErrorStream().readAllBytes(), UTF_8));
        assertEquals(0, snapshot.waitFor());
    }
}
