package io.kubepods.agent.state;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Replaces a file so that a loss of power leaves its old or its new content. */
final class DurableFile {
    private DurableFile() {}

    static void replace(Path file, byte[] content) throws IOException {
        Path temporaryFile = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(temporaryFile);
        try (OutputStream out = PrivateFiles.append(temporaryFile)) {
            out.write(content);
        }
        // Without a sync, XFS and others can save the new name before the data. The file is then empty or all zeros.
        try (FileChannel channel = FileChannel.open(temporaryFile, StandardOpenOption.WRITE)) {
            channel.force(false);
        }
        Files.move(temporaryFile, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
