package io.kubepods;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeArchiveTest {
    @TempDir
    Path tree;

    @TempDir
    Path copy;

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "max", "1\n\n", "\0\377\r-- a\r\n"})
    void keepsEveryByte(String text) throws IOException {
        Files.writeString(tree.resolve("file"), text, ISO_8859_1);
        Files.createDirectories(tree.resolve("a:b/empty"));
        Files.createSymbolicLink(tree.resolve("link"), Path.of("a:b"));
        NodeArchive.pack(tree, copy.resolve("node.txt"));
        NodeArchive.unpack(copy.resolve("node.txt"), copy);
        assertEquals(text, Files.readString(copy.resolve("file"), ISO_8859_1));
        assertEquals(Path.of("a:b"), Files.readSymbolicLink(copy.resolve("link")));
        assertTrue(Files.isDirectory(copy.resolve("a:b/empty")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-- a\n", "1\n== /a", "1\n\\ No newline at end of file\n"})
    void refusesContentThatLooksLikeAMarker(String text) throws IOException {
        Files.writeString(tree.resolve("file"), text);
        assertThrows(IOException.class, () -> NodeArchive.pack(tree, copy.resolve("node.txt")));
    }
}
