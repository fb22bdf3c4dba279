package io.kubepods.agent;

import io.kubepods.agent.cli.Config;
import io.kubepods.agent.cli.Version;
import io.kubepods.agent.demo.DemoNode;
import io.kubepods.agent.metrics.AgentMetrics;
import io.kubepods.agent.metrics.CadvisorMetrics;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.metrics.exposition.MetricSource;
import io.kubepods.agent.server.access.WebSecurity;
import io.kubepods.agent.server.http.HttpServer;
import io.kubepods.agent.server.http.Route;
import io.kubepods.agent.state.FileThread;
import io.kubepods.agent.view.Example;
import io.kubepods.agent.view.Routes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The running agent: creates and connects files, model, tick loop, metrics and HTTP server.
 *
 * <p>The tick loop reads only the cheap files. A scrape reads all of them.
 */
public final class Agent implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Agent.class);

    private final Sources sources;
    private final TickLoop loop;
    private final Runnable afterTick;
    private final AgentMetrics agentMetrics;
    private final WebSecurity security;
    private final HttpServer server;

    private Agent(Config config, Runnable afterTick) throws IOException {
        this.afterTick = afterTick;
        sources = open(config);
        try {
            loop = new TickLoop(config.sampleInterval(), this::tick, sources::samplePeriods);
            security = new WebSecurity(
                    config.web().kubernetesAuth() ? sources.api : null,
                    config.web().configFile(),
                    new FileThread("web config file"));
            sources.diagnostics.alertOnImpairments(Impairments.of(sources, loop, security));
            agentMetrics = new AgentMetrics(
                    sources.sampler,
                    Version.NUMBER,
                    Version.COMMIT,
                    StatusFamilies.of(sources, loop, security, config.metrics()),
                    config.metrics().profile());
            sources.awaitSpecsForDowntime();
            server = HttpServer.start(config.web().listenAddress(), routes(config), security);
        } catch (IOException | RuntimeException e) {
            sources.close();
            throw e;
        }
    }

    /** Opens the files and connections of this node, or of the simulated node with {@code --demo}. */
    public static Sources open(Config config) throws IOException {
        return config.demo() ? new DemoSources(config, System::nanoTime) : new Sources(config);
    }

    /** Returns all routes by path: pages and JSON, the two paths of metrics, and the probes. */
    private Map<String, Route> routes(Config config) {
        MetricSettings settings = config.metrics();
        String metricsPath = config.web().telemetryPath();
        MetricSource nodeMetrics =
                new NodeMetrics(sources.diagnostics, settings, !config.web().privateReports());
        Probes probes = new Probes(loop, sources);

        List<Example> examples = config.demo() ? DemoNode.TOUR : List.of();
        Map<String, Route> routes = new HashMap<>(
                new Routes(sources.diagnostics, config.nodeName(), Version.NUMBER, metricsPath, examples).byPath());
        if (config.web().privateReports()) {
            routes.replaceAll((_, report) -> Route.loopbackOnly(report));
        }
        routes.put(metricsPath, metricsRoute(scrape -> {
            nodeMetrics.collect(scrape);
            agentMetrics.collect(scrape); // last, so that errors while reading the node are already counted
        }));
        routes.put(
                Config.Web.CADVISOR_PATH,
                metricsRoute(new CadvisorMetrics(sources.sampler, InstantSource.system(), settings)));
        routes.put(Config.Web.LIVENESS_PATH, Route.probe(_ -> probes.healthz()));
        routes.put(Config.Web.READINESS_PATH, Route.probe(_ -> probes.readyz()));
        return routes;
    }

    private static Route metricsRoute(MetricSource metrics) {
        return Route.scrape(request -> Format.answer(request, metrics));
    }

    private void tick() {
        agentMetrics.measure(sources::tick);
        afterTick.run();
    }

    /** Starts an agent that shares its JVM with other code, and therefore never forces a garbage collection. */
    public static Agent start(Config config) throws IOException {
        return start(config, () -> {});
    }

    static Agent start(Config config, Runnable afterTick) throws IOException {
        Agent agent = new Agent(config, afterTick);
        agent.loop.start();
        if (config.web().privateReports() && !agent.server.listensOnLoopback()) {
            log.warn(
                    "No client can get pages or JSON: --web.private-reports serves them only on 127.0.0.1 and ::1, but"
                            + " --web.listen-address is {}. Leave out the host to listen on all addresses, or set"
                            + " --web.private-reports=false.",
                    config.web().listenAddress());
        }
        return agent;
    }

    public InetSocketAddress address() {
        return server.address();
    }

    public Set<String> paths() {
        return server.paths();
    }

    @Override
    public void close() {
        server.close();
        loop.close();
        agentMetrics.close();
        sources.close();
    }
}
