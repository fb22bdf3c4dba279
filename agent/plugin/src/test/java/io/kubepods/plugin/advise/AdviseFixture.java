package io.kubepods.plugin.advise;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.kubepods.plugin.SimulatedCluster;
import io.kubepods.plugin.SimulatedCluster.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A simulated cluster with the Deployment web. Values are in the order of {@link #SETTINGS}, with - for none. */
abstract class AdviseFixture {
    static final List<String> SETTINGS = List.of("requests.cpu", "requests.memory", "limits.cpu", "limits.memory");

    @TempDir
    Path directory;

    SimulatedCluster cluster;

    private final List<HttpServer> stores = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        cluster = new SimulatedCluster(directory);
    }

    @AfterEach
    void stop() {
        stores.forEach(store -> store.stop(0));
        stores.clear();
        cluster.close();
    }

    Result patch() {
        return cluster.run("advise deploy/web -o patch").exits(0);
    }

    ObjectNode addReplica(String node, String spec, String container, String recommended, String change)
            throws IOException {
        List<String> settings = new ArrayList<>();
        forEach(
                recommended,
                (setting, value) ->
                        settings.add("{setting: %s, recommended: '%s', reasonCode: cpu_bursts, change: %s, reason: why}"
                                .formatted(setting, value, change)));
        ObjectNode pod = cluster.addPod("web", "web-" + node, node, spec);
        cluster.addAgent(
                node,
                Map.of(
                        "/api/v1/advice",
                        "containers: [{namespace: shop, pod: web-%s, container: %s, observedMinutes: 40, settings: %s}]"
                                .formatted(node, container, settings)));
        return pod;
    }

    static JsonNode container(String name, String values) {
        ObjectNode container = JsonMapper.shared().createObjectNode().put("name", name);
        forEach(
                values,
                (setting, value) -> container
                        .withObject("/resources/" + setting.replaceFirst("\\..*", ""))
                        .put(setting.replaceFirst(".*\\.", ""), value));
        return container;
    }

    private static void forEach(String values, BiConsumer<String, String> action) {
        String[] each = values.split(" ", -1);
        IntStream.range(0, each.length)
                .filter(i -> !each[i].equals("-"))
                .forEach(i -> action.accept(SETTINGS.get(i), each[i]));
    }

    static String values(JsonNode container) {
        return SETTINGS.stream()
                .map(setting ->
                        container.at("/resources/" + setting.replace('.', '/')).asString("-"))
                .collect(Collectors.joining(" "));
    }

    /** Starts a store that has these values for the container c, by the name of the query. Returns the flags for it. */
    String store(Map<String, Double> columns) throws IOException {
        List<String[]> queries = NeedHistory.queries().entrySet().stream()
                .map(query -> new String[] {query.getKey(), withoutArguments(query.getValue())})
                .sorted(Comparator.comparingInt(query -> -query[1].length()))
                .toList();
        HttpServer store = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        store.createContext("/", exchange -> {
            String asked = withoutArguments(
                    URLDecoder.decode(new String(exchange.getRequestBody().readAllBytes(), UTF_8), UTF_8));
            String series = queries.stream()
                    .filter(query -> asked.contains(query[1]))
                    .findFirst()
                    .map(query -> columns.get(query[0]))
                    .map(value -> """
                            {"metric": {"namespace": "shop", "workload_kind": "Deployment", "workload": "web", "container": "c"},
                             "value": [0, "%s"]}""".formatted(value.isInfinite() ? "+Inf" : value))
                    .orElse("");
            byte[] body = ("{\"status\": \"success\", \"data\": {\"result\": [" + series + "]}}").getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        store.start();
        stores.add(store);
        return " --prometheus-cluster= --prometheus http://127.0.0.1:"
                + store.getAddress().getPort();
    }

    private static String withoutArguments(String query) {
        return query.replaceAll("\\{.*?}|\\[.*?]", "");
    }

    static String patched(Result patch) {
        return values(patch.json().at("/spec/template/spec/containers/0"));
    }
}
