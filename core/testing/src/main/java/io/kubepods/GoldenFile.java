package io.kubepods;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks that a generated file in git is current. {@code ./mvnw verify -Dgolden.update} rewrites all such files. */
public final class GoldenFile {
    public static final boolean UPDATE = Boolean.getBoolean("golden.update");

    private GoldenFile() {}

    public static void check(Path file, String generated) throws IOException {
        if (UPDATE) {
            Files.writeString(file, generated);
        }
        String[] expected = Files.readString(file).split("\n", -1);
        String[] actual = generated.split("\n", -1);
        String hint = " of " + file + " (-Dgolden.update rewrites it)";
        for (int i = 0; i < Math.min(expected.length, actual.length); i++) {
            assertEquals(expected[i], actual[i], "line " + (i + 1) + hint);
        }
        assertEquals(expected.length, actual.length, "lines" + hint);
    }
}
