package io.kubepods.lab.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.Diagnosed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.client.HttpExchange.Reply;
import io.kubepods.agent.kubernetes.pods.ApiPods;
import io.kubepods.agent.kubernetes.pods.PodEvents;
import io.kubepods.agent.kubernetes.pods.PodEvents.PodEvent;
import io.kubepods.agent.server.http.Request;
import io.kubepods.agent.server.http.Response;
import io.kubepods.agent.server.http.Route;
import io.kubepods.agent.support.SimulatedAgent;
import io.kubepods.agent.view.Routes;
import io.kubepods.diagnosis.tracking.OngoingProblem;
import io.kubepods.lab.exam.Recorder;
import io.kubepods.linux.cgroup.HeapCapacity;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.plugin.fetch.AgentFinder;
import io.kubepods.plugin.fetch.Agents;
import io.kubepods.plugin.fetch.Collector;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One agent and its API server during a replay. The plain variant does what the exam's agent did. A seeded one restarts its agent again and
 * again, and delays the updates of pods and Events. Times are monotonic, in milliseconds.
 */
final class Variant implements AutoCloseable {
    private static final int LONGEST_DELAY = 10_000;
    private static final int LONGEST_DOWNTIME = 10_000;
    private static final int LONGEST_UPTIME = 120_000;
    private static final int LATEST_INSTALLATION = 600_000;
    private static final int SUMMARY_INTERVAL = 60_000;
    private static final long NEVER = Long.MAX_VALUE;

    final SimulatedAgent agent;
    final RecordedCluster cluster = new RecordedCluster();
    /** The plugin's way to this variant. */
    final Collector collector;

    final Collector withoutAgents;
    /** The times at which the agent has stopped and started again. */
    final List<Downtime> downtimes = new ArrayList<>();

    /** The ids of the containers that a status had during any tick of the agent. */
    final Set<String> shownContainers = new HashSet<>();

    private final @Nullable Long seed;
    private final SimulatedNode node;
    private final Random random;
    private final Delay latePods;
    private final Delay lateEvents;
    private final Delay watch;
    private final int longestUptime;
    private final boolean isInstalledLate;
    private final boolean readsKubeletConfig;
    /** Equal requests at one moment share a response. */
    private final Map<String, Reply> replies = new HashMap<>();

    private ApiPods pods;
    private JsonNode kubeletConfig = MissingNode.getInstance();
    private String summary = "";
    private DiskSpace diskSpace = DiskSpace.OFF;
    private long startAt = NEVER;
    private long stopAt = NEVER;
    private long summaryAt;
    private long periodsAt;
    private int publishedEvents;
    private Instant installedAt = Instant.EPOCH;
    private @Nullable List<OngoingProblem> problems;

    record Downtime(Instant from, Instant to, boolean isCrash) {}

    /**
     * @param seed null for the plain variant
     * @param isInstalledLate true for an agent that is new on a node whose pods have been running for a while
     */
    Variant(SimulatedNode node, RecordedFiles files, @Nullable Long seed, boolean isInstalledLate) {
        this.isInstalledLate = isInstalledLate;
        this.seed = seed;
        this.node = node;
        random = new Random(
                new SplittableRandom(seed == null ? 0 : seed).nextLong()); // the first numbers of close seeds are alike
        latePods = delay();
        lateEvents = delay();
        watch = delay();
        longestUptime = isInstalledLate ? LATEST_INSTALLATION : LONGEST_UPTIME >> random.nextInt(3);
        readsKubeletConfig = seed != null && random.nextBoolean();
        pods = new ApiPods(node.clock::nanos);
        agent = new SimulatedAgent(
                node,
                node.root.resolve("state-" + seed),
                () -> node.samplerBuilder()
                        .files(_ -> files)
                        .directories(_ -> files)
                        .room(new HeapCapacity(Long.MAX_VALUE))
                        .build(pods.source()));
        agent.useDiskSpace(() -> diskSpace);
        withoutAgents = cluster.withoutAgents(node.clock);
        collector = new Collector(
                cluster, new Agents(cluster, new AgentFinder(), (_, path) -> get(path), (_, _) -> {}), node.clock);
    }

    private Delay delay() {
        return new Delay(random, isPlain() ? 0 : random.nextInt(LONGEST_DELAY));
    }

    boolean isPlain() {
        return seed == null;
    }

    /** True if the API server has a change of this pod that has not reached the agent yet. */
    boolean isWatchBehind(String podPath) {
        return watch.holds(change -> podPath.equals(change.path()));
    }

    Instant installedAt() {
        return installedAt;
    }

    /** Returns the series of the problem metric. */
    List<OngoingProblem> problems() {
        if (problems == null) {
            problems = agent.sampler()
                    .sample(_ -> Diagnosed.reports(agent.sampler()).problems());
        }
        return problems;
    }

    void receive(Recording.Line line, JsonNode content) {
        switch (line.type()) {
            case ADDED, MODIFIED, DELETED ->
                receive(new Change(content, line.type() == Recorder.Type.DELETED), line.time());
            case CONFIGZ -> kubeletConfig = readsKubeletConfig ? content.path("kubeletconfig") : kubeletConfig;
            case LOG ->
                cluster.logs.put(
                        content.path("id").asString(), content.path("text").asString());
            case SUMMARY -> summary = line.content();
            case AGENT_STARTED -> {
                startAt = line.time();
                installedAt = node.clock.instant();
                if (isInstalledLate) {
                    int delay = random.nextInt(LATEST_INSTALLATION);
                    startAt += delay;
                    downtimes.add(new Downtime(installedAt, installedAt.plusMillis(delay), true));
                }
            }
            default -> {}
        }
    }

    private void receive(Change change, long time) {
        boolean isOfStart = installedAt.equals(Instant.EPOCH); // the recording begins with all objects that exist
        if (change.kind().equals("Pod") && !isOfStart) {
            latePods.add(change, time);
        } else if (change.kind().equals("Event") && !isOfStart) {
            lateEvents.add(change, time);
        } else {
            cluster.apply(change);
        }
    }

    /** Call after each step of the kernel's recording. */
    void run(KernelPlayer.Step step, long now) throws IOException {
        replies.clear();
        problems = null;
        lateEvents.release(now, cluster::apply);
        latePods.release(now, change -> {
            cluster.apply(change);
            watch.add(change, now);
        });
        watch.release(now, this::showToAgent);
        if (step == KernelPlayer.Step.ROUND && now >= stopAt) {
            stop(now);
        }
        if (step == KernelPlayer.Step.ROUND && now >= startAt) {
            start(now);
        }
        // The recorder's own times vary a little.
        if (agent.isRunning() && now >= periodsAt - 50) {
            periodsAt = now + TimeUnit.NANOSECONDS.toMillis(agent.sampler().samplePeriods());
        }
        if (agent.isRunning() && step == KernelPlayer.Step.ROUND) {
            tick(now);
        }
        agent.events.subList(publishedEvents, agent.events.size()).forEach(this::publish);
    }

    private void showToAgent(Change change) {
        if (change.isOfScheduledPod()) {
            Pod pod = ApiPods.read(change.object());
            if (change.isDeletion()) {
                pods.remove(pod);
            } else {
                pods.put(pod);
            }
        }
    }

    private void start(long now) {
        pods = new ApiPods(node.clock::nanos);
        watch.clear();
        cluster.all("pods").forEach(pod -> showToAgent(new Change(pod, false)));
        pods.setNode(nodeStatus(), kubeletConfig);
        diskSpace = DiskSpace.unknown("the agent has not read it from the kubelet yet");
        summaryAt = now;
        agent.start();
        startAt = NEVER;
        stopAt = isPlain() ? NEVER : now + 1 + random.nextInt(longestUptime);
    }

    private void stop(long now) {
        boolean isCrash = random.nextInt(4) == 0;
        if (isCrash) {
            agent.crash();
        } else {
            agent.stop();
        }
        stopAt = NEVER;
        startAt = now + random.nextInt(LONGEST_DOWNTIME);
        downtimes.add(new Downtime(node.clock.instant(), node.clock.instant().plusMillis(startAt - now), isCrash));
    }

    private void tick(long now) throws IOException {
        if (now >= summaryAt && !summary.isEmpty()) {
            summaryAt = now + SUMMARY_INTERVAL;
            diskSpace = pods.readSummary(summary, nodeStatus(), kubeletConfig, node.clock.instant());
        }
        pods.expire();
        pods.source()
                .all()
                .forEach(pod -> shownContainers.addAll(pod.containers().keySet()));
        agent.tick();
    }

    private JsonNode nodeStatus() {
        return cluster.all("nodes").getFirst().path("status");
    }

    private void publish(PodEvent event) {
        ObjectNode json = JsonMapper.shared()
                .valueToTree(PodEvents.kubernetesEvent(event, event.message(), "node-lab", publishedEvents++));
        cluster.apply(new Change(json, false));
    }

    private Reply get(String path) throws IOException {
        if (!agent.isRunning()) {
            throw new IOException("the agent is not running");
        }
        Reply reply = replies.get(path);
        if (reply == null) {
            reply = answer(new QueryStringDecoder(path));
            replies.put(path, reply);
        }
        return reply;
    }

    private Reply answer(QueryStringDecoder uri) {
        try {
            Route route = new Routes(Diagnosed.of(agent.sampler()), "node-lab", "replay", "/metrics")
                    .byPath()
                    .get(uri.path());
            Response response = Objects.requireNonNull(route).answer(new Request(uri.path(), uri.parameters(), ""));
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            response.body().writeTo(body);
            HttpHeaders headers = new DefaultHttpHeaders();
            response.headers().forEach(headers::add);
            return new Reply(response.status(), headers, body.toString(UTF_8));
        } catch (Exception e) {
            throw new IllegalStateException(uri + " has failed", e);
        }
    }

    @Override
    public String toString() {
        return isPlain() ? "plain" : "seed " + seed;
    }

    @Override
    public void close() {
        agent.close();
    }
}
