package io.kubepods;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a simulated node from plain files, laid out like a fixture node: cgroups, processes, memory events and the pods file. Cgroups are
 * named by their path below {@link #cgroupfs}.
 */
public class PlainNode {
    public static final String KUBEPODS = "kubepods.slice";
    public static final String BURSTABLE = KUBEPODS + "/kubepods-burstable.slice";
    private static final String CPU_STAT_OF_A_MICROSECOND = "usage_usec 1\nuser_usec 1\nsystem_usec 0\n";
    private static final String CPU_STAT_OF_A_SECOND = "usage_usec 1000000\nuser_usec 600000\nsystem_usec 400000\n";

    /** The counters of memory.events. */
    public enum Event {
        MAX,
        OOM,
        OOM_KILL,
        OOM_GROUP_KILL
    }

    private static final class EventCounts {
        final long[] withDescendants = new long[Event.values().length];
        long localOoms;
    }

    public final Path cgroupfs;
    public final Path procfs;
    public final Path kmsg;
    public final Path root;
    private final RisingInodes inodes;
    private final Map<String, EventCounts> events = new HashMap<>();

    /** Creates a node without cgroups and processes. */
    public PlainNode(Path root) {
        this.root = root;
        cgroupfs = root.resolve("sys/fs/cgroup");
        procfs = root.resolve("proc");
        kmsg = root.resolve("kmsg");
        inodes = new RisingInodes(root);
        createDirectories(cgroupfs);
        createDirectories(procfs);
    }

    /** Creates a node with controllers, a first process and the kubelet's slices, but without pods. */
    public static PlainNode withKubepods(Path root) {
        PlainNode node = new PlainNode(root);
        node.addKubepods();
        return node;
    }

    final void addKubepods() {
        createDirectories(procfs.resolve("1"));
        write("", "cgroup.controllers", "cpuset cpu io memory hugetlb pids rdma misc\n");
        cgroup(BURSTABLE, CPU_STAT_OF_A_SECOND);
    }

    /** Writes the id of the current boot, which a state file needs. */
    public void bootId(String id) {
        Path random = procfs.resolve("sys/kernel/random");
        createDirectories(random);
        write(random.resolve("boot_id"), id + "\n");
    }

    /** Flags for an agent that serves this node. */
    public String[] flags() {
        return new String[] {
            "--path.cgroupfs=" + cgroupfs,
            "--path.procfs=" + procfs,
            "--path.kmsg=" + kmsg,
            "--pods.file=" + root.resolve("pods.json")
        };
    }

    /** Replaces the pods file in one step. Each pod is a JSON object. */
    public void writePods(Stream<String> pods, Instant modified) throws IOException {
        String list = pods.collect(
                Collectors.joining(",", "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [", "]}"));
        Path written = Files.writeString(root.resolve("pods.new"), list);
        Files.setLastModifiedTime(written, FileTime.from(modified));
        Files.move(written, root.resolve("pods.json"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the container id that belongs to this number. */
    public static String id(int number) {
        return hex(number) + "c".repeat(52);
    }

    /** Returns the pod uid that belongs to this number, with dashes. */
    public static String uid(int number) {
        return "0a1b2c3d-4e5f-4071-8293-" + hex(number);
    }

    private static String hex(int number) {
        return "0000" + HexFormat.of().toHexDigits(number);
    }

    /** The path of a Burstable pod with the systemd driver. */
    public static String podPath(int number) {
        return podPath(uid(number));
    }

    public static String podPath(String uid) {
        return BURSTABLE + "/kubepods-burstable-pod" + uid.replace('-', '_') + ".slice";
    }

    /** The path of a container of this pod with containerd. */
    public static String containerPath(int pod, int container) {
        return containerPath(uid(pod), id(container));
    }

    public static String containerPath(String uid, String id) {
        return podPath(uid) + "/cri-containerd-" + id + ".scope";
    }

    /** Creates a container, and its pod if necessary. Each has used one second of CPU time. */
    public void add(String uid, String id) {
        cgroup(containerPath(uid, id), CPU_STAT_OF_A_SECOND);
    }

    /** Creates a cgroup and its parents, with the two files that every cgroup has. */
    public Path cgroup(String path) {
        return cgroup(path, CPU_STAT_OF_A_MICROSECOND);
    }

    private Path cgroup(String path, String cpuStat) {
        Path current = cgroupfs;
        for (String name : List.of(path.split("/", -1))) {
            current = current.resolve(name);
            if (!Files.isDirectory(current)) {
                makeCgroup(current);
                write(current.resolve("cgroup.procs"), "");
                write(current.resolve("cpu.stat"), cpuStat);
            }
        }
        return current;
    }

    private void makeCgroup(Path directory) {
        try {
            inodes.create(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the cgroup's id. */
    public long inode(String cgroup) {
        try {
            return RisingInodes.inode(cgroupfs.resolve(cgroup));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes an interface file in place, so that an open descriptor sees the new content. */
    public void write(String cgroup, String file, String text) {
        write(cgroupfs.resolve(cgroup).resolve(file), text);
    }

    /** The text of cpu.stat with a quota. Three fifths of the usage are user time. */
    public static String cpuStat(long usageMicros, long periods, long throttled, long throttledMicros) {
        // Long tests call this for each pod and second, and String.format would take longer than the agent's tick.
        return "usage_usec " + usageMicros
                + "\nuser_usec " + usageMicros * 3 / 5
                + "\nsystem_usec " + usageMicros * 2 / 5
                + "\nnice_usec 0\nnr_periods " + periods
                + "\nnr_throttled " + throttled
                + "\nthrottled_usec " + throttledMicros
                + "\nnr_bursts 0\nburst_usec 0\n";
    }

    /** Counts memory events like the kernel (memcg_memory_event): in the cgroup first, and then in those above. */
    public void count(String cgroup, Event event, int times) {
        if (event == Event.OOM) {
            counts(cgroup).localOoms += times;
        }
        for (String current : upwards(cgroup)) {
            counts(current).withDescendants[event.ordinal()] += times;
            writeEvents(current);
        }
    }

    /** Writes memory.events and memory.events.local with what was counted so far. */
    public void writeEvents(String cgroup) {
        write(cgroup, "memory.events", eventsText(counts(cgroup).withDescendants));
        write(cgroup, "memory.events.local", eventsText(0, counts(cgroup).localOoms, 0, 0));
    }

    /** Sets memory.events of a container and of the cgroups above to this many OOMs with one kill each, whatever was counted before. */
    public void oomKills(String uid, String id, int total) {
        for (String current : upwards(containerPath(uid, id))) {
            write(current, "memory.events", eventsText(total, total, total, 0));
        }
    }

    private EventCounts counts(String cgroup) {
        return events.computeIfAbsent(cgroup, _ -> new EventCounts());
    }

    private static String eventsText(long... counts) {
        StringBuilder text = new StringBuilder("low 0\nhigh 0\n");
        for (Event event : Event.values()) {
            text.append(event.name().toLowerCase(Locale.ROOT) + " " + counts[event.ordinal()] + "\n");
        }
        return text.toString();
    }

    /** Returns a cgroup and those above it, without the root. */
    public static List<String> upwards(String cgroup) {
        return Stream.iterate(cgroup, at -> !at.isEmpty(), at -> at.substring(0, Math.max(0, at.lastIndexOf('/'))))
                .toList();
    }

    /** Copies the files of a cgroup or process from another node, without its subdirectories. */
    public static void copyFiles(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    /** Adds a process to a cgroup. */
    public void process(String cgroup, int pid, ProcessFiles files) {
        write(cgroup, "cgroup.procs", read(cgroupfs.resolve(cgroup).resolve("cgroup.procs")) + pid + "\n");
        files.write(procfs.resolve(Integer.toString(pid)), pid);
    }

    /** Adds the first process of a container, with its files in /proc. */
    public void init(String cgroup, int pid, String command) {
        process(cgroup, pid, new ProcessFiles(command, 1, pid + "\t1"));
    }

    /** Writes a file of a process's network. */
    public void network(int pid, String file, String text) {
        Path network = procfs.resolve(pid + "/net");
        createDirectories(network);
        write(network.resolve(file), text);
    }

    /** Puts a process into the network of another one. */
    public void sharesNetwork(int pid, int other) {
        try {
            Files.createSymbolicLink(procfs.resolve(pid + "/net"), Path.of("../" + other + "/net"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What /proc shows of a process. {@code nsPids} are its pids in each namespace, separated by tabs. */
    public record ProcessFiles(String command, int parent, String nsPids) {
        void write(Path directory, int pid) {
            createDirectories(directory);
            PlainNode.write(
                    directory.resolve("status"),
                    "Name:\t" + command + "\nUmask:\t0022\nPid:\t" + pid + "\nPPid:\t" + parent + "\nNSpid:\t" + nsPids
                            + "\nThreads:\t1\n");

            PlainNode.write(directory.resolve("oom_score_adj"), "-997\n");
            PlainNode.write(directory.resolve("oom_score"), "3\n");
        }
    }

    /** Deletes the file, as on a kernel without it. */
    public void delete(String cgroup, String file) {
        deleteTree(cgroupfs.resolve(cgroup).resolve(file));
    }

    /** Removes a cgroup and its descendants. */
    public void remove(String path) {
        deleteTree(cgroupfs.resolve(path));
        events.keySet().removeIf(cgroup -> cgroup.equals(path) || cgroup.startsWith(path + "/"));
    }

    /** Terminates a process, by deleting its directory in /proc. It stays listed in cgroup.procs. */
    public void end(int pid) {
        deleteTree(procfs.resolve(Integer.toString(pid)));
    }

    public static void deleteTree(Path top) {
        try (Stream<Path> all = Files.walk(top)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void createDirectories(Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Overwrites a file in place. It truncates last, so that a running agent never reads an empty file. */
    private static void write(Path file, String text) {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.write(text.getBytes(UTF_8));
            open.setLength(open.getFilePointer());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
