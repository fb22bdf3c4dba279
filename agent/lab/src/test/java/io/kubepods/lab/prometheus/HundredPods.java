package io.kubepods.lab.prometheus;

import static io.kubepods.PlainNode.containerPath;

import io.kubepods.PlainNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A node with 100 pods as plain files. Each pod has a sandbox and the containers "api", which has a quota, and "sidecar". Every "api" uses
 * CPU, and that of one pod is throttled in every third period.
 */
final class HundredPods implements AutoCloseable {
    static final int PODS = 100;
    static final int THROTTLED = 42;

    private final PlainNode node;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledFuture<?> passing;
    private long seconds = 100;

    HundredPods(Path directory) throws IOException {
        node = PlainNode.withKubepods(directory.resolve("node"));
        for (int pod = 0; pod < PODS; pod++) {
            for (int number = 0; number < 3; number++) {
                add(uid(pod), id(pod, number), number == 1 ? "20000 100000\n" : "max 100000\n");
            }
        }
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 8388608 kB\nMemAvailable: 4194304 kB\n");
        node.writePods(podList(), Instant.now());
        passing = clock.scheduleAtFixedRate(this::second, 0, 1, TimeUnit.SECONDS);
    }

    private void add(String uid, String id, String cpuMax) {
        node.add(uid, id);
        node.write(containerPath(uid, id), "memory.current", "20480000\n");
        node.write(
                containerPath(uid, id),
                "memory.stat",
                "anon 16384000\nfile 4096000\nfile_mapped 409600\ninactive_file 2048000\nactive_file 2048000\n");
        node.write(containerPath(uid, id), "memory.swap.current", "0\n");
        node.write(containerPath(uid, id), "cpu.max", cpuMax);
    }

    private static String uid(int pod) {
        return "00000000-0000-0000-0000-%012d".formatted(pod);
    }

    /** @param number 0 for the sandbox, 1 for "api", 2 for "sidecar" */
    private static String id(int pod, int number) {
        return "%056d%08d".formatted(pod, number);
    }

    /** Flags for an agent that serves this node. */
    String[] flags() {
        return node.flags();
    }

    /** True if time has passed since the last call. */
    boolean hasGoneOn() {
        return !passing.isDone();
    }

    private void second() {
        seconds++;
        for (int pod = 0; pod < PODS; pod++) {
            long throttled = pod == THROTTLED ? seconds * 10 / 3 : seconds / 50;
            node.write(
                    containerPath(uid(pod), id(pod, 1)),
                    "cpu.stat",
                    PlainNode.cpuStat(seconds * 100_000, seconds * 10, throttled, throttled * 70_000));
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }

    private static Stream<String> podList() {
        return IntStream.range(0, PODS).mapToObj("""
                        {"apiVersion": "v1", "kind": "Pod",
                         "metadata": {"namespace": "shop", "name": "pod-%1$d", "uid": "00000000-0000-0000-0000-%1$012d"},
                         "spec": {"containers": [{"name": "api", "image": "registry.example/api:1", "resources": {"limits": {"cpu": "200m"}}},
                                                 {"name": "sidecar", "image": "registry.example/sidecar:1"}]},
                         "status": {"containerStatuses": [
                           {"name": "api", "image": "registry.example/api:1", "containerID": "containerd://%1$056d00000001"},
                           {"name": "sidecar", "image": "registry.example/sidecar:1", "containerID": "containerd://%1$056d00000002"}]}}
                        """::formatted);
    }
}
