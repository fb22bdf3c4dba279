package io.kubepods.agent.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Repository;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Starts the agent of a built checkout as its image does: with its JVM options, its environment and a class cache.
 *
 * @param checkout the directory with the Dockerfile
 */
record ImageJvm(Path checkout, Path jar) {
    static final String JAVA = System.getProperty("java.home") + "/bin/java";

    static final ImageJvm THIS = new ImageJvm(Repository.path(""), Path.of(System.getProperty("kubepods.jar")));

    static ImageJvm of(Path checkout) {
        return new ImageJvm(checkout, checkout.resolve("agent/target/kubepods-exporter.jar"));
    }

    /** The image's JVM options that work on any machine. */
    String options() throws IOException {
        return Files.readAllLines(checkout.resolve("deploy/java.options")).stream()
                .filter(line -> line.matches("-(X|-|Dio\\.netty).*"))
                .filter(line -> !line.contains("AOTCache"))
                .collect(Collectors.joining(" "));
    }

    /** Writes a class cache, and returns its option. */
    String train(Path cache) throws IOException, InterruptedException {
        Path script = checkout.resolve(
                Files.exists(checkout.resolve("deploy/train")) ? "deploy/train" : "deploy/image/train");
        ProcessBuilder train =
                new ProcessBuilder(words(script + " " + cache + " " + JAVA + " " + options() + " -jar " + jar));
        train.environment().put("JAVA_HOME", System.getProperty("java.home"));
        assertEquals(0, train.redirectError(Redirect.INHERIT).start().waitFor());
        return " -XX:AOTCache=" + cache;
    }

    /** The command without the agent's flags. */
    String command(String moreOptions) throws IOException {
        String environment = Files.readAllLines(checkout.resolve("Dockerfile")).stream()
                .filter(line -> line.startsWith("ENV ") && !line.startsWith("ENV PATH="))
                .map(line -> line.substring("ENV ".length()))
                .collect(Collectors.joining(" "));
        return "env " + environment + " " + JAVA + " " + options() + " " + moreOptions + " -jar " + jar;
    }

    static List<String> words(String command) {
        return List.of(command.strip().split(" +", -1));
    }
}
