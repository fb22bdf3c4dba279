package io.kubepods.agent.kubernetes.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.kubepods.agent.kubernetes.kube.TestApiServer.RequestKind;
import io.kubepods.agent.kubernetes.kube.TestApiServer.StubResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Failed requests: their messages and their connections. */
class ApiClientTest {
    private static ApiClient.ApiRequest pods(Duration patience) {
        return new ApiClient.ApiRequest("/api/v1/pods", "", patience, Duration.ofSeconds(5));
    }

    @TempDir
    private Path directory;

    private Path kubeconfig(String server) throws IOException {
        return KubeconfigFile.write(directory, "\"" + server + "\"", KubeconfigFile.USER);
    }

    private static String failure(ApiServer server, Duration patience) throws IOException {
        ApiClient client = new ApiClient(server, System::nanoTime);
        return String.valueOf(assertThrows(IOException.class, () -> client.get(pods(patience)))
                .getMessage());
    }

    private static String failure(ApiServer server) throws IOException {
        return failure(server, Duration.ofMinutes(1));
    }

    @Test
    void closesTheConnectionAfterATimeout() throws Exception {
        try (ServerSocket listening = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Integer> end = CompletableFuture.supplyAsync(() -> {
                try (Socket socket = listening.accept()) {
                    int read = socket.getInputStream().read();
                    while (read >= 0) {
                        read = socket.getInputStream().read();
                    }
                    return read;
                } catch (IOException _) {
                    return -1; // the connection was reset
                }
            });
            ApiServer server = ApiServer.of(kubeconfig("http://127.0.0.1:" + listening.getLocalPort()));
            assertEquals("no response within 1 s", failure(server, Duration.ofSeconds(1)));
            assertEquals(-1, end.get());
        }
    }

    @Test
    void describesCommonProblems() throws Exception {
        try (Socket silent = new Socket()) {
            silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)); // a port without a listener
            String server = "http://127.0.0.1:" + silent.getLocalPort();
            assertEquals("connection refused", failure(ApiServer.of(kubeconfig(server))));
            String proxy = "127.0.0.1:" + silent.getLocalPort();
            assertEquals(
                    "connection refused (through the proxy " + proxy + ")",
                    failure(ApiServer.of(kubeconfig("https://api.invalid:6443\", proxy-url: \"http://" + proxy))));
        }
        assertEquals(
                "the host name cannot be resolved",
                failure(ApiServer.of(kubeconfig("http://no-such-host.invalid:6443"))));
    }

    @Test
    void namesTheTrustedCertificatesAfterATlsError() throws Exception {
        try (TestApiServer server = new TestApiServer(Files.createDirectory(directory.resolve("account")))) {
            String message = failure(ApiServer.of(kubeconfig("https://127.0.0.1:" + server.port())));
            assertTrue(
                    message.startsWith("TLS: ") && message.endsWith(" (trusted certificates: those of the system)"),
                    message);
        }
    }

    @Test
    void showsErrorsInOneLine() {
        JsonNode status = JsonMapper.shared().readTree("{\"message\": \"a\\n\\\"b\\\" \\u00e9\\\\\"}");
        assertEquals(
                "500 a \"b\" é\\",
                new ApiException(500, KubernetesJson.text(status, "message"), Duration.ZERO).getMessage());
        assertEquals("410 too old", new ApiException(410, "too\nold", Duration.ZERO).getMessage());
    }

    /** The JDK's connect timeout includes the TLS handshake. On a starved node, each attempt would fail. */
    @Test
    void connectingMayTakeAsLongAsTheRequest() throws Exception {
        ApiServer server = ApiServer.of(kubeconfig("https://127.0.0.1:6443"));
        var settings = new ClientFactory(server, SSLContext.getDefault(), () -> "", null).newBuilder(Config.empty());
        assertNull(((StandardHttpClientBuilder<?, ?, ?>) settings).getConnectTimeout());
    }

    @Test
    void typedCallsEndWithOneClearLine() throws Exception {
        try (TestApiServer server = new TestApiServer(Files.createDirectory(directory.resolve("account")))) {
            ApiClient client = new ApiClient(server.inCluster(), System::nanoTime);
            String notJson =
                    "the response is not the expected JSON object (is this the API server, or a proxy or login page?)";
            Map.of(
                            new StubResponse(
                                    404, "{\"kind\":\"Status\",\"code\":404,\"message\":\"not found\"}", false),
                            "404 not found",
                            new StubResponse(401, "{\"code\":16}", true),
                            "401 Unauthorized",
                            new StubResponse(200, "<html>", false),
                            notJson,
                            new StubResponse(200, "<p>a: b: c", false),
                            notJson,
                            new StubResponse(502, "<html>", false),
                            "502 Bad Gateway",
                            new StubResponse(200, "", false),
                            "the response is empty",
                            new StubResponse(500, " ".repeat(3 << 20), false),
                            "the response has more than 2 MiB")
                    .forEach((response, message) -> {
                        server.respondWith(RequestKind.NODE, response);
                        assertEquals(
                                message,
                                assertThrows(
                                                ApiException.class,
                                                () -> client.call(
                                                        "",
                                                        Duration.ofMinutes(1),
                                                        api -> api.nodes()
                                                                .withName("n")
                                                                .require()))
                                        .getMessage());
                    });
            assertEquals(7, server.requests().size(), "fabric8 does not repeat them");
        }
    }
}
