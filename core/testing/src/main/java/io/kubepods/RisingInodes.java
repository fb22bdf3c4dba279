package io.kubepods;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Gives each new directory a higher inode than the one before, as cgroup2 does. File systems on disks reuse the inodes of deleted files. */
final class RisingInodes {
    private final Path spares;
    private long highestInode;

    /** Uses a directory below the root for spares, which are directories that keep the lower inodes in use. */
    RisingInodes(Path root) {
        spares = root.resolve("spare-inodes");
    }

    static long inode(Path path) throws IOException {
        return (Long) Files.getAttribute(path, "unix:ino");
    }

    /** Creates the directory and its parents, unless it exists. */
    Path create(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            for (int attempt = 0; inode(Files.createDirectories(directory)) <= highestInode; attempt++) {
                setAside(directory, attempt);
            }
            highestInode = inode(directory);
        }
        return directory;
    }

    /**
     * Moves a directory whose inode is too low to the spares, and creates files in it that use up more low inodes.
     * Without these files, thousands of attempts would overflow the agent's inotify queue.
     */
    private void setAside(Path directory, int fileCount) throws IOException {
        Path spare = Files.move(directory, Files.createDirectories(spares).resolve(Long.toString(inode(directory))));
        for (int i = 0; i < fileCount; i++) {
            Files.createFile(spare.resolve(Integer.toString(i)));
        }
    }

    void deleteSpares() throws IOException {
        if (Files.exists(spares)) {
            try (Stream<Path> all = Files.walk(spares)) {
                for (Path spare : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(spare);
                }
            }
        }
    }
}
