package io.kubepods.agent.support;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;

import io.kubepods.PlainNode;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.kubernetes.pods.ApiPods;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.Profile;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.model.kubelet.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The real agent on a simulated node, and a Prometheus that only keeps the scrapes. Times are seconds since the start. */
public final class AlertNode implements AutoCloseable {
    public final SimulatedNode node;
    public final SimulatedAgent agent;
    public final Path stateFile;

    /** Empty for a scrape that has failed. */
    public final List<List<Sample>> scrapes = new ArrayList<>();

    public final Instant start;
    public final int scrapeSeconds;
    private final ApiPods pods;
    private final MetricSettings settings;
    private final List<TestPod> running = new ArrayList<>();
    private final Set<Integer> failedScrapes = new HashSet<>();
    private NodeMetrics metrics;
    private int second;
    private int ids;

    /** A series of kubepods_alert without a gap, apart from failed scrapes. */
    public record Span(Map<String, String> labels, int from, int to, double lastValue) {
        public String alert() {
            return labels.getOrDefault("alert", "");
        }
    }

    public AlertNode(Path directory, String profile, int scrapeSeconds) throws IOException {
        this.scrapeSeconds = scrapeSeconds;
        node = SimulatedNode.withKubepods(directory);
        node.bootId("boot");
        start = node.clock.instant();
        pods = new ApiPods(node.clock::nanos);
        stateFile = Files.createDirectories(directory.resolve("state")).resolve("state.json");
        agent = new SimulatedAgent(node, stateFile, () -> node.sampler(pods.source()));
        settings = new MetricSettings(Map.of("label_team", "team"), Profile.of(profile, List.of()), Set.of());
        agent.start();
        metrics = new NodeMetrics(agent.sampler(), settings);
    }

    public int second() {
        return second;
    }

    /** Starts a pod of a StatefulSet, which has been running for an hour. */
    public TestPod run(String namespace, String name) {
        return new TestPod(namespace, name, "StatefulSet");
    }

    public TestPod runJob(String namespace, String name) {
        return new TestPod(namespace, name, "Job");
    }

    public void startAgent() {
        agent.start();
        metrics = new NodeMetrics(agent.sampler(), settings);
    }

    public void pass(int seconds) throws IOException {
        for (int i = 0; i < seconds; i++) {
            running.forEach(TestPod::work);
            node.clock.advanceSeconds(1);
            pods.expire();
            if (agent.isRunning()) {
                agent.tick();
            }
            if (second++ % scrapeSeconds == 0) {
                scrape();
            }
        }
    }

    private void scrape() throws IOException {
        if (!agent.isRunning()) {
            failedScrapes.add(scrapes.size());
        }
        scrapes.add(agent.isRunning() ? ServedCounters.read(metrics, Format.TEXT) : List.of());
    }

    /** Runs the event at the start of each interval. */
    public void repeat(int times, int intervalSeconds, Runnable event) throws IOException {
        for (int i = 0; i < times; i++) {
            event.run();
            pass(intervalSeconds);
        }
    }

    public List<Span> spans() {
        List<Span> spans = new ArrayList<>();
        Map<Map<String, String>, Integer> open = new HashMap<>();
        for (int scrape = 0; scrape < scrapes.size(); scrape++) {
            if (failedScrapes.contains(scrape)) {
                continue;
            }
            Map<Map<String, String>, Integer> next = new HashMap<>();
            int time = scrape * scrapeSeconds;
            for (Sample sample : Exposition.of(scrapes.get(scrape), "kubepods_alert")) {
                int index = open.getOrDefault(sample.labels(), spans.size());
                if (index == spans.size()) {
                    spans.add(new Span(sample.labels(), time, time, sample.value()));
                }
                spans.set(index, new Span(sample.labels(), spans.get(index).from, time, sample.value()));
                next.put(sample.labels(), index);
            }
            open = next;
        }
        return spans;
    }

    @Override
    public void close() {
        agent.close();
    }

    /** A pod with the container main, and limits of 200m and 256Mi. */
    public final class TestPod {
        private final String namespace;
        private final String name;
        private final String kind;
        private final int number = ++ids;
        private int container;
        private int restarts;
        private int generation = 1;
        private int cpuMillis = 200;
        private int mebibytes = 256;
        private String accepted = "";
        private Instant startedAt = node.clock.instant().minusSeconds(3_600);
        private String probe = "";
        private String lastState = "";
        private String status = "";
        private int busyPeriods;
        private long usedPeriods;

        private TestPod(String namespace, String name, String kind) {
            this.namespace = namespace;
            this.name = name;
            this.kind = kind;
            running.add(this);
            startContainer();
        }

        private String path() {
            return containerPath(number, container);
        }

        private void startContainer() {
            container = ++ids;
            usedPeriods = 0;
            node.add(uid(number), id(container));
            node.writeEvents(podPath(number));
            node.writeEvents(path());
            node.write(path(), "cpu.stat", PlainNode.cpuStat(0, 0, 0, 0));
            use(80);
            resize(cpuMillis, mebibytes);
            show("phase: Running", "running: {startedAt: '" + startedAt + "'}");
        }

        public void use(long usedMebibytes) {
            for (String cgroup : List.of(podPath(number), path())) {
                node.write(cgroup, "memory.current", (usedMebibytes << 20) + "\n");
                node.write(cgroup, "memory.stat", "anon " + (usedMebibytes << 20) + "\ninactive_file 0\n");
            }
        }

        public void resize(int newCpuMillis, int newMebibytes) {
            generation += newCpuMillis == cpuMillis && newMebibytes == mebibytes ? 0 : 1;
            cpuMillis = newCpuMillis;
            mebibytes = newMebibytes;
            for (String cgroup : List.of(podPath(number), path())) {
                node.write(cgroup, "cpu.max", 100 * cpuMillis + " 100000\n");
                node.write(cgroup, "memory.max", ((long) mebibytes << 20) + "\n");
            }
            pods.put(read(""));
        }

        public void addLivenessProbe() {
            probe = "livenessProbe: {}, ";
            pods.put(read(""));
        }

        public void accept(String problems) {
            accepted = problems;
            pods.put(read(""));
        }

        /** One thread uses up the quota of the next periods. */
        public void throttle(int periods) {
            busyPeriods = periods;
        }

        private void work() {
            if (busyPeriods > 0) {
                usedPeriods += Math.min(10, busyPeriods);
                busyPeriods -= Math.min(10, busyPeriods);
                long quota = 100L * cpuMillis;
                node.write(
                        path(),
                        "cpu.stat",
                        PlainNode.cpuStat(
                                quota * usedPeriods, usedPeriods, usedPeriods, (100_000 - quota) * usedPeriods));
            }
        }

        /** Counts an OOM kill at the container's limit, which the container survives unless the test ends it. */
        public TestPod killProcess() {
            node.count(path(), PlainNode.Event.OOM, 1);
            node.count(path(), PlainNode.Event.OOM_KILL, 1);
            return this;
        }

        public void oomKill() {
            killProcess().restart(137, "OOMKilled");
        }

        /** Ends the container and starts the next instance. */
        public void restart(int code, String reason) {
            node.remove(path());
            lastState = terminated(code, reason);
            restarts++;
            startedAt = node.clock.instant();
            startContainer();
        }

        /** Ends the container and the pod. */
        public void fail(int code, String reason) {
            end("phase: Failed", code, reason);
        }

        public void evict() {
            end("phase: Failed, reason: Evicted, message: 'The node was low on resource: memory.'", 137, "Error");
        }

        private void end(String phase, int code, String reason) {
            running.remove(this);
            node.remove(podPath(number));
            show(phase, terminated(code, reason));
        }

        public void delete() {
            if (running.remove(this)) {
                node.remove(podPath(number));
            }
            pods.remove(read("deletionTimestamp: '" + node.clock.instant() + "',"));
        }

        private String terminated(int code, String reason) {
            return "terminated: {exitCode: %d, reason: %s, startedAt: '%s', finishedAt: '%s', containerID: 'c://%s'}"
                    .formatted(code, reason, startedAt, node.clock.instant(), id(container));
        }

        private void show(String phase, String state) {
            status =
                    "%s, containerStatuses: [{name: main, RESOURCES, ready: true, restartCount: %d, containerID: 'c://%s', state: {%s}, lastState: {%s}}]"
                            .formatted(phase, restarts, id(container), state, lastState);
            pods.put(read(""));
        }

        private Pod read(String metadata) {
            String resources = "resources: {requests: {memory: 64Mi}, limits: {cpu: %dm, memory: %dMi}}"
                    .formatted(cpuMillis, mebibytes);
            return ApiPods.read("""
                    {metadata: {namespace: %s, name: %s, uid: %s, %s annotations: {kubepods-exporter/accept: '%s'},
                       ownerReferences: [{apiVersion: %s/v1, kind: %s, name: %s, controller: true}]},
                     spec: {restartPolicy: %s, containers: [{name: main, %s}]},
                     status: {%s}}""".formatted(
                            namespace,
                            name,
                            uid(number),
                            metadata + " generation: " + generation + ",",
                            accepted,
                            kind.equals("Job") ? "batch" : "apps",
                            kind,
                            name.replaceFirst("-\\w+$", ""),
                            kind.equals("Job") ? "Never" : "Always",
                            probe + resources,
                            status.replace("RESOURCES", resources)));
        }
    }
}
