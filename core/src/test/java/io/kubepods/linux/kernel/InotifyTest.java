package io.kubepods.linux.kernel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InotifyTest {
    @TempDir
    Path directory;

    private final Inotify inotify = Objects.requireNonNull(Inotify.open().watches());
    private final List<String> changes = new ArrayList<>();

    @AfterEach
    void close() {
        inotify.close();
    }

    private boolean read() {
        changes.clear();
        return inotify.read((number, isDirectory, names, from, to) ->
                changes.add(number + (isDirectory ? "/" : " ") + new String(names, from, to - from, UTF_8)));
    }

    @Test
    void tellsWhatIsMadeRemovedRenamedAndWritten() throws IOException {
        Path file = Files.writeString(directory.resolve("memory.max"), "max\n");
        int number = inotify.watch(new KernelDirectory(directory));
        assertTrue(number > 0);
        assertTrue(read());
        assertEquals(List.of(), changes);

        Files.createDirectory(directory.resolve("a"));
        Files.write(file, new byte[] {'1'});
        Files.move(directory.resolve("a"), directory.resolve("b"));
        Files.delete(directory.resolve("b"));
        assertTrue(read());
        // Truncating and writing are two events, which the kernel may merge.
        assertEquals(
                List.of(number + "/a", number + " memory.max", number + "/b"),
                changes.stream().distinct().toList());
        assertEquals(2, changes.stream().filter((number + "/a")::equals).count(), "made, and renamed");
        assertEquals(2, changes.stream().filter((number + "/b")::equals).count(), "renamed, and removed");
    }

    @Test
    void saysWhyADirectoryIsNotWatched() throws IOException {
        assertEquals(-Errno.ENOENT, inotify.watch(new KernelDirectory(directory.resolve("none"))));
        Path file = Files.writeString(directory.resolve("file"), "");
        assertEquals(-Errno.ENOTDIR, inotify.watch(new KernelDirectory(file)));
    }

    @Test
    void whatIsForgottenIsNotTold() throws IOException {
        inotify.forget(inotify.watch(new KernelDirectory(directory)));
        Files.createDirectory(directory.resolve("a"));
        assertTrue(read());
        assertEquals(List.of(), changes);
    }

    /** More than fs.inotify.max_queued_events, which is 16,384 by default. */
    @Test
    void saysThatSomeWereLost() throws IOException {
        // In one read, because the kernel returns a number only to the first read.
        int queued = Integer.parseInt(Files.readAllLines(Path.of("/proc/sys/fs/inotify/max_queued_events"))
                .getFirst());
        inotify.watch(new KernelDirectory(directory));
        Path made = directory.resolve("a");
        for (int i = 0; i < queued; i++) {
            Files.createDirectory(made);
            Files.delete(made);
        }
        assertFalse(read());
        assertTrue(read());
        Files.createDirectory(made);
        assertTrue(read());
        assertEquals(1, changes.size());
    }
}
