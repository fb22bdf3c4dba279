package io.kubepods;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds the repository's files from any module. A test runs in the directory of its module. */
public final class Repository {
    private static final Path ROOT = Stream.iterate(Path.of("").toAbsolutePath(), Path::getParent)
            .filter(directory -> Files.exists(directory.resolve("mvnw")))
            .findFirst()
            .orElseThrow();

    private Repository() {}

    /** Returns the absolute path of a file that is named relative to the repository's root. */
    public static Path path(String file) {
        return ROOT.resolve(file);
    }
}
