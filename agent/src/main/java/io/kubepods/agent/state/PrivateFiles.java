package io.kubepods.agent.state;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the state's files the mode 0600, because they hold the private reports. */
final class PrivateFiles {
    private static final Logger log = LoggerFactory.getLogger(PrivateFiles.class);
    private static final Set<PosixFilePermission> MODE = PosixFilePermissions.fromString("rw-------");
    private static final List<String> SUFFIXES =
            List.of("", ".new", ".aside", ".changes", ".changes.aside", ".growth", ".growth.new");

    private PrivateFiles() {}

    /**
     * Opens a file for appending, and creates it if it is missing. Follows no link, because an agent with fewer
     * privileges may have owned the directory.
     */
    static OutputStream append(Path file) throws IOException {
        return Channels.newOutputStream(Files.newByteChannel(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND, LinkOption.NOFOLLOW_LINKS),
                PosixFilePermissions.asFileAttribute(MODE)));
    }

    /** Sets the mode 0600 on the state file and on our other files beside it. */
    static void restrictExisting(Path stateFile) {
        for (String suffix : SUFFIXES) {
            Path file = stateFile.resolveSibling(stateFile.getFileName() + suffix);
            try {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                        && !Files.getPosixFilePermissions(file).equals(MODE)) {
                    Files.setPosixFilePermissions(file, MODE);
                }
            } catch (IOException e) {
                log.warn(
                        "Cannot set the mode of {} to 0600 ({}). Other users of the node may be able to read it.",
                        file,
                        e.toString());
            }
        }
    }
}
