package io.kubepods.linux.cgroup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CgroupRootTest {
    @TempDir
    Path root;

    private String problem() {
        return CgroupRoot.problem(root).orElse("none");
    }

    @Test
    void theRootOfTheHierarchy() throws IOException {
        Files.writeString(root.resolve("cgroup.controllers"), "cpu memory\n");
        assertEquals(Optional.empty(), CgroupRoot.problem(root));
        assertFalse(CgroupRoot.isNamespaced(root));
    }

    @Test
    void theRootOfANamespace() throws IOException {
        Files.writeString(root.resolve("cgroup.controllers"), "cpu memory\n");
        Files.createFile(root.resolve("cgroup.events"));
        assertEquals(Optional.empty(), CgroupRoot.problem(root));
        assertTrue(CgroupRoot.isNamespaced(root));
    }

    @Test
    void nothingThere() {
        root = root.resolve("absent");
        assertTrue(problem().startsWith("There is no directory " + root), problem());
    }

    @Test
    void aFile() throws IOException {
        root = Files.createFile(root.resolve("file"));
        assertTrue(problem().startsWith("There is no directory"), problem());
    }

    @Test
    void permissionDenied() throws IOException {
        Files.setPosixFilePermissions(root, Set.of());
        try {
            assumeFalse(Files.isReadable(root), "root may read everything");
            assertTrue(problem().startsWith("Permission denied: " + root), problem());
        } finally {
            Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
        }
    }

    @Test
    void cgroupV1() throws IOException {
        Files.createDirectory(root.resolve("memory"));
        assertTrue(problem().contains("uses cgroup v1. The agent needs cgroup v2"), problem());
    }

    @Test
    void theV2PartOfAHybrid() throws IOException {
        Files.writeString(root.resolve("cgroup.controllers"), "hugetlb\n");
        assertTrue(problem().contains("has no cpu and memory controllers"), problem());
    }

    @Test
    void hybrid() throws IOException {
        Files.createDirectory(root.resolve("memory"));
        Files.createDirectory(root.resolve("unified"));
        Files.createFile(root.resolve("unified/cgroup.controllers"));
        assertTrue(problem().contains("uses cgroup v1 and v2 together"), problem());
    }

    @Test
    void anyOtherDirectory() {
        assertTrue(problem().contains(" has no cgroup v2"), problem());
    }

    @ParameterizedTest
    @CsvSource({"/proc, proc", "/proc/self, proc", "/dev/shm, tmpfs", "/sys, sysfs"})
    void saysOfWhatTypeTheFileSystemIs(Path directory, String type) {
        assumeTrue(Files.isDirectory(directory), "not here");
        assertEquals(
                directory + " has no cgroup v2, but a file system of type " + type
                        + ". Set --path.cgroupfs to the mount of cgroup v2.",
                CgroupRoot.problem(directory).orElse("none"));
    }

    @Test
    void aPathOfAnyName() throws IOException {
        String usual = problem().replace(root.toString(), "");
        root = Files.createDirectory(root.resolve("ünï code"));
        assertEquals(usual, problem().replace(root.toString(), ""));
    }
}
