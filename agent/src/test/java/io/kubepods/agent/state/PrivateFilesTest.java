package io.kubepods.agent.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateFilesTest {
    private static final String PRIVATE = "rw-------";
    private static final String PUBLIC = "rw-r--r--";

    @TempDir
    private Path directory;

    private Path publicFile(String name) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "old");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(PUBLIC));
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private void open() throws IOException {
        Path random = Files.createDirectories(directory.resolve("proc/sys/kernel/random"));
        Files.writeString(random.resolve("boot_id"), "boot");
        StateFile.open(directory.resolve("state.json"), directory.resolve("proc"));
    }

    @Test
    void newFilesArePrivate() throws IOException {
        Path state = directory.resolve("state.json");
        publicFile("state.json.new"); // left by a crash
        DurableFile.replace(state, "{}".getBytes(UTF_8));
        ChangeLog changes = new ChangeLog(state);
        changes.append(new StateText(), new StateText());

        assertEquals("{}", Files.readString(state));
        assertEquals(PRIVATE, mode(state));
        assertEquals(PRIVATE, mode(directory.resolve("state.json.changes")));
        assertEquals(PRIVATE, mode(changes.copyAside()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".new", ".aside", ".changes", ".changes.aside", ".growth", ".growth.new"})
    void anExistingFileBecomesPrivate(String suffix) throws IOException {
        Path file = publicFile("state.json" + suffix);
        open();
        assertEquals(PRIVATE, mode(file));
        assertEquals("old", Files.readString(file));
    }

    @Test
    void otherFilesKeepTheirMode() throws IOException {
        Path other = publicFile("other");
        Files.createSymbolicLink(directory.resolve("state.json.aside"), other);
        open();
        assertEquals(PUBLIC, mode(other));
    }
}
