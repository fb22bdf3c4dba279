package io.kubepods.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts without Java. A stand-in for kubectl prints what it is asked. */
class CompletionScriptTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ex                                      | explain :4
            top --so                                | --sort-by :4
            top -o=j                                | json :4
            top --kubeconfig a                      | :0
            top --limit 1                           | :4
            -n top explain --wait --context=b ca    | __complete logs -n top --context=b ca
            top --context b --node o                | __complete get --context b NODE o
            """)
    void aWordIsCompleted(String words, String expected, @TempDir Path directory) throws Exception {
        assertTrue(Files.writeString(directory.resolve("kubectl"), "#!/bin/sh\necho \"$@\"\n")
                .toFile()
                .setExecutable(true));
        assertEquals(
                expected,
                run("kubectl_complete-kubepods " + words, directory).strip().replace('\n', ' '));
    }

    @Test
    void helpIsPrinted(@TempDir Path directory) throws Exception {
        assertTrue(run("kubectl-kubepods explain -h", directory).contains("--wait"));
    }

    private static String run(String command, Path directory) throws IOException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true);
        shell.environment()
                .put(
                        "PATH",
                        directory + ":" + Repository.path("deploy").toAbsolutePath() + ":" + System.getenv("PATH"));
        shell.environment().put("JAVA_HOME", directory.toString());
        return new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
