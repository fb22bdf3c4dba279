package io.kubepods.agent.kubernetes.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import io.kubepods.agent.text.PrivateKeysTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests with the credentials and the settings of a kubeconfig file reach the API server as those of kubectl do. */
class CredentialsTest {
    private static final Path TLS = PrivateKeysTest.TLS;

    @TempDir
    private Path directory;

    private final TestApiServer server;

    CredentialsTest(@TempDir Path account) throws IOException {
        server = new TestApiServer(account);
    }

    @AfterEach
    void tearDown() {
        server.close();
    }

    private ApiClient client(String address, String cluster, String user) throws IOException {
        return new ApiClient(
                ApiServer.of(KubeconfigFile.write(
                        directory, "\"" + address + "\"" + cluster, "{name: u, user: " + user + "}")),
                System::nanoTime);
    }

    private ApiClient client(String user) throws IOException {
        return client(
                "https://127.0.0.1:" + server.port(),
                ", certificate-authority: " + server.serviceAccount().resolve("ca.crt"),
                user);
    }

    private static void get(ApiClient client) throws IOException, InterruptedException {
        client.get(new ApiClient.ApiRequest("/api/v1/pods", "", Duration.ofMinutes(1), Duration.ofMinutes(1)))
                .close();
    }

    private TestApiServer.Request lastRequest() {
        return server.requests().getLast();
    }

    /** The kubelet's file has the certificate and its key in SEC 1. Other programs write PKCS#1 and PKCS#8. */
    @ParameterizedTest
    @ValueSource(strings = {"server", "server-rsa", "client", "server-ed25519"})
    void certificateAndKeyInOneFile(String name) throws Exception {
        Path current = Files.writeString(
                directory.resolve("kubelet-client-current.pem"),
                Files.readString(TLS.resolve(name + ".crt")) + Files.readString(TLS.resolve(name + ".key")));
        ApiClient client = client("{client-certificate: %s, client-key: %s}".formatted(current, current));
        assertEquals(401, assertThrows(ApiException.class, () -> get(client)).status());
        server.acceptClient(TLS.resolve(name + ".crt"));
        get(client);
    }

    @Test
    void renewedClientCertificate() throws Exception {
        Path current = directory.resolve("current.pem");
        Files.writeString(
                current, Files.readString(TLS.resolve("client.crt")) + Files.readString(TLS.resolve("client.key")));
        ApiClient client = client("{client-certificate: current.pem, client-key: current.pem}");
        server.acceptClient(TLS.resolve("client.crt"));
        get(client);
        server.acceptClient(TLS.resolve("server.crt"));
        assertEquals(401, assertThrows(ApiException.class, () -> get(client)).status());
        for (String incomplete : new String[] {"", Files.readString(TLS.resolve("server.crt"))}) {
            Files.writeString(current, incomplete);
            assertEquals(
                    Reason.TOKEN,
                    assertThrows(ApiException.class, () -> get(client)).reason());
        }
        Files.writeString(
                current, Files.readString(TLS.resolve("server.crt")) + Files.readString(TLS.resolve("server.key")));
        get(client);
    }

    @Test
    void doesNotLogAnInvalidToken() throws Exception {
        ApiClient client = client("{token: \"secret\\nsecret\"}");
        ApiException e = assertThrows(ApiException.class, () -> get(client));
        assertEquals("the token has a line end or another invalid character", e.getMessage());
        assertNull(e.getCause());
    }

    @Test
    void actsAsAnotherUser() throws Exception {
        get(client(
                "{token: first, as: jane, as-uid: '7', as-groups: [a, b], as-user-extra: {example.org/x y: [1, 2]}}"));
        Map<String, List<String>> headers = lastRequest().headers();
        assertEquals(List.of("jane"), headers.get("Impersonate-user"));
        assertEquals(List.of("7"), headers.get("Impersonate-uid"));
        assertEquals(List.of("a", "b"), headers.get("Impersonate-group"));
        assertEquals(List.of("1", "2"), headers.get("Impersonate-extra-example.org%2fx%20y"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost"})
    void serverName(String host) throws Exception {
        server.renewCertificate(TLS.resolve("stranger.crt"), TLS.resolve("stranger.key"));
        String address = "https://" + host + ":" + server.port();
        String authority = ", certificate-authority: " + TLS.resolve("stranger-authority.crt");
        ApiClient byAddress = client(address, authority, "{token: first}");
        assertThrows(ApiException.class, () -> get(byAddress));
        get(client(address, authority + ", tls-server-name: prometheus.monitoring", "{token: first}"));
    }

    @Test
    void trustsOnlyTheGivenAuthority() throws Exception {
        ApiClient client = client(
                "https://127.0.0.1:" + server.port(),
                ", certificate-authority: " + TLS.resolve("authority.crt"),
                "{token: first}");
        assertThrows(ApiException.class, () -> get(client));
        get(client("https://127.0.0.1:" + server.port(), ", insecure-skip-tls-verify: true", "{token: first}"));
    }

    @Test
    void proxyOfTheFile() throws Exception {
        try (TestProxy proxy = new TestProxy(server.port())) {
            get(client(
                    "https://api.invalid:6443",
                    ", insecure-skip-tls-verify: true, proxy-url: \"http://127.0.0.1:" + proxy.port() + "\"",
                    "{token: first}"));
            assertEquals(List.of("CONNECT api.invalid:6443 HTTP/1.1"), proxy.requests());
        }
    }

    @Test
    void proxyOfTheEnvironment() throws Exception {
        try (TestProxy proxy = new TestProxy(server.port())) {
            Path kubeconfig = KubeconfigFile.write(
                    directory,
                    "\"https://api.invalid:6443\", insecure-skip-tls-verify: true",
                    "{name: u, user: {token: first}}");
            Map<String, String> environment = Map.of("HTTPS_PROXY", "http://127.0.0.1:" + proxy.port());
            get(new ApiClient(
                    ApiServer.of(kubeconfig).withProxyOf(name -> environment.getOrDefault(name, "")),
                    System::nanoTime));
            assertEquals(List.of("CONNECT api.invalid:6443 HTTP/1.1"), proxy.requests());
        }
    }
}
