package io.kubepods.lab.prometheus;

import static io.kubepods.PlainNode.KUBEPODS;
import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.PlainNode.Event;
import io.kubepods.agent.Sources;
import io.kubepods.agent.cli.Config;
import io.kubepods.agent.demo.DemoNode;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.Profile;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.ConfigBuilder;
import io.kubepods.lab.Lab;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.measure.storage.PodDisk;
import io.kubepods.measure.storage.Use;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodPriority;
import io.kubepods.sampler.NodeSampler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Two nodes in simulated time: the demo, and one with the kinds of trouble that the demo lacks. Each has one agent for each profile. Their
 * scrapes are written as OpenMetrics, with the profile as the label {@code cluster}.
 */
final class TroubledNodes {
    static final int SECONDS = 62 * 60;
    static final int SCRAPE_SECONDS = 60;
    /** The only OOM of the pod "once". */
    static final int FIRST_OOM = 210;
    /** The only OOM of the pod "unseen", while its node is not scraped. */
    static final int OOM_IN_GAP = 2_250;

    static final int GAP_START = 1_800;
    static final int GAP_END = 2_400;

    private static final int RECLAIM = 2_730;
    private static final int RESTART = 1_500;
    private static final int STEP = 10;
    private static final long LIMIT = 100 << 20;
    private static final List<String> PODS =
            List.of("once", "unseen", "victim", "full", "full-pod", "bursts", "leaks", "starved", "robbed");

    private final Path directory;
    private final Instant start;
    private final PlainNode plain;
    private Duration demoLead = Duration.ZERO;
    private int second;
    private long stalledMicros;

    interface Observer {
        void scraped(NodeSampler agent, int second);
    }

    private final class Agent {
        final String instance;
        final Config config;
        Sources node;

        Agent(String instance, String profile) throws IOException {
            this.instance = instance;
            PlainNode files = new PlainNode(directory.resolve(instance));
            files.bootId("1");
            config = new ConfigBuilder(files.root)
                    .podsFile()
                    .stateFile(directory.resolve(instance + "-" + profile + ".json"))
                    .metrics(new MetricSettings(Map.of(), Profile.of(profile, List.of()), Set.of()))
                    .build();
            node = open(config);
        }

        void stop() {
            node.close();
            node.sampler().close();
        }

        void scrape(Writer to) throws IOException {
            ByteArrayOutputStream page = new ByteArrayOutputStream();
            Format.TEXT.write(new NodeMetrics(node.diagnostics(), config.metrics()), page);
            String target = "{cluster=\"%s\",instance=\"%s\""
                    .formatted(config.metrics().profile().name(), instance);
            for (String line : page.toString(StandardCharsets.UTF_8)
                    .lines()
                    .filter(each -> !each.startsWith("#"))
                    .toList()) {
                to.write(line.contains("{") ? line.replace("{", target + ",") : line.replace(" ", target + "} "));
                to.write(" " + (start.getEpochSecond() + second) + "\n");
            }
        }
    }

    TroubledNodes(Path directory, Instant start) throws IOException {
        this.directory = directory;
        this.start = start;
        plain = PlainNode.withKubepods(directory.resolve("plain"));
        for (int pod = 0; pod < PODS.size(); pod++) {
            plain.add(PlainNode.uid(pod), PlainNode.id(pod));
            PlainNode.upwards(containerPath(pod, pod)).forEach(plain::writeEvents);
            setMemory(containerPath(pod, pod), PODS.get(pod).equals("full") ? 99 : 10);
            setMemory(podPath(pod), PODS.get(pod).startsWith("full") ? 99 : 10);
        }
        plain.write(podPath(0), "pids.current", "99\n");
        plain.write(podPath(0), "pids.max", "100\n");
        plain.write(podPath(0), "memory.min", "0\n");
        plain.write(container("once"), "memory.min", LIMIT / 2 + "\n");
        plain.write(container("bursts"), "cpu.max", "20000 100000\n"); // not in the spec
        Files.writeString(plain.procfs.resolve("meminfo"), "MemTotal: 1048576 kB\n");
        plain.write(KUBEPODS, "memory.max", (1 << 30) + "\n");
        plain.write("", "memory.stat", "anon " + (910 << 20) + "\nfile 0\ninactive_file 0\n");
        String node = """
                {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "plain"},
                 "status": {"capacity": {"cpu": "2", "memory": "1Gi"}, "allocatable": {"cpu": "2", "memory": "924Mi"}}}
                """;
        Stream<String> pods = IntStream.range(0, PODS.size())
                .mapToObj(pod -> """
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "lab", "name": "%s", "uid": "%s"},
                 "spec": {"containers": [{"name": "main", "resources": {"requests": {"memory": "50Mi"}, "limits": {"memory": "100Mi", "ephemeral-storage": "100Mi"}}}]},
                 "status": {"qosClass": "Burstable", "containerStatuses": [{"name": "main", "containerID": "containerd://%s"}]}}
                """.formatted(PODS.get(pod), PlainNode.uid(pod), PlainNode.id(pod)));
        plain.writePods(Stream.concat(Stream.of(node), pods), start);
    }

    /** Starts the demo before the agents, which moves its troubles between the scrapes. */
    TroubledNodes withDemoLead(Duration lead) {
        demoLead = lead;
        return this;
    }

    private static String container(String pod) {
        return containerPath(PODS.indexOf(pod), PODS.indexOf(pod));
    }

    private void setMemory(String cgroup, double percent) {
        long used = (long) (LIMIT * percent / 100);
        plain.write(cgroup, "memory.max", LIMIT + "\n");
        plain.write(cgroup, "memory.current", used + "\n");
        plain.write(cgroup, "memory.stat", "anon " + used + "\nfile 0\nshmem 0\ninactive_file 0\nactive_file 0\n");
    }

    private Sources open(Config config) throws IOException {
        Sources node = new Sources(config, () -> second * 1_000_000_000L);
        node.sampler().settings().useWallClock(() -> start.plusSeconds(second).toEpochMilli());
        node.sampler().settings().useDiskSpace(() -> fullDisk(node.sampler()));
        return node;
    }

    /** Only the pod "full" is measured. */
    private DiskSpace fullDisk(NodeSampler sampler) {
        Pod pod = Diagnosed.reports(sampler).pod(PlainNode.uid(PODS.indexOf("full")));
        if (pod == null) {
            return DiskSpace.OFF;
        }
        PodDisk disk = new PodDisk(
                "lab/full", pod.storage(), PodPriority.NONE, start, LIMIT * 95 / 100, Use.NONE, List.of(), List.of());
        return new DiskSpace("", true, false, List.of(), Map.of(pod.uid(), disk), Map.of(), null);
    }

    /** Imports the scrapes into the directory {@code data}, where a Prometheus finds them. */
    void record(List<String> profiles, int seconds, Observer observer) throws IOException, InterruptedException {
        Path scrapes = directory.resolve("scrapes");
        writeScrapes(scrapes, profiles, seconds, observer);
        Lab.check(new ProcessBuilder(
                "promtool", "tsdb", "create-blocks-from", "openmetrics", scrapes.toString(), directory + "/data"));
        Files.delete(scrapes);
    }

    private void writeScrapes(Path file, List<String> profiles, int seconds, Observer observer) throws IOException {
        List<Agent> agents = new ArrayList<>();
        try (DemoNode demo = DemoNode.create(directory.resolve("demo"), start.minus(demoLead));
                Writer out = Files.newBufferedWriter(file)) {
            if (!demoLead.isZero()) {
                demo.step(demoLead);
            }
            for (String profile : profiles) {
                agents.add(new Agent("demo", profile));
                agents.add(new Agent("plain", profile));
            }
            for (; second <= seconds; second++) {
                makeTrouble();
                for (Agent agent : agents) {
                    run(agent, out, observer);
                }
                if (second % STEP == 0) {
                    demo.step(Duration.ofSeconds(STEP));
                }
            }
            out.write("# EOF\n");
        } finally {
            agents.forEach(Agent::stop);
        }
    }

    private void run(Agent agent, Writer out, Observer observer) throws IOException {
        boolean isPlain = agent.instance.equals("plain");
        if (isPlain && second == RESTART) {
            agent.stop();
            agent.node = open(agent.config);
        }
        if (isPlain || second % STEP == 0) {
            agent.node.tick();
        }
        if (second % SCRAPE_SECONDS == 0 && !(isPlain && second > GAP_START && second < GAP_END)) {
            agent.scrape(out);
            observer.scraped(agent.node.sampler(), second);
        }
    }

    private void makeTrouble() {
        // A single burst of 45 s, between two scrapes.
        long throttled = 10L * Math.max(0, Math.min(45, second - 3_005));
        plain.write(
                container("bursts"),
                "cpu.stat",
                PlainNode.cpuStat(second * 50_000L, second * 10L, throttled, throttled * 80_000));
        if (second % STEP == 0) {
            setMemory(container("leaks"), Math.min(85, 10 + second / 60.0));
            // One minute in four. The first stall makes the series exist, because the small profiles leave out zeros.
            boolean isStalled = second == 0 || (second > RECLAIM && (second - RECLAIM) / 60 % 4 == 0);
            stalledMicros += isStalled ? STEP * 400_000L : 0;
            String line = " avg10=0.00 avg60=0.00 avg300=0.00 total=" + stalledMicros + "\n";
            PlainNode.upwards(container("full"))
                    .forEach(at -> plain.write(at, "memory.pressure", "some" + line + "full" + line));
            plain.count(container("full"), Event.MAX, isStalled ? 1_000 : 0);
            waitForTheNode();
        }
        switch (second) {
            case FIRST_OOM -> kill(container("once"), container("once"));
            case OOM_IN_GAP -> kill(container("unseen"), container("unseen"));
            case 3_100 -> kill(KUBEPODS, container("victim"));
            case 3_300 -> {
                String deleted = podPath(PODS.size());
                plain.cgroup(deleted);
                kill(deleted, deleted);
                plain.remove(deleted);
            }
            default -> {}
        }
    }

    /** After the restart, each waits for half of the time: one for CPUs, and one because the kernel takes its pages. */
    private void waitForTheNode() {
        String line =
                " avg10=0.00 avg60=0.00 avg300=0.00 total=" + (1 + Math.max(0, second - RESTART) * 500_000L) + "\n";
        plain.write(container("starved"), "cpu.stat", PlainNode.cpuStat(second * 100_000L, 0, 0, 0));
        plain.write(container("starved"), "cpu.pressure", "some" + line + "full" + line);
        plain.write(container("robbed"), "memory.pressure", "some" + line + "full" + line);
        plain.write(podPath(PODS.indexOf("robbed")), "memory.pressure", "some" + line + "full" + line);
        plain.write(
                container("robbed"),
                "memory.stat",
                "anon 10485760\nfile 0\nshmem 0\ninactive_file 0\nactive_file 0\npgsteal " + second * 1_000L + "\n");
    }

    private void kill(String limit, String victim) {
        plain.count(limit, Event.OOM, 1);
        plain.count(victim, Event.OOM_KILL, 1);
    }
}
