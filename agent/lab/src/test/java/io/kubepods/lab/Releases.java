package io.kubepods.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The commits of {@code agent/lab/releases.txt}, and what {@code build-releases} has made of them. {@code -Dkubepods.release=COMMIT} selects one. */
public final class Releases {
    private static final Path DIRECTORY = Path.of(System.getProperty("kubepods.releases", "target/releases"));

    private Releases() {}

    private static List<String> all() {
        try {
            return Files.readAllLines(Lab.DIRECTORY.resolve("releases.txt"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the selected commits from this one on. */
    public static List<String> since(String first) {
        String selected = System.getProperty("kubepods.release", "");
        List<String> commits = all().stream()
                .dropWhile(commit -> !commit.equals(first))
                .filter(commit -> commit.startsWith(selected))
                .toList();
        assertTrue(!commits.isEmpty(), "releases.txt has no commit " + selected + " from " + first + " on.");
        return commits;
    }

    public static boolean isAtLeast(String commit, String first) {
        return all().indexOf(commit) >= all().indexOf(first);
    }

    /** @param name COMMIT.jar, or COMMIT/FILE for a file of rules */
    public static Path file(String name) {
        Path file = DIRECTORY.resolve(name);
        assertTrue(Files.exists(file), "Run agent/lab/build-releases " + DIRECTORY);
        return file;
    }
}
