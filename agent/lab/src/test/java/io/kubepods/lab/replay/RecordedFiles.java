package io.kubepods.lab.replay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kubepods.PlainNode;
import io.kubepods.SimulatedNode;
import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.KernelDirectories;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.KernelFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The files of a simulated node at one moment of a recording. They are in memory, because hundreds change each second. The node's real files have
 * only what the agent gets in another way than by a read: directories and written settings for inotify, sizes, inodes and the kernel log.
 */
final class RecordedFiles implements KernelFiles, KernelDirectories {
    private static final String OOMD_MARK = "user.oomd_ooms";
    private static final Set<String> READ_BY_JAVA = Set.of("cmdline", "osrelease", "boot_id");
    private static final Pattern NOTIFIES =
            Pattern.compile(".*\\.(max|burst|weight|high|low|min|group)|pids\\.events.*");

    private final SimulatedNode node;
    private final Map<String, String> contents = new HashMap<>();
    /** The inodes of the subdirectories of each directory, by name. */
    private final Map<String, Map<String, Long>> directories = new HashMap<>();

    /** The paths of the files in each directory. */
    private final Map<String, List<String>> filesIn = new HashMap<>();

    private final Map<String, Boolean> notifies = new HashMap<>();

    RecordedFiles(SimulatedNode node) throws IOException {
        this.node = node;
        Files.createFile(node.kmsg);
    }

    String absolute(String path) {
        return node.root + "/" + path;
    }

    void addDirectory(String path, long inode) throws IOException {
        Files.createDirectories(Path.of(path));
        directories.put(path, new LinkedHashMap<>());
        filesIn.put(path, new ArrayList<>());
        directories.computeIfAbsent(parent(path), _ -> new LinkedHashMap<>()).put(name(path), inode);
    }

    void removeDirectory(String path) {
        PlainNode.deleteTree(Path.of(path));
        directories.getOrDefault(parent(path), new HashMap<>()).remove(name(path));
        forget(path);
    }

    /** An attribute outlives its cgroup for a program that has the directory open. */
    private void forget(String directory) {
        Objects.requireNonNull(directories.remove(directory)).keySet().forEach(name -> forget(directory + "/" + name));
        Objects.requireNonNull(filesIn.remove(directory)).stream()
                .filter(path -> !path.endsWith(OOMD_MARK))
                .forEach(contents::remove);
    }

    /** A name such as task/7/stat has several parts. */
    void addFile(String path) {
        String directory = parent(path);
        while (!filesIn.containsKey(directory)) {
            directory = parent(directory);
        }
        filesIn.get(directory).add(path);
    }

    String content(String path) {
        return Objects.requireNonNull(contents.get(path), path);
    }

    void write(String path, String content) throws IOException {
        boolean isNew = contents.put(path, content) == null;
        String name = name(path);
        if (name.equals("fd")) {
            Files.write(Path.of(path), new byte[Integer.parseInt(content)]);
        } else if (name.equals("net")) {
            Files.deleteIfExists(Path.of(path));
            Files.createSymbolicLink(Path.of(path), Path.of("..", content));
        } else if (READ_BY_JAVA.contains(name) || (isNew ? name.equals("dev") : isNotified(name))) {
            Files.createDirectories(Path.of(parent(path)));
            Files.writeString(Path.of(path), content, ISO_8859_1);
        }
    }

    private boolean isNotified(String name) {
        return notifies.computeIfAbsent(name, NOTIFIES.asMatchPredicate()::test);
    }

    void log(String record) throws IOException {
        Files.writeString(node.kmsg, record, ISO_8859_1, StandardOpenOption.APPEND);
    }

    @Override
    public int read(KernelFile file, long offset, byte[] into) {
        String path = file.toString();
        String content = contents.get(file.name().startsWith("net/") ? inNetwork(path) : path);
        if (content == null) {
            // Only the descriptor of cpu.stat is always open when its cgroup is removed.
            return file.name().equals("cpu.stat") ? -Errno.ENODEV : -Errno.ENOENT;
        }
        byte[] bytes = content.getBytes(ISO_8859_1);
        int from = (int) Math.min(offset, bytes.length);
        int length = Math.min(into.length, bytes.length - from);
        System.arraycopy(bytes, from, into, 0, length);
        return length;
    }

    private String inNetwork(String path) {
        return node.procfs + "/" + contents.get(parent(path)) + "/" + name(path);
    }

    @Override
    public boolean hasAttribute(KernelDirectory directory, KernelFile.Name attribute) {
        return contents.containsKey(directory + "/" + attribute.text);
    }

    @Override
    public long tmpfsUsage(KernelDirectory root, String path, int major, int minor) {
        String used = contents.get(root + "/" + path);
        return used == null ? -Errno.ENOENT : Long.parseLong(used);
    }

    @Override
    public int list(KernelDirectory directory, Subdirectory each) {
        Map<String, Long> below = directories.get(directory.toString());
        if (below == null) {
            return -Errno.ENOENT;
        }
        below.forEach((name, inode) -> each.found(inode, name.getBytes(ISO_8859_1), 0, name.length()));
        return 0;
    }

    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
