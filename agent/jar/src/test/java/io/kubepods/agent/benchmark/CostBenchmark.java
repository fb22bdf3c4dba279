package io.kubepods.agent.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Repository;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares what monitoring agents cost on the same pods: this one, a C program that only reads files (lab/scenarios/kernel/rhythm.c), and cAdvisor if the
 * program {@code cadvisor} is on the PATH. They run on a real kernel in QEMU, whose clock counts instructions (lab/vm/run-counted). Prints a
 * Markdown table. Run it as root: {@code ./mvnw -Pbenchmark verify -Dunit.tests.skip=true -Dit.test=CostBenchmark}. {@code
 * -Dbenchmark.pods=110,250} selects the numbers of pods.
 */
class CostBenchmark {

    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS)
    void run() throws Exception {
        Path classes = Files.createTempFile("classes", ".aot");
        try {
            String jvm = ImageJvm.THIS.options() + ImageJvm.THIS.train(classes);
            for (String pods : System.getProperty("benchmark.pods", "110").split(",", -1)) {
                System.out.printf("%n%s pods:%n%n", pods);
                measure(pods, jvm);
            }
        } finally {
            Files.deleteIfExists(classes);
        }
    }

    private static void measure(String pods, String jvm) throws Exception {
        Path jar = Path.of(System.getProperty("kubepods.jar", "target/kubepods-exporter.jar"));
        List<String> command = new ArrayList<>(
                List.of(Repository.path("agent/lab/vm/run-counted").toString(), "-m", "2048", "env"));
        command.addAll(List.of("JAVA_HOME=" + System.getProperty("java.home"), "JAR=" + jar.toAbsolutePath()));
        command.addAll(List.of("JVM=" + jvm, "CADVISOR=" + cadvisor()));
        command.addAll(List.of(
                "bash", Repository.path("agent/lab/scenarios/kernel/cost.sh").toString(), pods));
        Process lab = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<String> log = new ArrayList<>();
        try (BufferedReader output = lab.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                log.add(line);
                if (line.startsWith("|")) {
                    System.out.println(line);
                }
            }
        } finally {
            lab.destroy();
        }
        assertEquals(0, lab.waitFor(), () -> String.join("\n", log));
    }

    /** The path of the program, or nothing. */
    private static String cadvisor() {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .map(directory -> Path.of(directory, "cadvisor"))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElse("");
    }
}
