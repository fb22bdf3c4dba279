package io.kubepods.agent.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubepods.agent.Agent;
import io.kubepods.agent.Main;
import io.kubepods.agent.cli.Commands;
import io.kubepods.agent.cli.Config;
import io.kubepods.agent.cli.Launcher;
import io.kubepods.agent.cli.LocalNode;
import io.kubepods.agent.logging.Logging;
import io.kubepods.agent.support.CapturedLog;
import io.kubepods.agent.support.ConfigBuilder;
import io.kubepods.agent.support.Fixtures;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/** What the tenants of a node can do with the port of a whole agent. Other addresses of 127.0.0.0/8 stand for their pods. */
@Tag("stress")
class SharedAgentTest {
    private static final Path NODE = Fixtures.node("worked-examples");
    private static final String PRIVATE = "--web.private-reports";
    private static final Set<String> OPEN = Set.of("/metrics", "/metrics/cadvisor", "/healthz", "/readyz");

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final List<Agent> agents = new ArrayList<>();

    private int run(Map<String, String> environment, String commandLine) {
        Launcher launcher = new Launcher() {
            @Override
            public LocalNode open(Config config) throws IOException {
                return new Main().open(config);
            }

            @Override
            public void serve(Config config) throws IOException {
                agents.add(Agent.start(config));
            }
        };
        PrintStream out = new PrintStream(output, true, UTF_8);
        return Commands.run(launcher, commandLine.split(" ", -1), environment, out, out);
    }

    /** Returns the port. */
    private int start(Map<String, String> environment, String flags) {
        String files =
                " --path.cgroupfs=%1$s/sys/fs/cgroup --path.procfs=%1$s/proc --path.kmsg=%1$s/kmsg --pods.file=%1$s/pods.json";
        assertEquals(0, run(environment, flags + files.formatted(NODE)), () -> output.toString(UTF_8));
        return agents.getFirst().address().getPort();
    }

    @AfterEach
    void stop() {
        agents.forEach(Agent::close);
        Logging.configure(Level.INFO, Logging.Format.LOGFMT); // serve has stopped the log
    }

    private static Wire connect(String from, String to, int port) throws IOException {
        return new Wire(new InetSocketAddress(to, port), new InetSocketAddress(from, 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void metricsNameKilledProcessesOnlyIfReportsAreOpen(boolean isPrivate) throws IOException {
        assertEquals(
                0,
                run(Map.of(), "--demo --web.listen-address=127.0.0.1:0" + (isPrivate ? "" : " " + PRIVATE + "=false")));
        try (Wire wire =
                connect("127.0.0.1", "127.0.0.1", agents.getFirst().address().getPort())) {
            String metrics = wire.send(
                            "GET /metrics HTTP/1.1\nHost: localhost\nAccept: application/openmetrics-text\n\n")
                    .read()
                    .body();
            assertTrue(metrics.contains("kubepods_ooms_total{"));
            assertEquals(!isPrivate, metrics.contains(" # {command="));
        }
    }

    @Test
    void scrapesAndProbesSucceedWhileManyClientsAskForPages() throws IOException {
        int port = start(Map.of(), "--web.listen-address=127.0.0.1:0");
        List<Wire> crowd = new ArrayList<>();
        try (Wire scraper = connect("127.0.0.1", "127.0.0.1", port)) {
            for (int i = 0; i < 200; i++) {
                crowd.add(connect("127.0.0.1", "127.0.0.1", port));
            }
            for (int round = 0; round < 3; round++) {
                for (int i = 0; i < crowd.size(); i++) {
                    crowd.get(i).get("/pod?name=shop/order-api&client=" + i);
                }
                for (String path : List.of("/metrics", "/metrics/cadvisor", "/healthz")) {
                    assertEquals(200, scraper.get(path).read().status(), path);
                }
            }
        } finally {
            for (Wire wire : crowd) {
                wire.close();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, 127.0.0.1, true",
        "::1, ::1, true",
        "127.0.0.6, 127.0.0.1, false",
        "127.0.0.1, 127.0.0.2, false",
        "127.0.0.2, 127.0.0.2, false"
    })
    void privateReportsAreForLoopbackOnly(String from, String to, boolean getsReports) throws IOException {
        assumeTrue(!to.equals("::1") || NetworkInterface.getByInetAddress(InetAddress.getByName(to)) != null);
        int port = start(Map.of(), "--web.listen-address=:0");
        try (Wire wire = connect(from, to, port)) {
            for (String path : agents.getFirst().paths()) {
                Wire.Reply reply = wire.send("GET " + path + "?pod=order-api&name=order-api HTTP/1.1\nHost: localhost\n"
                                + "X-Forwarded-For: 127.0.0.1\nForwarded: for=127.0.0.1\n\n")
                        .read();
                if (!getsReports && !OPEN.contains(path)) {
                    assertEquals(403, reply.status(), path);
                    assertTrue(reply.body().matches(".*kubectl kubepods.*" + PRIVATE + "=false.*\\.\n"), reply.body());
                } else if (!path.equals("/readyz") || reply.status() != 503) { // before the first tick
                    assertEquals(200, reply.status(), path);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        ", /api/v1/oom, 403",
        "false, /api/v1/oom, 200",
        "true, /api/v1/oom, 403",
        "true, /api/v1/%6fom, 403",
        "true, http://localhost/, 403",
        "true, /other, 200"
    })
    void theVariableSetsItToo(@Nullable String value, String path, int status) throws IOException {
        int port = start(
                value == null ? Map.of() : Map.of("KUBEPODS_WEB_PRIVATE_REPORTS", value),
                "--web.listen-address=127.0.0.1:0 --web.telemetry-path=/other");
        try (Wire wire = connect("127.0.0.2", "127.0.0.1", port)) {
            assertEquals(status, wire.get(path).read().status());
        }
    }

    @Test
    void localCommandsGetPrivateReports() {
        int port = start(Map.of(), "--web.listen-address=:0");
        for (String host : List.of("", "0.0.0.0", "[::]", "localhost")) {
            assertEquals(0, run(Map.of(), "top --once --web.listen-address=" + host + ":" + port), host);
        }

        assertEquals(1, run(Map.of(), "top --once --web.listen-address=127.0.0.2:" + port));
        assertTrue(output.toString(UTF_8).contains("kubectl port-forward."), output.toString(UTF_8));
    }

    @Test
    void anAddressWithoutLoopbackIsLogged() throws IOException {
        Config.Web web = new Config.Web(ListenAddress.parse("127.0.0.2:0"), "/metrics", null, false, true);
        try (CapturedLog log = new CapturedLog(Agent.class)) {
            agents.add(Agent.start(new ConfigBuilder(NODE).web(web).build()));

            assertTrue(log.lines().toString().contains("No client can get pages or JSON"), log.lines()::toString);
        }
    }
}
