package io.kubepods;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.linux.kernel.PosixFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The open file descriptors of this process, from /proc/self/fd. */
public final class OpenDescriptors {
    private OpenDescriptors() {}

    /** Checks both the agent's own count and the kernel's. */
    public static void assertNone(PosixFiles posix, Path directory) {
        assertEquals(0, posix.keptFiles() + posix.keptDirectories());
        assertEquals(0, under(directory));
    }

    /** Counts those for {@code directory} and everything below it, including deleted files. */
    public static long under(Path directory) {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            Path real = directory.toRealPath();
            return descriptors.filter(link -> leadsTo(link, real)).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean leadsTo(Path link, Path directory) {
        try {
            return Files.readSymbolicLink(link).startsWith(directory);
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
