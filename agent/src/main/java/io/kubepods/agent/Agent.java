package io.kubepods.agent;

import io.kubepods.agent.access.WebSecurity;
import io.kubepods.agent.exposition.Families;
import io.kubepods.agent.exposition.Family;
import io.kubepods.agent.exposition.Format;
import io.kubepods.agent.exposition.MetricSource;
import io.kubepods.agent.http.HttpServer;
import io.kubepods.agent.http.Request;
import io.kubepods.agent.http.Response;
import io.kubepods.agent.http.Route;
import io.kubepods.agent.kube.ApiException.Reason;
import io.kubepods.agent.logging.Logging;
import io.kubepods.agent.metrics.AgentMetrics;
import io.kubepods.agent.metrics.CadvisorMetrics;
import io.kubepods.agent.metrics.MetricGroup;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.pods.PodEvents;
import io.kubepods.agent.pods.PodWatcher;
import io.kubepods.agent.pods.PodsFile;
import io.kubepods.agent.view.AdviceApi;
import io.kubepods.agent.view.AdvicePage;
import io.kubepods.agent.view.ExplainApi;
import io.kubepods.agent.view.NodeJson;
import io.kubepods.agent.view.NodePage;
import io.kubepods.agent.view.OomApi;
import io.kubepods.agent.view.PodPage;
import io.kubepods.oom.OomIncident;
import io.kubepods.sampler.NodeSampler;
import io.kubepods.sampler.NodeSampler.Status;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The running agent: creates and connects files, model, tick loop, metrics and HTTP server.
 *
 * <p>The tick loop reads only the cheap files. A scrape reads all of them.
 */
final class Agent implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Agent.class);

    /** If no tick began for this long, the agent hangs. */
    private static final Duration MAX_TICK_AGE = Duration.ofMinutes(2);

    /** The same path as in the kubelet. */
    static final String CADVISOR_PATH = "/metrics/cadvisor";

    /** Paths besides that of the metrics. Paths below {@code /api/} are also taken. */
    static final Set<String> OTHER_PATHS =
            Set.of("/", "/pod", "/node.css", "/node.js", "/icon.svg", "/healthz", "/readyz", CADVISOR_PATH);

    private final Node node;
    private final MetricSource nodeMetrics;
    private final MetricSource cadvisor;
    private final TickLoop loop;
    private final AgentMetrics agentMetrics;
    private final WebSecurity security;
    private final HttpServer server;
    private final Config config;

    private Agent(Config config) throws IOException {
        this.config = config;
        node = new Node(config);
        try {
            loop = new TickLoop(config.sampleInterval(), this::tick, node::samplePeriods);
            nodeMetrics = config.metrics()
                    .enabled(new NodeMetrics(node.sampler, config.metrics().podLabels()));
            Set<MetricGroup> disabled = config.metrics().disabled();
            node.sampler.skip(disabled.contains(MetricGroup.DISK), disabled.contains(MetricGroup.NETWORK));
            cadvisor = config.metrics().enabled(new CadvisorMetrics(node.sampler));
            Config.Kube kube = config.kube();
            security = new WebSecurity(
                    kube != null && config.web().kubernetesAuth() ? kube.server() : null,
                    config.web().configFile(),
                    new FileThread("web config file"));
            agentMetrics = new AgentMetrics(node.sampler, Main.version(), families(node, loop, security));
            server = HttpServer.start(
                    config.web().listenAddress(),
                    Map.ofEntries(
                            Map.entry(config.web().telemetryPath(), this::metrics),
                            Map.entry(CADVISOR_PATH, this::cadvisor),
                            Map.entry("/api/v1/node", request -> NodeJson.of(NodeJson.json(node.sampler))),
                            Map.entry("/api/v1/oom", request -> OomApi.of(node.sampler.ooms())),
                            Map.entry("/api/v1/explain", this::explain),
                            Map.entry("/api/v1/advice", request -> NodeJson.of(advice())),
                            Map.entry("/healthz", Route.probe(this::healthz)),
                            Map.entry("/readyz", Route.probe(this::readyz)),
                            Map.entry("/", this::page),
                            Map.entry("/pod", this::pod),
                            Map.entry("/node.css", asset("node.css", "text/css")),
                            Map.entry("/node.js", asset("node.js", "text/javascript")),
                            Map.entry("/icon.svg", asset("icon.svg", "image/svg+xml"))),
                    security);
        } catch (IOException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    /** Metrics of the parts that do not belong to the sampler. */
    private static List<Family<Status>> families(Node node, TickLoop loop, WebSecurity security) {
        Families<Status> all = new Families<>("kubepods_agent_");
        all.add("tick_lag_seconds", status -> loop.lagSeconds())
                .help("Delay between the planned and the actual start of the last tick.");
        all.add("tick_failures_total", status -> loop.failures())
                .help("Ticks that failed because of a bug in the agent.");
        all.add("ticks_skipped_total", status -> loop.skipped())
                .help("Ticks skipped because earlier ones took too long.");
        PodsFile pods = node.pods;
        if (pods != null) {
            all.add("pods_file_errors_total", status -> pods.errors())
                    .help("Changes of the pods file that could not be read. The agent keeps the pods from before.");
        }
        PodWatcher watcher = node.watcher;
        if (watcher != null) {
            all.add("pod_watch_up", status -> watcher.isUp() ? 1 : 0)
                    .help("1 while the watch on the API server is connected.");
            all.add("pod_watch_last_event_timestamp_seconds", status -> {
                        long millis = watcher.lastEventMillis();
                        return millis == 0 ? Double.NaN : millis / 1e3;
                    })
                    .help("Time of the last list, event or bookmark from the API server. Bookmarks arrive about once a"
                            + " minute.");
            all.add("pod_watch_errors_total", "reason")
                    .help("Problems with the API server. The agent keeps the known names and tries again.");
            for (Reason reason : Reason.values()) {
                all.with(reason.label(), status -> watcher.errors(reason));
            }
        }
        StateFile state = node.state;
        if (state != null) {
            all.add("state_file_errors_total", status -> state.errors())
                    .help("Failed writes of the state file, and ticks in which a write hung. The agent keeps trying.");
        }
        PodEvents events = node.events;
        if (events != null) {
            all.add("events_failed_total", status -> events.failed())
                    .help("Events on pods that the API server did not accept.");
        }
        all.add("kmsg_up", status -> node.kernelLog.isOpen() ? 1 : 0)
                .help("1 while the kernel log is readable. It names the victims of OOM kills and the limit that was"
                        + " hit.");
        all.amount("kmsg_records_lost_total", status -> node.sampler.lostLogRecords())
                .help("Kernel log records that were overwritten before the agent read them.");
        all.add("web_config_errors_total", status -> security.configErrors())
                .help("Changes of the web config file, or of files it names, that were rejected. The previous"
                        + " configuration stays active.");
        all.add("web_config_rejected", status -> security.isConfigRejected() ? 1 : 0)
                .help("1 while the latest version of the web config file, or of a file it names, is rejected.");
        all.add("web_auth_failures_total", status -> security.authFailures())
                .help("Failed requests to the API server to authorize a client.");
        return all.toList();
    }

    private void tick() {
        agentMetrics.measure(() -> node.tick(config));
    }

    static Agent start(Config config) throws IOException {
        Agent agent = new Agent(config);
        agent.loop.start();
        return agent;
    }

    /** Serves until the process is asked to stop. */
    static void run(Config config) throws IOException, InterruptedException {
        Agent agent = start(config);
        Runtime.getRuntime().addShutdownHook(new Thread(agent::stop, "stop"));
        log.info(
                "kubepods-exporter {} serves {} of {} on {}",
                Main.version(),
                config.web().telemetryPath(),
                config.demo() ? "a simulated node" : "this node",
                text(agent.server.address()));
        if (config.demo() && config.web().configFile() == null) {
            log.info("Open http://{} in a browser.", text(agent.server.address()));
        }
        Thread.currentThread().join(); // until stop() ends the process
    }

    /** Exits with 0 after SIGTERM. The JVM's 143 would be a failure for systemd. */
    private void stop() {
        close();
        Logging.flush();
        Runtime.getRuntime().halt(0);
    }

    private static String text(InetSocketAddress address) {
        String host = address.getAddress().isAnyLocalAddress() ? "::" : address.getHostString();
        return NetUtil.toSocketAddressString(host, address.getPort());
    }

    /** Reads the node once and prints its metrics in the text format. */
    static void snapshot(Config config, OutputStream out) throws IOException, InterruptedException {
        try (Node node = new Node(config);
                NodeSampler sampler = node.sampler) {
            node.awaitNames();
            Format.TEXT.write(
                    config.metrics()
                            .enabled(new NodeMetrics(sampler, config.metrics().podLabels())),
                    out);
            out.flush();
        }
    }

    InetSocketAddress address() {
        return server.address();
    }

    Set<String> paths() {
        return server.paths();
    }

    private Response metrics(Request request) {
        return Format.answer(
                request,
                scrape -> {
                    nodeMetrics.collect(scrape);
                    agentMetrics.collect(scrape); // last, so that errors while reading the node are already counted
                },
                node.sampler.status().roomIsScarce());
    }

    private Response cadvisor(Request request) {
        return Format.answer(request, cadvisor, node.sampler.status().roomIsScarce());
    }

    private ObjectNode advice() {
        return node.sampler.sample(model -> AdviceApi.json(model, node.sampler.ooms(), node.sampler::pod));
    }

    /** {@code ?view=advice} shows recommended requests and limits. */
    private Response page(Request request) {
        return request.query().getOrDefault("view", List.of()).contains("advice")
                ? AdvicePage.of(advice())
                : NodePage.of(
                        NodeJson.json(node.sampler),
                        node.sampler.ooms(),
                        request,
                        config.nodeName(),
                        Main.version(),
                        config.web().telemetryPath());
    }

    private Response explain(Request request) {
        return node.sampler.sampleConnectionsToo(model -> ExplainApi.answer(model, node.sampler.ooms(), request));
    }

    /** {@code ?name=shop/order-api}. */
    private Response pod(Request request) {
        String name = String.join("", request.query().getOrDefault("name", List.of()));
        if (name.isEmpty()) {
            return Response.text(400, "Add the name of a pod: /pod?name=shop/order-api");
        }
        return node.sampler.sampleConnectionsToo(model -> {
            List<OomIncident> ooms = node.sampler.ooms();
            return PodPage.of(NodeJson.json(model, node.sampler), ooms, name, ExplainApi.explain(model, ooms, name));
        });
    }

    private static Route asset(String name, String contentType) {
        return Route.immediate(request -> NodePage.asset(name, contentType));
    }

    private Response healthz(Request request) {
        return loop.isAlive(MAX_TICK_AGE)
                ? Response.text(200, "ok")
                : Response.text(503, "The node's files have not been read for two minutes. See the agent's log.");
    }

    private Response readyz(Request request) {
        if (!loop.hasTicked()) {
            return Response.text(503, "The node's files have not been read yet.");
        }
        return node.isDoneWaitingForNames()
                ? Response.text(200, "ok")
                : Response.text(503, "Waiting for pod names from the API server.");
    }

    @Override
    public void close() {
        server.close();
        loop.close();
        agentMetrics.close();
        security.close();
        node.close();
    }
}
