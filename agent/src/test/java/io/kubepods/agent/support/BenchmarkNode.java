package io.kubepods.agent.support;

import static io.kubepods.PlainNode.copyFiles;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;

import io.kubepods.PlainNode;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A node with many pods as plain files, copied from the fixture node {@code kubeadm}. Each pod has a sandbox and three containers that use
 * CPU. The first container has a quota and is sometimes throttled. The pods' network files are this machine's, because the kernel needs much
 * longer for them than for plain files.
 */
public final class BenchmarkNode implements AutoCloseable {
    private static final Path FIXTURE = Fixtures.node("kubeadm");
    private static final String POD = "afaabe05-b542-4045-b364-ef3247016bb1";
    private static final String SANDBOX = "036b864681a82af0aca4c03d8408fc9bad1b65a3f56a0f26822d32a9713a4b99";
    private static final String LIMITED = "498fc093e5cd639981c25694d46fdacc358e1146a85ef6c13b1e8d7220997fee";
    private static final String UNLIMITED = "29844f651987ce6e63a81813f7cc045b6f64addfdc940b691c4e9f1205ce178a";
    private static final List<String> TEMPLATES = List.of(SANDBOX, LIMITED, UNLIMITED, UNLIMITED);
    private static final int FIRST_PID = 10_000;

    private final Path directory;
    private final PlainNode node;
    private final int pods;
    private final int cgroupsInPod;
    private final boolean hasRandomIds;
    /** Cgroups above the pods. */
    private final List<CountingFile> shared = new ArrayList<>();

    private final List<List<CountingFile>> podFiles = new ArrayList<>();
    private final List<List<CountingFile>> containers = new ArrayList<>();
    /** The files of running jobs, by the number of their pod. */
    private final Map<Integer, List<CountingFile>> jobs = new HashMap<>();

    /** How often the containers of each pod were replaced. */
    private final int[] generations;

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledFuture<?> passing;
    /** High enough that no number gets another digit during a test. */
    private long seconds = 1_000_000;

    private boolean areAllLimited;

    /** True while new cgroups begin with their counters at 0. Those of an old pod would look like a sudden shortage of memory. */
    private boolean isStartingJob;

    /** @param directory is created; use a file system in memory, which is as fast as the kernel's files */
    public BenchmarkNode(Path directory, int pods) throws IOException {
        this(directory, pods, 3, false);
    }

    /** A node whose time passes only in {@link #pass}. Its pods have the fixture's network, so that all machines count the same series. */
    public static BenchmarkNode ofTwoContainers(Path directory, int pods) throws IOException {
        BenchmarkNode node = new BenchmarkNode(directory, pods, 2, false);
        node.passing.cancel(false);
        for (int pod = 0; pod < pods; pod++) {
            int sandbox = FIRST_PID + pod * node.cgroupsInPod;
            Path network = directory.resolve("proc/" + sandbox + "/net");
            Files.delete(network);
            copyFiles(FIXTURE.resolve("proc/2299/net"), network);
        }
        String started = "\"state\": {\"running\": {\"startedAt\": \"2026-01-01T00:00:00Z\"}}, \"restartCount\"";
        node.node.writePods(node.podList().map(pod -> pod.replace("\"restartCount\"", started)), Instant.now());
        return node;
    }

    /** The fixture's pod has had OOM kills and reclaim, and has other limits than the spec here. Throttling stays. */
    public void removeMemoryTroubleAndDrift() throws IOException {
        for (int pod = 0; pod < pods; pod++) {
            repair(PlainNode.podPath(uid(pod)), 8, "max");
            for (int number = 1; number < cgroupsInPod; number++) {
                repair(scope(pod, number), 4, number == 1 ? "536870912" : "max");
                Files.writeString(
                        node.procfs.resolve((FIRST_PID + pod * cgroupsInPod + number) + "/oom_score_adj"),
                        oomScoreAdj() + "\n");
            }
        }
    }

    private long oomScoreAdj() throws IOException {
        long totalKib = Long.parseLong(
                Files.readAllLines(node.procfs.resolve("meminfo")).getFirst().replaceAll("\\D", ""));
        return 1_000 - 1_000L * 128 * 1_024 / totalKib;
    }

    private void repair(String cgroup, int weight, String memoryLimit) throws IOException {
        node.writeEvents(cgroup);
        node.write(cgroup, "cpu.weight", weight + "\n");
        node.write(cgroup, "memory.max", memoryLimit + "\n");
        for (String file : List.of("memory.stat", "memory.pressure")) {
            String text = Files.readString(cgroupfs().resolve(cgroup).resolve(file));
            node.write(cgroup, file, text.replaceAll("(?<=refault_file |total=)\\d+", "0"));
        }
    }

    /** Each pod has a volume, which its first container uses. Container ids look random, so responses compress as badly as real ones. */
    public static BenchmarkNode withVolumes(Path directory, int pods) throws IOException {
        BenchmarkNode node = new BenchmarkNode(directory, pods, 3, true);
        for (int pod = 0; pod < pods; pod++) {
            node.addVolume(pod);
        }
        return node;
    }

    private BenchmarkNode(Path directory, int pods, int containersInPod, boolean hasRandomIds) throws IOException {
        cgroupsInPod = containersInPod + 1;
        this.hasRandomIds = hasRandomIds;
        this.directory = directory;
        this.pods = pods;
        node = new PlainNode(directory);
        generations = new int[pods];
        copyFiles(FIXTURE.resolve("proc/1"), directory.resolve("proc/1"));
        copyFiles(FIXTURE.resolve("proc/1/net"), directory.resolve("proc/1/net"));
        for (String file : List.of("proc/meminfo", "proc/partitions", "proc/vmstat")) {
            Files.copy(FIXTURE.resolve(file), directory.resolve(file));
        }
        for (String at : List.of("", PlainNode.KUBEPODS, PlainNode.BURSTABLE)) {
            copyFiles(FIXTURE.resolve("sys/fs/cgroup").resolve(at), cgroupfs().resolve(at));
            shared.addAll(counting(cgroupfs().resolve(at), 0));
        }
        for (int pod = 0; pod < pods; pod++) {
            addPod(pod);
        }
        writePods();
        passing = clock.scheduleAtFixedRate(() -> pass(1), 1, 1, TimeUnit.SECONDS);
    }

    private static String uid(int pod) {
        return "00000000-0000-0000-0000-%012d".formatted(pod);
    }

    private String id(int pod, int number) {
        String id = "%048d%08d%08d".formatted(number == 0 || pod >= pods ? 0 : generations[pod], pod, number);
        return hasRandomIds ? hash(id) + hash(id + id) : id;
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString().replace("-", "");
    }

    private void addVolume(int pod) throws IOException {
        int minor = 16 * pod;
        Files.writeString(
                directory.resolve("proc/partitions"), " 251 %7d   10485760 rbd%d\n".formatted(minor, pod), APPEND);
        String used = "251:%d rbytes=21459200000 wbytes=314773504000 rios=1920000 wios=%d dbytes=0 dios=0\n"
                .formatted(minor, 3_530_000 + pod);
        for (String cgroup :
                List.of("", PlainNode.KUBEPODS, PlainNode.BURSTABLE, PlainNode.podPath(uid(pod)), scope(pod, 1))) {
            Files.writeString(cgroupfs().resolve(cgroup).resolve("io.stat"), used, APPEND);
        }
    }

    private String scope(int pod, int number) {
        return PlainNode.containerPath(uid(pod), id(pod, number));
    }

    private void addPod(int pod) throws IOException {
        podFiles.add(counting(copyCgroup(PlainNode.podPath(POD), PlainNode.podPath(uid(pod))), 0));
        for (int number = 0; number < cgroupsInPod; number++) {
            containers.add(addContainer(pod, number, TEMPLATES.get(number)));
        }
    }

    /** Copies a cgroup of the fixture. Nothing waits for memory and disks, so their averages have fallen to 0. */
    private Path copyCgroup(String template, String path) throws IOException {
        Path cgroup = node.cgroupfs.resolve(path);
        copyFiles(FIXTURE.resolve("sys/fs/cgroup").resolve(template), cgroup);
        for (String file : List.of("memory.pressure", "io.pressure")) {
            Path pressure = cgroup.resolve(file);
            Files.writeString(pressure, Files.readString(pressure).replaceAll("(avg\\d+)=[0-9.]+", "$1=0.00"));
        }
        if (isStartingJob) {
            resetCounters(cgroup);
        }
        return cgroup;
    }

    private static void resetCounters(Path cgroup) throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(cgroup, "{*.pressure,cpu.stat*,io.stat,memory.stat,memory.*events*}")) {
            for (Path file : files) {
                String keys =
                        file.endsWith("memory.stat") ? "^(pg|workingset_)\\w+ " : "^\\S+ (?=\\d+$)|(total|bytes|ios)=";
                Files.writeString(file, Files.readString(file).replaceAll("(?m)(?<key>" + keys + ")\\d+", "${key}0"));
            }
        }
    }

    /** Files with CPU usage and throttled periods. */
    private List<CountingFile> counting(Path cgroup, int throttledOfTen) throws IOException {
        return counting(cgroup, throttledOfTen == 0 ? 0 : 10, throttledOfTen);
    }

    private List<CountingFile> counting(Path cgroup, int periodsPerSecond, int throttledOfTen) throws IOException {
        CountingFile stat = counting(
                cgroup.resolve("cpu.stat"),
                now -> PlainNode.cpuStat(
                        now * 100_000, now * periodsPerSecond, now * throttledOfTen, now * throttledOfTen * 50_000));
        CountingFile pressure =
                counting(cgroup.resolve("cpu.pressure"), now -> """
                    some avg10=3.10 avg60=3.04 avg300=2.91 total=%d
                    full avg10=0.00 avg60=0.00 avg300=0.00 total=%d
                    """.formatted(now * 31_000, now * 1_000));
        if (throttledOfTen == 0) {
            return List.of(stat, pressure);
        }
        CountingFile local = counting(
                cgroup.resolve("cpu.stat.local"),
                now -> "throttled_usec %d\n".formatted(now * throttledOfTen * 50_000));
        return List.of(stat, pressure, local);
    }

    private CountingFile counting(Path file, LongFunction<String> text) throws IOException {
        return isStartingJob ? CountingFile.fromZero(file, seconds, text) : new CountingFile(file, seconds, text);
    }

    /** Returns the files that change. Those of a sandbox never do. */
    private List<CountingFile> addContainer(int pod, int number, String template) throws IOException {
        String scope = scope(pod, number);
        Path cgroup = copyCgroup(PlainNode.containerPath(POD, template), scope);
        int pid = FIRST_PID + pod * cgroupsInPod + number;
        node.write(scope, "cgroup.procs", pid + "\n");
        node.write(scope, "pids.current", "1\n");
        addProcess(pid, "/" + scope, number == 0 ? "pause" : "server");
        if (number == 0) {
            Files.createSymbolicLink(directory.resolve("proc/" + pid + "/net"), Path.of("/proc/self/net"));
        }
        return number == 0 ? List.of() : counting(cgroup, number == 1 ? 1 + pod % 7 : 0);
    }

    /** Gives all containers and pods a CPU limit, as a LimitRange does. Only one pod in 25 is still throttled, and the others are healthy. */
    public synchronized void limitAllQuietly() throws IOException {
        removeMemoryTroubleAndDrift();
        areAllLimited = true;
        for (int pod = 0; pod < pods; pod++) {
            String path = PlainNode.podPath(uid(pod));
            node.write(path, "cpu.max", 40_000 * (cgroupsInPod - 1) + " 100000\n");
            for (int number = 1; number < cgroupsInPod; number++) {
                node.write(scope(pod, number), "cpu.max", "40000 100000\n");
                if (number > 1 || pod % 25 != 0) {
                    containers.set(
                            pod * cgroupsInPod + number, counting(cgroupfs().resolve(scope(pod, number)), 10, 0));
                }
            }
            podFiles.set(pod, counting(cgroupfs().resolve(path), 10, 0));
        }
        writePods();
    }

    /** Tasks of the node wait for a CPU in 10 % of the time. Five containers wait for 300 ms in every seventh second. */
    public synchronized void makeShortOfCpu() throws IOException {
        limitAllQuietly();
        int pressureOfRoot = 1;
        shared.set(pressureOfRoot, new CountingFile(cgroupfs().resolve("cpu.pressure"), seconds, now ->
                """
            some avg10=10.00 avg60=10.00 avg300=10.00 total=%d
            full avg10=0.00 avg60=0.00 avg300=0.00 total=0
            """.formatted(now * 100_000)));
        for (int pod = 1; pod <= 5; pod++) {
            Path cgroup = cgroupfs().resolve(scope(pod, 1));
            CountingFile stat = containers.get(pod * cgroupsInPod + 1).getFirst();
            CountingFile pressure =
                    new CountingFile(cgroup.resolve("cpu.pressure"), seconds, now -> """
                some avg10=4.00 avg60=4.00 avg300=4.00 total=%1$d
                full avg10=4.00 avg60=4.00 avg300=4.00 total=%1$d
                """.formatted(now / 7 * 300_000));
            containers.set(pod * cgroupsInPod + 1, List.of(stat, pressure));
        }
    }

    /** Makes the throttled container of each pod a JVM with 200 threads, of which eight collect garbage. */
    public void addJvms() throws IOException {
        for (int pod = 0; pod < pods; pod++) {
            int pid = FIRST_PID + pod * cgroupsInPod + 1;
            Path process = node.procfs.resolve(Integer.toString(pid));
            Files.writeString(
                    process.resolve("status"),
                    Files.readString(process.resolve("status")).replace("server", "java"));
            Files.writeString(process.resolve("cmdline"), "java\0-Xmx256m\0-jar\0app.jar\0");
            StringBuilder ids = new StringBuilder();
            for (int thread = 0; thread < 200; thread++) {
                int id = 1_000_000 + 200 * pod + thread;
                String stat = Files.readString(process.resolve("stat"))
                        .replace("server", thread < 8 ? "GC Thread#" + thread : "worker");
                Files.writeString(
                        Files.createDirectories(node.procfs.resolve(id + "/task/" + id))
                                .resolve("stat"),
                        stat);
                ids.append(id).append('\n');
            }
            node.write(scope(pod, 1), "cgroup.threads", ids.toString());
        }
    }

    /** Replaces a pod's containers. */
    public synchronized void makeAnew(int pod) throws IOException {
        for (int number = 1; number < cgroupsInPod; number++) {
            node.remove(scope(pod, number));
            node.end(FIRST_PID + pod * cgroupsInPod + number);
        }
        generations[pod]++;
        for (int number = 1; number < cgroupsInPod; number++) {
            containers.set(pod * cgroupsInPod + number, addContainer(pod, number, TEMPLATES.get(number)));
        }
    }

    /** Adds a pod with a sandbox and one container, both with limits and without OOM kills. The API must get it from the caller. */
    public synchronized void startJob(int run) throws IOException {
        isStartingJob = true;
        int pod = pods + run;
        String path = PlainNode.podPath(uid(pod));
        List<CountingFile> files =
                new ArrayList<>(counting(copyCgroup(PlainNode.containerPath(POD, UNLIMITED), path), 1));
        files.addAll(addContainer(pod, 0, SANDBOX));
        files.addAll(addContainer(pod, 1, UNLIMITED));
        for (String cgroup : List.of(path, scope(pod, 1))) {
            repair(cgroup, 4, "536870912");
            node.write(cgroup, "cpu.max", "40000 100000\n");
        }
        jobs.put(pod, files);
        isStartingJob = false;
    }

    public synchronized void endJob(int run) {
        int pod = pods + run;
        jobs.remove(pod);
        node.remove(PlainNode.podPath(uid(pod)));
        node.end(FIRST_PID + pod * cgroupsInPod);
        node.end(FIRST_PID + pod * cgroupsInPod + 1);
    }

    public String jobUid(int run) {
        return uid(pods + run);
    }

    public String jobContainerId(int run) {
        return id(pods + run, 1);
    }

    /** Writes the pods file for the current containers. */
    public void writePods() throws IOException {
        node.writePods(podList(), Instant.now());
    }

    private void addProcess(int pid, String cgroup, String command) throws IOException {
        Path process = directory.resolve("proc/" + pid);
        copyFiles(FIXTURE.resolve("proc/2299"), process);
        Files.writeString(process.resolve("cgroup"), "0::" + cgroup + "\n");
        Files.writeString(process.resolve("comm"), command + "\n");
        for (String file : List.of("status", "stat")) {
            String text = Files.readString(process.resolve(file));
            Files.writeString(
                    process.resolve(file),
                    text.replace("2299", Integer.toString(pid)).replace("pause", command));
        }
    }

    public synchronized void pass(int moreSeconds) {
        seconds += moreSeconds;
        shared.forEach(file -> file.second(seconds));
        podFiles.forEach(files -> files.forEach(file -> file.second(seconds)));
        containers.forEach(files -> files.forEach(file -> file.second(seconds)));
        jobs.values().forEach(files -> files.forEach(file -> file.second(seconds)));
    }

    public Path cgroupfs() {
        return node.cgroupfs;
    }

    /** The root directory of the node. */
    public Path directory() {
        return directory;
    }

    /** Flags for an agent that serves this node. */
    public String[] flags() {
        return node.flags();
    }

    private Stream<String> podList() {
        return IntStream.range(0, pods)
                .mapToObj(pod -> """
                    {"apiVersion": "v1", "kind": "Pod",
                     "metadata": {"namespace": "shop", "name": "order-api-7f9c6b84f-%1$d", "uid": "%2$s"},
                     "spec": {"containers": [%3$s]}, "status": {"qosClass": "Burstable", "containerStatuses": [%4$s]}}
                    """.formatted(pod, uid(pod), each(this::spec, pod), each(this::status, pod)));
    }

    @FunctionalInterface
    private interface OfContainer {
        String text(int pod, int number);
    }

    private String each(OfContainer text, int pod) {
        return IntStream.range(1, cgroupsInPod)
                .mapToObj(number -> text.text(pod, number))
                .collect(Collectors.joining(","));
    }

    private String spec(int pod, int number) {
        String ofOthers = areAllLimited ? ", \"limits\": {\"cpu\": \"400m\"}" : "";
        String limits = number == 1 ? ", \"limits\": {\"cpu\": \"400m\", \"memory\": \"512Mi\"}" : ofOthers;
        return """
            {"name": "c%d", "image": "registry.example/c:1",
             "resources": {"requests": {"cpu": "100m", "memory": "128Mi"}%s}}\
            """.formatted(number, limits);
    }

    private String status(int pod, int number) {
        return """
            {"name": "c%d", "image": "registry.example/c:1", "imageID": "registry.example/c@sha256:0",
             "containerID": "containerd://%s", "restartCount": 0}\
            """.formatted(number, id(pod, number));
    }

    @Override
    public void close() throws IOException {
        boolean hasGoneOn = !passing.isDone() || passing.isCancelled();
        clock.shutdownNow();
        if (!hasGoneOn) {
            throw new IllegalStateException("time has not passed in the node");
        }
        PlainNode.deleteTree(directory);
    }
}
