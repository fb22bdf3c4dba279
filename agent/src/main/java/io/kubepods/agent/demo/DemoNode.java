package io.kubepods.agent.demo;

import io.kubepods.agent.view.Example;
import io.kubepods.model.kubelet.Cpu;
import io.kubepods.model.kubelet.Cpu.WeightFormula;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.QosClass;
import io.kubepods.model.kubelet.Quantities;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A simulated Kubernetes node with the layout of kind, as plain files: cgroups, {@code /proc} and pods. Only {@link #step} changes it.
 * Files are overwritten in place, so that open descriptors see the new content. Only the pods file is replaced.
 *
 * <p>One difference from a real cgroup file system: an open descriptor of a removed cgroup returns the last content, not ENODEV.
 *
 * <p>Only {@link #close} may be called by another thread. Do not read the files while {@link #step} runs.
 */
public final class DemoNode implements AutoCloseable {
    /** The node's name in the API. */
    public static final String NAME = DemoHost.NAME;

    /** The containers that the demo presents as examples. */
    public static final List<Example> TOUR = List.of(
            new Example("suggest", "A low throttle ratio, but a long delay"),
            new Example("auth", "A high ratio, but short pauses, so no alert"),
            new Example("quotes", "An overloaded server that is never throttled"),
            new Example("frontend", "A server that its neighbour ml/indexer delays"),
            new Example("exports", "Spikes of memory between two scrapes"),
            new Example("basket", "An OOM kill at a named limit"));

    private static final Logger LOG = LoggerFactory.getLogger(DemoNode.class);

    private final Path directory;
    private final DemoHost host;
    private final Instant createdAt;
    private final DemoCgroup root = new DemoCgroup(null, "");
    private final DemoCgroup burstable;
    private final List<DemoCgroup> systemdUnits = new ArrayList<>();
    private final List<DemoPod> pods = new ArrayList<>();
    private final DemoNetwork network = new DemoNetwork(40);
    /** The content of each file as it was last written, by directory and name. */
    private Map<Path, Map<String, String>> written = Map.of();
    /** The time that is not simulated yet, because it is shorter than a period. */
    private long pendingUsec;

    private boolean isClosed;

    private DemoNode(Path directory, Instant startedAt) {
        this.directory = directory;
        host = new DemoHost(startedAt);
        createdAt = host.now();
        DemoCgroup kubepods = createKubepods();
        burstable = new DemoCgroup(kubepods, "kubelet-kubepods-burstable.slice");
        createPods(kubepods);
    }

    /** Writes the node's files below the directory, which must be empty or missing. */
    public static DemoNode create(Path directory, Instant startedAt) throws IOException {
        Files.createDirectories(directory);
        try (Stream<Path> entries = Files.list(directory)) {
            if (entries.findAny().isPresent()) {
                throw new DirectoryNotEmptyException(directory.toString());
            }
        }
        DemoNode node = new DemoNode(directory, startedAt);
        try {
            node.writeFiles();
            node.writePods();
            return node;
        } catch (IOException e) {
            node.close();
            throw e;
        }
    }

    public Path cgroupfs() {
        return directory.resolve("sys/fs/cgroup");
    }

    public Path procfs() {
        return directory.resolve("proc");
    }

    /** The kernel log, in the format of /dev/kmsg. */
    public Path kmsg() {
        return directory.resolve("kmsg");
    }

    /** A List of the node and its pods, as JSON. */
    public Path podsFile() {
        return directory.resolve("pods.json");
    }

    /** Simulates this much time, in periods of the CPU quota. Does nothing after {@link #close}. */
    public synchronized void step(Duration elapsed) throws IOException {
        if (isClosed) {
            return;
        }
        boolean hasNewStatus = false;
        pendingUsec += elapsed.toNanos() / 1000;
        for (; pendingUsec >= Cpu.DEFAULT_PERIOD; pendingUsec -= Cpu.DEFAULT_PERIOD) {
            host.uptimeUsec += Cpu.DEFAULT_PERIOD;
            network.advance(/* stalledUsec= */ 0);
            for (DemoPod pod : pods) {
                hasNewStatus |= pod.advance();
            }
            systemdUnits.forEach(unit -> unit.addCpu(200 + host.random.nextInt(2_000)));
        }
        if (hasNewStatus) {
            updateBurstableWeight();
        }
        writeFiles();
        if (hasNewStatus) {
            writePods();
        }
    }

    /** Writes the files below /sys/fs/cgroup and /proc that the agent reads, and new records of the kernel log. */
    private void writeFiles() throws IOException {
        Map<Path, Map<String, String>> directories = new HashMap<>();
        addFiles(root, directories);
        long availableBytes = DemoHost.MEMORY_BYTES - root.get("memory.current") + root.get("memory.stat file") / 2;
        String meminfo = "MemTotal: %d kB\nMemAvailable: %d kB\nSwapTotal: 0 kB\n"
                .formatted(DemoHost.MEMORY_BYTES >> 10, availableBytes >> 10);
        String vmstat = "oom_kill " + root.get("memory.events oom_kill") + "\n";
        directories.put(procfs(), Map.of("meminfo", meminfo, "partitions", DemoHost.PARTITIONS, "vmstat", vmstat));
        directories.put(procfs().resolve("sys/kernel"), Map.of("osrelease", "6.12.117+deb12-cloud-amd64\n"));
        directories.put(procfs().resolve("1/net"), network.files());
        pods.forEach(pod -> pod.addNetwork(procfs(), directories));
        write(directories);
        Files.writeString(kmsg(), host.takeLog(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Writes the changed files, and deletes the directories that were written before, but are not in the map. */
    private void write(Map<Path, Map<String, String>> directories) throws IOException {
        for (Map.Entry<Path, Map<String, String>> directory : directories.entrySet()) {
            Map<String, String> before = written.getOrDefault(directory.getKey(), Map.of());
            if (before.isEmpty()) {
                Files.createDirectories(directory.getKey());
            }
            for (Map.Entry<String, String> file : directory.getValue().entrySet()) {
                if (!file.getValue().equals(before.get(file.getKey()))) {
                    overwrite(
                            directory.getKey().resolve(file.getKey()),
                            file.getValue(),
                            before.getOrDefault(file.getKey(), ""));
                }
            }
        }
        for (Path directory : written.keySet()) {
            if (!directories.containsKey(directory) && Files.exists(directory)) {
                delete(directory);
            }
        }
        written = directories;
    }

    /** Overwrites a file in place. ext4 would write it to the disk after each truncation to nothing (auto_da_alloc). */
    private static void overwrite(Path path, String content, String before) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.writeBytes(content);
            if (content.length() < before.length()) {
                file.setLength(content.length());
            }
        }
    }

    private void addFiles(DemoCgroup cgroup, Map<Path, Map<String, String>> directories) {
        directories.put(cgroupfs().resolve("." + cgroup.path).normalize(), cgroup.files(host.elapsedUsec()));
        for (DemoProcess process : cgroup.processes) {
            directories.put(procfs().resolve(Integer.toString(process.pid())), process.files(cgroup));
        }
        cgroup.children.forEach(child -> addFiles(child, directories));
    }

    private void writePods() throws IOException {
        Path newFile = directory.resolve("pods.json.new");
        Files.writeString(newFile, DemoPodList.json(pods, createdAt));
        Files.move(newFile, podsFile(), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Creates kubepods and the system's cgroups. kind's kubelet has --cgroup-root=/kubelet and no reservations. */
    private DemoCgroup createKubepods() {
        createUnit(root, "init.scope", "systemd", 9);
        createUnit(new DemoCgroup(root, "system.slice"), "containerd.service", "containerd", 58);
        DemoCgroup kubelet = new DemoCgroup(root, "kubelet.slice");
        createUnit(kubelet, "kubelet.service", "kubelet", 64);

        DemoCgroup kubepods = new DemoCgroup(kubelet, "kubelet-kubepods.slice");
        Quantities capacity = new Quantities(DemoHost.CPUS * 1_000L, DemoHost.MEMORY_BYTES);
        kubepods.limit(Quantities.NONE, capacity, WeightFormula.LINEAR);
        kubepods.set("memory.max", DemoHost.MEMORY_BYTES);
        kubepods.set("pids.max", 62_112);
        return kubepods;
    }

    private void createPods(DemoCgroup kubepods) {
        DemoCgroup bestEffort = new DemoCgroup(kubepods, "kubelet-kubepods-besteffort.slice");
        bestEffort.limit(Quantities.NONE, Quantities.NONE, WeightFormula.LINEAR);
        for (DemoPodSpec pod : DemoPodSpec.all()) {
            DemoCgroup parent = switch (QosClass.of(pod.spec())) {
                case GUARANTEED -> kubepods;
                case BURSTABLE -> burstable;
                case BESTEFFORT -> bestEffort;
            };
            pods.add(new DemoPod(pod, host, parent));
        }
        updateBurstableWeight();
    }

    /** Sets the Burstable slice's CPU weight from its pods' requests. Like the kubelet, it skips terminated pods. */
    private void updateBurstableWeight() {
        long requestMillis = pods.stream()
                .filter(pod -> pod.disruption() == null && QosClass.of(pod.spec) == QosClass.BURSTABLE)
                .mapToLong(pod -> PodResources.of(pod.spec).requests().cpuMillis())
                .sum();
        burstable.limit(Quantities.NONE, new Quantities(requestMillis, 0), WeightFormula.LINEAR);
    }

    private void createUnit(DemoCgroup slice, String name, String command, long anonMi) {
        DemoCgroup unit = new DemoCgroup(slice, name);
        unit.processes.add(new DemoProcess(command, host.nextPid(), 0, 1, 8, -999));
        unit.start(anonMi << 20, anonMi << 21);
        systemdUnits.add(unit);
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    /** Deletes the files. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try {
            delete(directory);
        } catch (IOException e) {
            LOG.warn("cannot delete {}", directory, e);
        }
    }
}
