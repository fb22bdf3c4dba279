package io.kubepods.agent.kubernetes.kube;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plugin's client waits for a busy API server, and does not add to its load. */
@Tag("long")
class BusyServerTest {
    private static final String NODE = "{\"apiVersion\":\"v1\",\"kind\":\"Node\",\"metadata\":{\"name\":\"n\"}}";
    private static final Duration BUSY = Duration.ofSeconds(3);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<Long> arrivals = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    BusyServerTest() throws IOException {}

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private ApiClient clientOf(HttpHandler handler) throws IOException {
        server.createContext("/", exchange -> {
            arrivals.add(System.nanoTime());
            handler.handle(exchange);
        });
        server.start();
        String address = "'http://127.0.0.1:" + server.getAddress().getPort() + "'";
        KubeconfigFiles files =
                new KubeconfigFiles(List.of(KubeconfigFile.write(directory, address, KubeconfigFile.USER)), "");
        return new ApiClient(new Kubeconfig(files, KubectlSettings.none()).server(Kuberc.NONE), System::nanoTime);
    }

    private void refuseWhileBusy(HttpExchange exchange, int status) throws IOException {
        boolean isBusy = System.nanoTime() - arrivals.getFirst() < BUSY.toNanos();
        byte[] body = (isBusy ? "Too many requests, please try again later." : NODE).getBytes(UTF_8);
        try (exchange) {
            if (isBusy) {
                exchange.getResponseHeaders().add("Retry-After", "2");
            }
            exchange.sendResponseHeaders(isBusy ? status : 200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static ApiClient.ApiRequest request(Duration timeout) {
        return new ApiClient.ApiRequest("/api/v1/nodes/n", "", timeout, timeout);
    }

    @Test
    void aStreamedRequestWaits() throws Exception {
        try (ApiClient client = clientOf(exchange -> refuseWhileBusy(exchange, 429));
                ResponseBody body = client.get(request(MINUTE))) {
            assertEquals(NODE, new String(body.readAllBytes(), UTF_8));
        }
    }

    @Test
    void aTypedCallWaits() throws Exception {
        try (ApiClient client = clientOf(exchange -> refuseWhileBusy(exchange, 503))) {
            Node node = client.call("", MINUTE, api -> api.nodes().withName("n").require());
            assertEquals("n", node.getMetadata().getName());
        }
    }

    @Test
    void aQueryThatHasTimedOutIsNotRepeated() throws Exception {
        try (ApiClient client = clientOf(_ -> {})) {
            ApiException failure = assertThrows(ApiException.class, () -> client.get(request(Duration.ofSeconds(2))));
            assertEquals("no response within 2 s", failure.getMessage());
            Wait.until("the query", () -> !arrivals.isEmpty());
            assertEquals(1, arrivals.size());
        }
    }
}
