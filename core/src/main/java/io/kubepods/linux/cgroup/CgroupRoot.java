package io.kubepods.linux.cgroup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the root of the node's cgroup v2 hierarchy: the kernel's mount, or a copy of it in plain files. */
public final class CgroupRoot {
    private static final List<String> V1_CONTROLLERS = List.of("memory", "cpu", "cpu,cpuacct", "pids");

    private static final String ONLY_V2 =
            "The agent needs cgroup v2 alone: boot Linux 5.8 or later with the kernel parameter"
                    + " systemd.unified_cgroup_hierarchy=1.";

    private CgroupRoot() {}

    /** Returns why the directory cannot be used as the root, and what to do; empty if it can be used. */
    public static Optional<String> problem(Path root) {
        Path controllers = root.resolve("cgroup.controllers");
        if (isDenied(controllers)) {
            return Optional.of("Permission denied: " + root + ". The agent's user must be able to read it.");
        }
        if (!Files.isDirectory(root)) {
            return Optional.of("There is no directory " + root + ". Set --path.cgroupfs to the mount of cgroup v2.");
        }
        if (Files.exists(controllers)) {
            return hasController(controllers, "cpu") || hasController(controllers, "memory")
                    ? Optional.empty()
                    : Optional.of("cgroup v2 at " + root + " has no cpu and memory controllers. " + ONLY_V2);
        }
        if (Files.exists(root.resolve("unified/cgroup.controllers"))) {
            return Optional.of("This machine uses cgroup v1 and v2 together (hybrid). " + ONLY_V2);
        }
        if (V1_CONTROLLERS.stream().anyMatch(name -> Files.isDirectory(root.resolve(name)))) {
            return Optional.of("This machine uses cgroup v1. " + ONLY_V2);
        }
        return Optional.of(root + " has no cgroup v2, but a file system of type " + fileSystemType(root)
                + ". Set --path.cgroupfs to the mount of cgroup v2.");
    }

    /** Returns a warning if one of the cpu and memory controllers is off. Without both, there is a {@link #problem}. */
    public static Optional<String> missingController(Path root) {
        Path controllers = root.resolve("cgroup.controllers");
        if (hasController(controllers, "cpu") && hasController(controllers, "memory")) {
            return Optional.empty();
        }
        String name = hasController(controllers, "cpu") ? "memory" : "cpu";
        String lost = name.equals("cpu") ? "CPU limits and throttling" : "memory usage and OOM kills";
        String piHint = name.equals("cpu") ? "" : " A Raspberry Pi needs cgroup_enable=memory.";
        String fix = isNamespaced(root)
                ? "Enable it in cgroup.subtree_control of the cgroup above this cgroup namespace."
                : "Remove cgroup_disable=" + name + " from the kernel parameters, and reboot." + piHint;
        return Optional.of(
                "The " + name + " controller is off in " + root + ", so " + lost + " are not measured. " + fix);
    }

    private static String fileSystemType(Path path) {
        try {
            return Files.getFileStore(path).type();
        } catch (IOException _) {
            return "unknown";
        }
    }

    private static boolean isDenied(Path file) {
        try {
            Files.readAttributes(file, BasicFileAttributes.class);
            return false;
        } catch (IOException e) {
            return e instanceof AccessDeniedException;
        }
    }

    private static boolean hasController(Path controllers, String name) {
        try {
            return Arrays.asList(Files.readString(controllers).strip().split(" ", -1))
                    .contains(name);
        } catch (IOException _) {
            return true; // unknown; later reads will report the error
        }
    }

    /**
     * True if this process is in a cgroup namespace and sees only a part of the hierarchy. Its root has the file cgroup.events, which the
     * real root does not have (Documentation/admin-guide/cgroup-v2.rst, "Namespace").
     */
    public static boolean isNamespaced(Path root) {
        return Files.exists(root.resolve("cgroup.events"));
    }

    /**
     * Mount options of cgroup v2 (Documentation/admin-guide/cgroup-v2.rst, "Mounting").
     *
     * @param localEvents memory.events does not include descendants (memory_localevents)
     * @param recursiveProtection a cgroup passes on to its children what they do not claim of its memory protection (memory_recursiveprot,
     *     which systemd sets; effective_protection of mm/page_counter.c, Linux 6.12)
     */
    public record MountOptions(boolean localEvents, boolean recursiveProtection) {
        /** Reads the options from /proc/self/mounts. All are false if that file cannot be read. */
        public static MountOptions read(Path procfs) {
            try (Stream<String> mounts = Files.lines(procfs.resolve("self/mounts"), StandardCharsets.ISO_8859_1)) {
                String cgroupMounts =
                        mounts.filter(mount -> mount.contains(" cgroup2 ")).collect(Collectors.joining("\n"));
                return new MountOptions(
                        cgroupMounts.contains("memory_localevents"), cgroupMounts.contains("memory_recursiveprot"));
            } catch (IOException | UncheckedIOException _) {
                return new MountOptions(false, false);
            }
        }
    }
}
