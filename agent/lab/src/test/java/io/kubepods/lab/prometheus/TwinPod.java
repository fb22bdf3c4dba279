package io.kubepods.lab.prometheus;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.cpuStat;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static io.kubepods.lab.prometheus.RecordedDemo.BEGIN;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.Profile;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.ServedCounters;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * A server with two containers, alone on a simulated node. It uses 94 % of its limits, is throttled in bursts, and is OOM-killed near the end. One twin has
 * its requests and limits in its containers, and the other has their sums in spec.resources.
 */
final class TwinPod {
    static final long BEFORE_KILL = BEGIN + 14 * 60;
    static final long END = BEGIN + 18 * 60;

    private static final int SCRAPE_SECONDS = 15;

    /** In each throttled second. */
    private static final long STOPPED_MICROS = 600_000;

    private static final String POD = podPath(1);
    private static final List<Part> CONTAINERS =
            List.of(new Part("suggest", containerPath(1, 1), 1, 5), new Part("proxy", containerPath(1, 2), 2, 3));
    private static final Part WHOLE = new Part("", POD, 0, 8);

    private final SimulatedNode node;
    private final boolean isPodLevel;

    /** @param size its limits, in units of 100m and 100Mi. It requests half as much */
    private record Part(String name, String cgroup, int number, long size) {
        String resources() {
            return "resources: {requests: {cpu: %dm, memory: %dMi}, limits: {cpu: %dm, memory: %dMi}}"
                    .formatted(50 * size, 50 * size, 100 * size, 100 * size);
        }
    }

    TwinPod(Path directory, boolean isPodLevel) {
        node = Diagnosed.nodeWithKubepods(directory);
        this.isPodLevel = isPodLevel;
    }

    /** Gives Prometheus the real agent's scrapes, and the results of the rules. */
    void record(String profile, RunningPrometheus prometheus) throws IOException, InterruptedException {
        node.clock.setTime(Instant.ofEpochSecond(BEGIN));
        start();
        RemoteWrite scrapes = new RemoteWrite(SCRAPE_SECONDS);
        try (NodeSampler sampler = node.sampler(Fixtures.pods(node.root))) {
            NodeMetrics metrics = new NodeMetrics(
                    Diagnosed.of(sampler), new MetricSettings(Map.of(), Profile.of(profile, List.of()), Set.of()));
            for (long time = BEGIN + 1; time <= END; time++) {
                useCpu(time - BEGIN);
                if (time == BEFORE_KILL + 5) {
                    CONTAINERS.forEach(this::killProcess);
                }
                node.ticks(sampler, 1);
                long second = time;
                if (second % SCRAPE_SECONDS == 0) {
                    ServedCounters.read(metrics, Format.TEXT)
                            .forEach(sample -> scrapes.add(RecordedDemo.labels(sample), second, sample.value()));
                }
            }
        }
        scrapes.send(prometheus.url(), END);
        RecordedDemo.recordRules(prometheus, END);
    }

    private void start() throws IOException {
        for (Part container : CONTAINERS) {
            node.add(uid(1), id(container.number));
            PlainNode.upwards(container.cgroup).forEach(node::writeEvents);
            // The kubelet gives a container without limits those of its pod.
            writeFiles(container, isPodLevel ? WHOLE : container);
        }
        writeFiles(WHOLE, WHOLE);
        Instant started = Instant.ofEpochSecond(BEGIN);
        List<String> specs = CONTAINERS.stream()
                .map(each -> "{name: %s, ports: [{containerPort: 80}], %s}"
                        .formatted(each.name, isPodLevel ? "" : each.resources()))
                .toList();
        List<String> statuses = CONTAINERS.stream()
                .map(each -> "{name: %s, ready: true, containerID: 'c://%s', state: {running: {startedAt: '%s'}}}"
                        .formatted(each.name, id(each.number), started))
                .toList();
        String pod = """
            {metadata: {namespace: web, name: suggest-0, uid: %s,
               ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: suggest, controller: true}]},
             spec: {containers: %s, %s},
             status: {phase: Running, qosClass: Burstable, startTime: '%s', containerStatuses: %s}}""".formatted(uid(1), specs, isPodLevel ? WHOLE.resources() : "", started, statuses);
        node.writePods(Stream.of(YAMLMapper.shared().readTree(pod).toString()), started);
    }

    private void writeFiles(Part part, Part limits) {
        long used = (94 * part.size) << 20;
        node.write(part.cgroup, "cpu.max", 10_000 * limits.size + " 100000\n");
        node.write(part.cgroup, "memory.max", ((100 * limits.size) << 20) + "\n");
        node.write(part.cgroup, "memory.current", used + "\n");
        node.write(part.cgroup, "memory.peak", used + "\n");
        node.write(part.cgroup, "memory.stat", "anon " + used + "\nfile 0\nshmem 0\nactive_file 0\ninactive_file 0\n");
    }

    /** Four of each five seconds are throttled, and the fifth uses 70 %. The kernel counts the throttling in the cgroup whose limit was hit. */
    private void useCpu(long seconds) {
        long throttled = seconds - seconds / 5;
        long percentSeconds = 100 * throttled + 70 * (seconds / 5);
        for (Part part : List.of(CONTAINERS.get(0), CONTAINERS.get(1), WHOLE)) {
            long own = part.equals(WHOLE) == isPodLevel ? throttled : 0;
            node.write(
                    part.cgroup,
                    "cpu.stat",
                    cpuStat(1_000 * part.size * percentSeconds, 10 * seconds, 10 * own, STOPPED_MICROS * own));
        }
        CONTAINERS.forEach(each ->
                node.write(each.cgroup, "cpu.stat.local", "throttled_usec " + STOPPED_MICROS * throttled + "\n"));
    }

    private void killProcess(Part container) {
        node.count(isPodLevel ? POD : container.cgroup, PlainNode.Event.OOM, 1);
        node.count(container.cgroup, PlainNode.Event.OOM_KILL, 1);
    }
}
