package io.kubepods.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.kubepods.PlainNode;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.agent.state.StateFile;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.RunningJar;
import io.kubepods.lab.Releases;
import io.kubepods.plugin.SimulatedCluster;
import io.kubepods.plugin.SimulatedCluster.Result;
import io.kubepods.sampler.SavedState;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** This version with the jars of the released commits. {@code agent/lab/build-releases} builds them. */
class ReleasesLiveTest {

    private static final List<String> FORMATS = List.of("text", "wide", "json", "yaml");

    /** From this release on, agents say what they can do, and plugins have today's package. */
    private static final String WITH_ABILITIES = "1ed7e784";

    private static final String WITH_TERMINATIONS = "493012cb";

    @TempDir
    private Path directory;

    static List<String> all() {
        return Releases.since("7c3463d");
    }

    static List<String> withPlugin() {
        return Releases.since("493012cb");
    }

    static List<String> withSavedAlerts() {
        return Releases.since("6b058f06");
    }

    private static Path jar(String commit) {
        return Releases.file(commit + ".jar");
    }

    private static List<String> command(String commit, String... arguments) {
        List<String> command = RunningJar.command(arguments);
        command.set(2, jar(commit).toString());
        command.add(1, "-XX:TieredStopAtLevel=1");
        return command;
    }

    private static JsonNode get(RunningJar agent, String report) throws IOException {
        return JsonMapper.shared().readTree(agent.get("/api/v1/" + report));
    }

    /** Adds the agent and its running pods, and returns their names. */
    private static List<String> add(RunningJar agent, SimulatedCluster cluster) throws IOException {
        cluster.addAgent("oak", agent.port(), "HTTP");
        List<String> pods = get(agent, "node")
                .path("containers")
                .valueStream()
                .map(each -> each.path("namespace").asString() + "/"
                        + each.path("pod").asString())
                .filter(pod -> !pod.startsWith("/"))
                .distinct()
                .toList();
        for (String pod : pods) {
            String[] name = pod.split("/", -1);
            cluster.addPod(name[1].replaceFirst("-.*", ""), name[1], "oak", "")
                    .withObject("/metadata")
                    .put("namespace", name[0]);
        }
        assertTrue(pods.size() > 5, pods::toString);
        return pods;
    }

    @ParameterizedTest
    @MethodSource("withPlugin")
    void aReleasedPluginReadsThisAgent(String commit) throws Exception {

        try (RunningJar agent = RunningJar.startWith("-XX:TieredStopAtLevel=1", "--demo");
                SimulatedCluster cluster = new SimulatedCluster(directory);
                URLClassLoader released = releasedPlugin(commit)) {
            List<String> commands = new ArrayList<>(List.of("top -A", "incidents -A", "advise -A"));
            add(agent, cluster).forEach(pod -> commands.add("explain " + pod));

            for (String command : commands) {
                for (String format : FORMATS) {
                    run(released, cluster, command + " -o " + format).exits(0);
                }
            }

            run(released, cluster, "top -A").has("shop/cart-.*always at");
            run(released, cluster, "incidents -A")
                    .has("oom:container_limit .*shop/checkout-|Pod shop/checkout-.*\n.*OOM-killed");
            run(released, cluster, "explain deploy/cart").has("always at its CPU limit of 200m");
            run(released, cluster, "explain deploy/checkout").has("OOM");
            assertTrue(pageOfReleasedPlugin(commit, cluster, "deploy/cart").contains("shop/cart-"));
        }
    }

    private static String mainClass(String commit) {
        return Releases.isAtLeast(commit, WITH_ABILITIES)
                ? "io.kubepods.plugin.Plugin"
                : "io.kubepods.agent.plugin.Plugin";
    }

    /** The template is Guaranteed, so a plugin that finds the raise also raises the request. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bothPluginsGiveTheSameFixes(boolean isAgentReleased) throws Exception {
        try (RunningJar demo = isAgentReleased
                        ? RunningJar.of(command("1ed7e784", "--demo"))
                        : RunningJar.startWith("-XX:TieredStopAtLevel=1", "--demo");
                SimulatedCluster cluster = new SimulatedCluster(directory);
                URLClassLoader released = releasedPlugin("1ed7e784")) {
            for (String name : List.of("cart", "search", "checkout")) {
                String report = demo.get("/api/v1/explain?pod=shop/" + name);
                String spec = "containers: [{name: " + name
                        + ", resources: {requests: {cpu: 200m, memory: 256Mi}, limits: {cpu: 200m, memory: 256Mi}}}]";
                cluster.addAgent(name, Map.of("/api/v1/explain", report, "/api/v1/advice", demo.get("/api/v1/advice")));
                cluster.addPod(
                        name, JsonMapper.shared().readTree(report).path("pod").asString(), name, spec);
                cluster.addDeployment(name, spec);
                String explain =
                        "explain deploy/" + name + " -o json --kubeconfig " + cluster.environment.get("KUBECONFIG");
                JsonNode expected = run(released, cluster, explain).json().at("/pods/0/problems/0");
                JsonNode actual = cluster.run(explain)
                        .has("set resources.*--requests")
                        .json()
                        .at("/pods/0/problems/0");
                // The released plugin leaves out the remark that a value is an estimate, and keeps a clause that only
                // explains the raise.
                String fix = expected.required("fix").asString().replace(", so that it covers the bursts", "");
                assertTrue(actual.path("fix").asString().startsWith(fix), name);
                List.of("edits", "commands")
                        .forEach(field -> assertEquals(expected.required(field), actual.path(field), name));
            }
        }
    }

    /** In this JVM, because a process for each command would take minutes. */
    private static URLClassLoader releasedPlugin(String commit) throws IOException {
        return new URLClassLoader(
                commit, new URL[] {jar(commit).toUri().toURL()}, ClassLoader.getPlatformClassLoader());
    }

    private static Result run(ClassLoader plugin, SimulatedCluster cluster, String commandLine)
            throws ReflectiveOperationException {
        Method run = plugin.loadClass(mainClass(plugin.getName()))
                .getMethod("run", List.class, Map.class, PrintStream.class, PrintStream.class, boolean.class);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        List<String> arguments = List.of((commandLine + " --request-timeout=10m").split(" ", -1));
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(plugin);
        try {
            int code = (int) run.invoke(null, arguments, cluster.environment, out, out, false);
            return new Result(code, bytes.toString(UTF_8), "");
        } finally {
            Thread.currentThread().setContextClassLoader(own);
        }
    }

    private static String pageOfReleasedPlugin(String commit, SimulatedCluster cluster, String pod) throws IOException {
        String java = RunningJar.command().get(0);
        ProcessBuilder builder = new ProcessBuilder(
                java, "-cp", jar(commit).toString(), mainClass(commit), "open", pod, "--request-timeout=10m");
        builder.environment().putAll(cluster.environment);
        Process open = builder.redirectErrorStream(true).start();
        try (BufferedReader said = open.inputReader(UTF_8);
                InputStream page =
                        URI.create(said.readLine().split(" ", -1)[1]).toURL().openStream()) {
            return new String(page.readAllBytes(), UTF_8);
        } finally {
            open.destroyForcibly();
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void thisPluginReadsAReleasedAgent(String commit) throws Exception {
        try (RunningJar agent = RunningJar.of(command(commit, "--demo"));
                SimulatedCluster cluster = new SimulatedCluster(directory)) {
            Wait.until("an OOM kill", () -> !get(agent, "oom").path("incidents").isEmpty());
            Wait.until("throttling", () -> agent.get("/api/v1/node").matches("(?s).*\"cart\",[^}]*throttled in.*"));
            List<String> commands = new ArrayList<>(List.of("top -A", "incidents -A"));
            add(agent, cluster).forEach(pod -> commands.add("explain " + pod));
            for (String command : commands) {
                FORMATS.forEach(format -> cluster.run(command + " -o " + format).exits(0));
            }

            cluster.run("top -A").has("shop/cart-.*(throttled|always at)");
            cluster.run("incidents -A").has("OOM");
            Result cart =
                    cluster.run("explain deploy/cart").has(commit.equals("7c3463d") ? "older\\s+agent" : "throttled");
            boolean lacksAbilities = !Releases.isAtLeast(commit, WITH_ABILITIES);
            assertEquals(lacksAbilities, cart.out().contains("Not checked"), cart.out());

            Result advice = cluster.run("advise -A");
            if (commit.equals("7c3463d")) {
                advice.has("oak: .*upgrade it");
            } else {
                advice.exits(0);
            }
        }
    }

    private PlainNode nodeWithOnePod() throws IOException {
        PlainNode node = PlainNode.withKubepods(directory.resolve("node"));
        node.bootId("the-boot");
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 8000000 kB\nMemAvailable: 6000000 kB\n");
        node.add(PlainNode.uid(1), PlainNode.id(1));
        node.oomKills(PlainNode.uid(1), PlainNode.id(1), 0);
        node.writePods(Stream.of("""
                {"kind": "Pod", "metadata": {"namespace": "shop", "name": "web-0", "uid": "%s"}, "spec": {"containers": [{"name": "c", "resources": {"requests": {"memory": "1Gi"}}}]},
                 "status": {"containerStatuses": [{"name": "c", "containerID": "containerd://%s"}]}}
                """.formatted(PlainNode.uid(1), PlainNode.id(1))), Instant.EPOCH);
        return node;
    }

    /** The store says that 100M were enough for a week. */
    @ParameterizedTest
    @CsvSource({"100, 1Gi → 100M", "1020, 1Gi +no advice.*problem"})
    void noPluginLowersWhatHasAProblem(long usedMib, String expected) throws Exception {
        PlainNode node = nodeWithOnePod();
        String container = PlainNode.containerPath(PlainNode.uid(1), PlainNode.id(1));
        node.write(container, "memory.max", (1L << 30) + "\n");
        node.write(container, "memory.current", (usedMib << 20) + "\n");
        node.write(container, "memory.stat", "anon " + (usedMib << 20) + "\nfile 0\ninactive_file 0\nactive_file 0\n");
        byte[] week = """
                {"status": "success", "data": {"result": [{"value": [0, "1e8"],
                  "metric": {"namespace": "shop", "workload_kind": "Deployment", "workload": "web", "container": "c"}}]}}""".getBytes(UTF_8);
        HttpServer store = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        store.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, week.length);
            exchange.getResponseBody().write(week);
            exchange.close();
        });
        store.start();
        try (RunningJar agent = RunningJar.startWith("-XX:TieredStopAtLevel=1", node.flags());
                SimulatedCluster cluster = new SimulatedCluster(directory);
                URLClassLoader released = releasedPlugin("493012cb");
                URLClassLoader later = releasedPlugin("91f658b8")) {
            Wait.until("the pod's name", () -> agent.get("/metrics").contains("pod=\"web-0\""));
            cluster.addAgent("oak", agent.port(), "HTTP");
            cluster.addPod("web", "web-0", "oak", "containers: [{name: c, resources: {requests: {memory: 1Gi}}}]");
            String advise = "advise -o wide --prometheus http://127.0.0.1:"
                    + store.getAddress().getPort();

            run(released, cluster, advise).has("requests.memory +" + expected);
            run(later, cluster, advise).has("requests.memory +" + expected);
            cluster.run(advise).has("requests.memory +" + expected);
        } finally {
            store.stop(0);
        }
    }

    @Test
    void aRollbackKeepsTheStateFile() throws Exception {
        PlainNode node = nodeWithOnePod();
        Path state = directory.resolve("state.json");
        writeStateOfDemo(StateFile.open(state, node.procfs));
        String[] flags = Stream.concat(Stream.of(node.flags()), Stream.of("--state.file=" + state))
                .toArray(String[]::new);

        List<String> ooms;
        List<String> ends;
        List<String> oomCounts;
        List<String> endCounts;
        try (RunningJar agent = RunningJar.startWith("-XX:TieredStopAtLevel=1", flags)) {
            Wait.until("the pod's name", () -> agent.get("/metrics").contains("pod=\"web-0\""));
            node.oomKills(PlainNode.uid(1), PlainNode.id(1), 1);
            Wait.until("the kill", () -> agent.get("/api/v1/terminations").contains("web-0"));
            ooms = records(get(agent, "oom").path("incidents"));
            ends = records(get(agent, "terminations").path("terminations"));
            oomCounts = counts(agent, "container_oom_kills");
            endCounts = counts(agent, "(container_terminations|pod_evictions)");
            agent.stop();
        }
        assertTrue(ooms.size() > 1 && ends.size() > 5 && oomCounts.size() > 1 && endCounts.size() > 5);

        byte[] written = Files.readAllBytes(state);
        assertFalse(
                JsonMapper.shared().readTree(written).at("/ooms/scraped/series").isEmpty());
        assertTrue(new String(written, UTF_8).contains("\"alert\":\"oom\""));
        for (String commit : all()) {
            Files.write(state, written);
            try (RunningJar agent = RunningJar.of(command(commit, flags))) {
                assertEquals(oomCounts, counts(agent, "container_oom_kills"), commit);
                assertEquals(ooms, records(get(agent, "oom").path("incidents")), commit);
                if (Releases.isAtLeast(commit, WITH_TERMINATIONS)) {
                    assertEquals(ends, records(get(agent, "terminations").path("terminations")));
                    assertEquals(endCounts, counts(agent, "(container_terminations|pod_evictions)"));
                }
            }
        }
    }

    /** Each agent adds a kill to the same alert. There are more kills than a container keeps timelines. */
    @ParameterizedTest
    @MethodSource("withSavedAlerts")
    void anAlertSurvivesARollbackAndTheNextUpgrade(String commit) throws Exception {
        PlainNode node = nodeWithOnePod();
        String[] flags = Stream.concat(
                        Stream.of(node.flags()), Stream.of("--state.file=" + directory.resolve("state.json")))
                .toArray(String[]::new);
        List<String> before = List.of();
        int kills = 6;
        for (List<String> command :
                List.of(RunningJar.command(flags), command(commit, flags), RunningJar.command(flags))) {
            try (RunningJar agent = RunningJar.of(command)) {
                Wait.until("the pod's name", () -> agent.get("/metrics").contains("pod=\"web-0\""));
                assertEquals(before, oomAlerts(agent));
                node.oomKills(PlainNode.uid(1), PlainNode.id(1), ++kills);
                String value = ".* " + kills + "(\\.0)?";
                Wait.until("the kill's alert", () -> oomAlerts(agent).stream().anyMatch(line -> line.matches(value)));
                assertEquals(kills, get(agent, "oom").path("incidents").size());
                assertTrue(counts(agent, "container_oom_kills").get(0).matches(value));
                before = oomAlerts(agent);
                assertEquals(1, before.size());
                agent.stop();
            }
        }
    }

    static List<String> withTodaysLabels() {
        return Releases.since("5f58625d");
    }

    /** The released agent opens the alerts. This one then records a kill after a resize that has not reached the kernel. */
    @ParameterizedTest
    @MethodSource("withTodaysLabels")
    void openAlertsSurviveAnUpgradeAndAFailedResizeSurvivesARollback(String commit) throws Exception {
        PlainNode node = nodeWithOnePod();
        node.write(PlainNode.containerPath(1, 1), "memory.max", (175 << 20) + "\n");
        node.add(PlainNode.uid(2), PlainNode.id(2));
        node.write(PlainNode.podPath(2), "memory.current", (15L << 30) + "\n");
        node.write(PlainNode.podPath(2), "memory.stat", "inactive_file 0\n");
        String evicted =
                "\"phase\": \"Failed\", \"reason\": \"Evicted\", \"message\": \"The node was low on resource: memory.\",";
        node.writePods(Stream.of(pod(1, 1, "175Mi", ""), pod(2, 1, "20Gi", "")), Instant.ofEpochSecond(1));
        Path state = directory.resolve("state.json");
        String[] flags = Stream.concat(Stream.of(node.flags()), Stream.of("--state.file=" + state))
                .toArray(String[]::new);

        List<String> open;
        try (RunningJar agent = RunningJar.of(command(commit, flags))) {
            Wait.until("the pod's name", () -> agent.get("/metrics").contains("pod=\"web-2\""));
            node.oomKills(PlainNode.uid(1), PlainNode.id(1), 1);
            node.writePods(Stream.of(pod(1, 1, "175Mi", ""), pod(2, 1, "20Gi", evicted)), Instant.ofEpochSecond(2));
            Wait.until("both alerts", () -> alerts(agent).size() == 2);
            open = alerts(agent);
            agent.stop();
        }

        List<String> kills;
        try (RunningJar agent = RunningJar.startWith("-XX:TieredStopAtLevel=1", flags)) {
            assertEquals(open, alerts(agent));
            assertTrue(agent.get("/metrics").contains("pod_request=\"100Mi\""));
            node.writePods(Stream.of(pod(1, 2, "1536Mi", ""), pod(2, 1, "20Gi", evicted)), Instant.ofEpochSecond(3));
            Wait.until("the resize", () -> oomAlerts(agent).isEmpty());
            // A kill in the agent's first seconds may be from before its start, and counts as cured.
            for (int total = 2; oomAlerts(agent).isEmpty(); total++) {
                assertTrue(total < 30, "no kill after the resize has an alert");
                int expected = total;
                node.oomKills(PlainNode.uid(1), PlainNode.id(1), total);
                Wait.until("the kill", () -> get(agent, "oom").path("incidents").size() == expected);
            }
            kills = records(get(agent, "oom").path("incidents"));
            agent.stop();
        }

        try (RunningJar agent = RunningJar.of(command(commit, flags))) {
            assertEquals(kills, records(get(agent, "oom").path("incidents")));
            assertTrue(alerts(agent).contains(open.get(0)), "the eviction");
            agent.stop();
        }
        assertTrue(Files.readString(state).contains("\"resizedToBytes\":" + (1_536L << 20)));
    }

    /** @param status fields that end with a comma */
    private static String pod(int number, int generation, String limit, String status) {
        return """
                {"kind": "Pod", "metadata": {"namespace": "shop", "name": "web-%d", "uid": "%s", "generation": %d},
                 "spec": {"containers": [{"name": "c", "resources": {"requests": {"memory": "100Mi"}, "limits": {"memory": "%s"}}}]},
                 "status": {%s "containerStatuses": [{"name": "c", "containerID": "containerd://%s"}]}}
                """.formatted(number, PlainNode.uid(number), generation, limit, status, PlainNode.id(number));
    }

    private static List<String> alerts(RunningJar agent) throws IOException {
        return agent.get("/metrics")
                .lines()
                .filter(line -> line.startsWith("kubepods_alert{"))
                .sorted()
                .toList();
    }

    private static List<String> oomAlerts(RunningJar agent) throws IOException {
        return alerts(agent).stream()
                .filter(line -> line.contains("alert=\"oom\""))
                .toList();
    }

    /** The demo has ends of every kind, but keeps no state itself. */
    private static void writeStateOfDemo(StateFile file) throws IOException {
        try (Sources demo = Agent.open(Fixtures.demoConfig())) {
            new SavedState(demo.sampler).markUnsaved();
            assertTrue(file.write(
                    new StateFile.State(
                            Objects.requireNonNull(new SavedState(demo.sampler).takeOoms(file.bootId())),
                            demo.sampler.terminations(all -> all.log().save())),
                    0));
        }
    }

    private static List<String> records(JsonNode all) {
        return all.valueStream()
                .map(each -> each.path("time") + " " + each.path("pod") + " " + each.path("cause"))
                .sorted()
                .toList();
    }

    private static List<String> counts(RunningJar agent, String name) throws IOException {
        return agent.get("/metrics")
                .lines()
                .filter(line -> line.matches("kubepods_" + name + "_total\\{.* [1-9].*"))
                .map(line -> line.replaceFirst("\\.0$", ""))
                .sorted()
                .toList();
    }
}
