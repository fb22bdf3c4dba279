package io.kubepods.agent.support;

import io.kubepods.Diagnosed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.kubernetes.pods.ApiPods;
import io.kubepods.agent.metrics.CadvisorMetrics;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.Profile;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.view.ExplainText;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.QuantityText;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The real agent on a simulated node, and a Prometheus that only keeps the scrapes. Times are seconds since the start. */
public final class AlertNode implements AutoCloseable {
    public final SimulatedNode node;
    public final SimulatedAgent agent;
    public final Path stateFile;

    /** Empty for a scrape that has failed. */
    public final List<List<Sample>> scrapes = new ArrayList<>();

    public final Instant start;
    public final int scrapeSeconds;
    private final Map<String, Pod> inApi = new LinkedHashMap<>();
    private final Map<String, Long> pressures = new HashMap<>();
    private final MetricSettings settings;
    final List<TestPod> running = new ArrayList<>();
    private final Set<Integer> failedScrapes = new HashSet<>();
    private final List<String> fromCadvisor = new ArrayList<>();
    private Function<PodSource, NodeSampler> samplers;
    private ApiPods pods;
    private NodeMetrics metrics;
    private boolean isApiUp = true;
    private boolean isScraperUp = true;
    private int second;
    private String allocatable = "";
    private int ids;

    /**
     * A series of kubepods_alert without a gap, apart from failed scrapes.
     *
     * @param firstToSet the value to set in its first scrape
     */
    public record Span(Map<String, String> labels, int from, int to, double lastValue, String firstToSet) {
        public String alert() {
            return labels.getOrDefault("alert", "");
        }
    }

    public AlertNode(Path directory, String profile, int scrapeSeconds) throws IOException {
        this.scrapeSeconds = scrapeSeconds;
        node = Diagnosed.nodeWithKubepods(directory);
        node.bootId("boot");
        start = node.clock.instant();
        pods = new ApiPods(node.clock::nanos);
        samplers = node::sampler;
        stateFile = Files.createDirectories(directory.resolve("state")).resolve("state.json");
        agent = new SimulatedAgent(node, stateFile, () -> samplers.apply(pods.source()));
        settings = new MetricSettings(Map.of("label_team", "team"), Profile.of(profile, List.of()), Set.of());
        agent.start();
        metrics = new NodeMetrics(Diagnosed.of(agent.sampler()), settings);
    }

    public int second() {
        return second;
    }

    /** Lets the API describe the node, with quantities as in a spec. */
    public void setSize(String cpu, String memory) {
        allocatable = "{cpu: '%s', memory: %s}".formatted(cpu, memory);
        describeNode();
    }

    private void describeNode() {
        if (!allocatable.isEmpty()) {
            pods.setNode(
                    YAMLMapper.shared().readTree("{capacity: %1$s, allocatable: %1$s}".formatted(allocatable)),
                    MissingNode.getInstance());
        }
    }

    /** Returns a pod that the test starts. */
    public TestPod create(String kind, String namespace, String name) {
        return new TestPod(this, namespace, name, kind);
    }

    /** Starts a pod of a StatefulSet, which has been running for an hour. */
    public TestPod run(String namespace, String name) {
        return new TestPod(this, namespace, name, "StatefulSet").start();
    }

    /** @param kind of its workload; "" for a build without an owner */
    public TestPod run(String kind, String namespace, String name) {
        return new TestPod(this, namespace, name, kind).start();
    }

    public TestPod runJob(String namespace, String name) {
        return new TestPod(this, namespace, name, "Job").start();
    }

    /** Starts a pod without limits. A request of 0 is none. */
    public TestPod runUnlimited(String kind, String namespace, String name, int requestMillis) {
        TestPod pod = new TestPod(this, namespace, name, kind);
        pod.main.setLimits(0, 0);
        pod.main.requestMillis = requestMillis;
        return pod.start();
    }

    /** Adds a wait of all tasks to a pressure file, whose averages are then those of this second. */
    public void addPressure(String cgroup, String file, long millis) {
        long total = pressures.merge(cgroup + "/" + file, 1_000 * millis, Long::sum);
        String percent = millis / 10 + ".00";
        String line = " avg10=" + percent + " avg60=" + percent + " avg300=" + percent + " total=" + total + "\n";
        node.write(cgroup, file, "some" + line + "full" + line);
    }

    /** Like {@link #run}, but with a second container. */
    public TestPod runWithSidecar(String namespace, String name) {
        return new TestPod(this, namespace, name, "StatefulSet").withSidecar().start();
    }

    /** Returns a pod of a StatefulSet whose containers are still being created. */
    public TestPod schedule(String namespace, String name) {
        return new TestPod(this, namespace, name, "StatefulSet").show();
    }

    int nextId() {
        return ++ids;
    }

    void put(Pod pod) {
        inApi.put(pod.uid(), pod);
        if (isApiUp) {
            pods.put(pod);
        }
    }

    void remove(Pod pod) {
        inApi.remove(pod.uid());
        if (isApiUp) {
            pods.remove(pod);
        }
    }

    public void setApiUp(boolean isUp) {
        isApiUp = isUp;
        if (isUp) {
            pods.connect(inApi.values());
        } else {
            pods.disconnect();
        }
    }

    public void setScraperUp(boolean isUp) {
        isScraperUp = isUp;
    }

    public boolean isScraped() {
        return isScraperUp && agent.isRunning();
    }

    public PodReport report(String pod) {
        return PodSearch.explain(Diagnosed.of(agent.sampler()), pod);
    }

    /** Returns the answer in one line. */
    public String explain(String pod) {
        return ExplainText.of(report(pod), 120).replaceAll("\\s+", " ");
    }

    /** Restarts the agent with another kind of sampler. */
    public void useSamplers(Function<PodSource, NodeSampler> factory) {
        samplers = factory;
        agent.stop();
        startAgent();
    }

    /** Sets the node's wall clock forward, or back if the step is negative. */
    public void stepClock(Duration step) {
        node.clock.setTime(node.clock.instant().plus(step));
    }

    /** A scrape by another Prometheus. */
    public List<Sample> scrapeNow() throws IOException {
        return ServedCounters.read(metrics, Format.TEXT);
    }

    /** The same metrics in another profile. */
    public List<Sample> scrapeAll() throws IOException {
        return ServedCounters.read(new NodeMetrics(Diagnosed.of(agent.sampler())), Format.TEXT);
    }

    public void startAgent() {
        pods = new ApiPods(node.clock::nanos);
        describeNode();
        setApiUp(isApiUp);
        agent.start();
        metrics = new NodeMetrics(Diagnosed.of(agent.sampler()), settings);
    }

    public void pass(int seconds) throws IOException {
        pass(seconds, 1);
    }

    /** Lets time pass with a tick in every tenth second. For hundreds of pods whose files do not change, because each tick reads them. */
    public void idle(int seconds) throws IOException {
        pass(seconds, 10);
    }

    private void pass(int seconds, int secondsPerTick) throws IOException {
        for (int i = 0; i < seconds; i++) {
            running.forEach(TestPod::work);
            node.clock.advanceSeconds(1);
            pods.expire();
            if (agent.isRunning() && i % secondsPerTick == 0) {
                agent.tick();
            }
            if (second++ % scrapeSeconds == 0) {
                scrape();
            }
        }
    }

    private void scrape() throws IOException {
        if (!isScraped()) {
            failedScrapes.add(scrapes.size());
        }
        List<Sample> samples = new ArrayList<>();
        if (isScraped()) {
            samples.addAll(scrapeNow());
        }
        if (isScraped() && !fromCadvisor.isEmpty()) {
            MetricSettings only =
                    new MetricSettings(Map.of(), Profile.of(settings.profile().name(), fromCadvisor), Set.of());
            List<Sample> all = ServedCounters.read(new CadvisorMetrics(agent.sampler(), node.clock, only), Format.TEXT);
            all.stream().filter(each -> fromCadvisor.contains(each.name())).forEach(samples::add);
        }
        scrapes.add(samples);
    }

    /** Adds this metric of /metrics/cadvisor to each later scrape. */
    public void scrapeFromCadvisor(String metric) {
        fromCadvisor.add(metric);
    }

    /** Runs the event at the start of each interval. */
    public void repeat(int times, int intervalSeconds, Runnable event) throws IOException {
        for (int i = 0; i < times; i++) {
            event.run();
            pass(intervalSeconds);
        }
    }

    /** Returns the value that a scrape recommends for an alert, as in a spec; "" if there is none. */
    public static String toSet(List<Sample> scrape, Sample alert) {
        return scrape.stream()
                .filter(each -> each.name().startsWith("kubepods_alert_recommended_")
                        && each.labels().equals(alert.labels()))
                .filter(each -> Double.isFinite(each.value()))
                .map(each -> each.name().endsWith("_bytes")
                        ? QuantityText.bytes((long) each.value())
                        : QuantityText.milliCpu(Math.round(1_000 * each.value())))
                .findAny()
                .orElse("");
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
                    spans.add(
                            new Span(sample.labels(), time, time, sample.value(), toSet(scrapes.get(scrape), sample)));
                }
                Span first = spans.get(index);
                spans.set(index, new Span(sample.labels(), first.from, time, sample.value(), first.firstToSet));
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
}
