package io.kubepods.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Starts the scripts of {@code agent/lab}. */
public final class Lab {
    public static final Path DIRECTORY = Repository.path("agent/lab");
    public static final String RUN = DIRECTORY.resolve("run").toString();

    private Lab() {}

    /** Creates a directory for results, without those of an earlier run. */
    public static void clear(Path directory) throws IOException {
        if (Files.exists(directory)) {
            PlainNode.deleteTree(directory);
        }
        Files.createDirectories(directory);
    }

    /** Runs a short command, and fails with its output unless it succeeds. */
    public static void check(ProcessBuilder command) throws IOException, InterruptedException {
        Process process = command.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    /** @param logs are shown if the command fails. The first gets its output */
    public static void run(ProcessBuilder command, Path... logs) throws IOException, InterruptedException {
        Process process = command.redirectErrorStream(true)
                .redirectOutput(logs[0].toFile())
                .start();
        try {
            if (process.waitFor() != 0) {
                StringBuilder message =
                        new StringBuilder(command.command() + " ended with status " + process.exitValue());
                for (Path log : logs) {
                    message.append(Files.exists(log) ? "\n" + log + ":\n" + Files.readString(log) : "");
                }
                throw new AssertionError(message);
            }
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }
}
