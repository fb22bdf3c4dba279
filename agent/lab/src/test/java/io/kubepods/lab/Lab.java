package io.kubepods.lab;

import io.kubepods.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Starts the scripts of {@code agent/lab}. */
public final class Lab {
    public static final Path DIRECTORY = Repository.path("agent/lab");
    public static final String RUN = DIRECTORY.resolve("run").toString();

    private Lab() {}

    /** Creates a directory for results, without those of an earlier run. */
    public static void clear(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> old = Files.walk(directory)) {
                for (Path path : old.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
        Files.createDirectories(directory);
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
