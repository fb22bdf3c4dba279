package io.kubepods.agent.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Fuzzes every target with coverage feedback for a minute: {@code ./mvnw -Pfuzz test}. {@code -Dfuzz.seconds=…} sets another time, {@code
 * -Dfuzz.target=HTTP} selects one target. Jazzer prints its seed and an input that fails.
 */
class FuzzRun {
    /** Allows Netty's use of memory, and the client's connection to the server under test. */
    private static final String NO_FAULTS = "com.code_intelligence.jazzer.sanitizers.UnsafeSanitizer"
            + ":com.code_intelligence.jazzer.sanitizers.ServerSideRequestForgery";

    @TempDir
    Path corpus;

    @ParameterizedTest
    @EnumSource
    void findsNothing(FuzzTarget target) throws IOException, InterruptedException {
        String only = System.getProperty("fuzz.target", "");
        if (!only.isEmpty() && !only.equals(target.name())) {
            return;
        }
        int seeds = 0;
        for (byte[] seed : target.seeds()) {
            Files.write(corpus.resolve("seed-" + seeds++), seed);
        }
        Process jazzer = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dlogback.configurationFile=" + logback(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "com.code_intelligence.jazzer.Jazzer",
                        "--target_class=" + FuzzDriver.class.getName(),
                        "--target_args=" + target.name(),
                        "--instrumentation_includes=io.kubepods.**",
                        "--disabled_hooks=" + NO_FAULTS,
                        "-max_total_time=" + Integer.getInteger("fuzz.seconds", 60),
                        "-max_len=16384",
                        "-artifact_prefix=target/",
                        "--reproducer_path=target",
                        corpus.toString())
                .redirectErrorStream(true)
                .start();
        List<String> said = new String(jazzer.getInputStream().readAllBytes(), UTF_8)
                .lines()
                .toList();
        said.stream()
                .filter(line -> line.contains("Seed:") || line.contains("DONE"))
                .forEach(line -> System.out.println(target + " " + line));
        assertEquals(0, jazzer.waitFor(), () -> String.join("\n", said));
    }

    private Path logback() throws IOException {
        return Files.writeString(
                Files.createTempFile("logback", ".xml"), "<configuration><root level=\"off\"/></configuration>");
    }
}
