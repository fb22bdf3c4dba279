package io.kubepods;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Creates the tests' temporary directories on a tmpfs with enough space, or else in the system's directory for temporary files. A simulated
 * node has thousands of small files, which are slower on a disk. Set in junit-platform.properties.
 */
public final class InMemory implements TempDirFactory {
    private static final Path TMPFS = Path.of("/dev/shm");
    private static final long MIN_FREE_BYTES = 1 << 30;

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension) throws IOException {
        return directory();
    }

    public static Path directory() throws IOException {
        return hasTmpfsSpace() ? Files.createTempDirectory(TMPFS, "junit") : Files.createTempDirectory("junit");
    }

    private static boolean hasTmpfsSpace() throws IOException {
        return Files.isWritable(TMPFS) && Files.getFileStore(TMPFS).getUsableSpace() >= MIN_FREE_BYTES;
    }
}
