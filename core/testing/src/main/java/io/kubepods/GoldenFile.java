package io.kubepods;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A generated file in the repository. {@code ./mvnw verify -Dgolden.update} rewrites all of them. */
public final class GoldenFile {
    public static final boolean UPDATE = Boolean.getBoolean("golden.update");

    private GoldenFile() {}

    public static void check(Path file, String generated) throws IOException {
        if (UPDATE) {
            Files.writeString(file, generated);
        }
        assertEquals(Files.readString(file), generated, file + " differs; -Dgolden.update rewrites it");
    }
}
