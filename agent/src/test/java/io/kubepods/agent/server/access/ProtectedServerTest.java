package io.kubepods.agent.server.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.server.http.HttpServer;
import io.kubepods.agent.server.http.PatientServer;
import io.kubepods.agent.server.http.Response;
import io.kubepods.agent.server.http.Route;
import io.kubepods.agent.text.PrivateKeysTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server with a web config file, and requests of allowed and unknown clients. */
class ProtectedServerTest {
    private static final String CERTIFICATE = "tls_server_config:\n  cert_file: server.crt\n  key_file: server.key\n";
    private static final String VERIFIED =
            CERTIFICATE + "  client_auth_type: RequireAndVerifyClientCert\n  client_ca_file: authority.crt\n";

    /** Hashes of "secret", "pässwörd:with colon" and 80 times "x", created by libxcrypt. */
    private static final String USERS = """
            basic_auth_users:
              alice: $2y$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW
              bob: $2b$05$zyxwvutsrqponmlkjihgfeuiwnN2XsJx3sPbs4sxIDcY755R/0Q4S
              carol: $2a$04$ABCDEFGHIJKLMNOPQRSTUOHLAerLU988SKDIfYSEnDP1uVbY5LlIi
            auth_excluded_paths: [/open]
            """;

    private static final int HUGE = 11 << 20;

    private final CountDownLatch released = new CountDownLatch(1);

    private final Map<String, Route> routes = Map.of(
            "/", _ -> Response.text(200, "ok"),
            "/held",
                    _ -> {
                        released.await();
                        return Response.text(200, "held");
                    },
            "/open", _ -> Response.text(200, "open"),
            "/huge", _ -> Response.of("application/octet-stream", out -> out.write(noise())),
            "/probe", Route.probe(_ -> Response.text(200, "probe")));

    @TempDir
    private Path directory;

    /** The server's clock. It advances by a second with each call. */
    private final AtomicLong nanos = new AtomicLong();

    private HttpServer server;

    @BeforeEach
    void copyKeys() throws IOException {
        for (String name : List.of("server.crt", "server.key", "authority.crt")) {
            put(name, name);
        }
        server = serving("");
    }

    private void start(String yaml) throws IOException {
        server.close();
        server = serving(yaml);
    }

    private HttpServer serving(String yaml) throws IOException {
        Files.writeString(directory.resolve("web.yml"), yaml);
        WebSecurity security = new WebSecurity(
                null, directory.resolve("web.yml"), Runnable::run, () -> nanos.addAndGet(TimeUnit.SECONDS.toNanos(1)));
        return PatientServer.start(routes, security);
    }

    private void put(String name, String by) throws IOException {
        Files.copy(PrivateKeysTest.TLS.resolve(by), directory.resolve("new"));
        Files.move(directory.resolve("new"), directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private URI uri(String scheme, String path) {
        return URI.create(scheme + "://127.0.0.1:" + server.address().getPort() + path);
    }

    private HttpResponse<String> get(HttpClient client, String path) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(uri("https", path)).build(), BodyHandlers.ofString());
    }

    private static HttpClient client(String name) throws Exception {
        return HttpClient.newBuilder().sslContext(TlsClient.context(name)).build();
    }

    private static HttpClient client(SSLContext context, String protocol) {
        SSLParameters parameters = new SSLParameters();
        parameters.setProtocols(new String[] {protocol});
        return HttpClient.newBuilder()
                .sslContext(context)
                .sslParameters(parameters)
                .build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "server-rsa", "server-ed25519"})
    void servesByTls(String name) throws Exception {
        start(CERTIFICATE.replace("server.", PrivateKeysTest.TLS.toAbsolutePath() + "/" + name + "."));

        assertEquals("ok\n", get(client(""), "/").body());
        assertThrows(IOException.class, () -> get(HttpClient.newHttpClient(), "/"), "who does not trust the authority");
        assertThrows(
                IOException.class,
                () -> HttpClient.newHttpClient()
                        .send(HttpRequest.newBuilder(uri("http", "/")).build(), BodyHandlers.ofString()),
                "in the clear");
    }

    @ParameterizedTest
    @CsvSource({"TLS12, TLSv1.2, true", "TLS12, TLSv1.3, true", "TLS13, TLSv1.2, false", "TLS13, TLSv1.3, true"})
    void insistsOnAVersion(String least, String protocol, boolean isServed) throws Exception {
        start(CERTIFICATE + "  min_version: " + least + "\n");
        HttpClient client = client(TlsClient.context(""), protocol);

        if (isServed) {
            assertEquals(protocol, get(client, "/").sslSession().orElseThrow().getProtocol());
        } else {
            assertThrows(IOException.class, () -> get(client, "/"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"})
    void usesNoCipherSuiteThatIsNotNamed(String suite) throws Exception {
        start(CERTIFICATE + "  cipher_suites: [" + suite + "]\n");

        HttpResponse<String> old = get(client(TlsClient.context(""), "TLSv1.2"), "/");
        HttpResponse<String> young = get(client(TlsClient.context(""), "TLSv1.3"), "/");

        assertEquals(suite, old.sslSession().orElseThrow().getCipherSuite());
        assertEquals("ok\n", young.body());
    }

    @ParameterizedTest
    @CsvSource({
        "client, true",
        "'', false",
        "expired, false",
        "stranger, false",
    })
    void wantsACertificateOfItsAuthority(String name, boolean isServed) throws Exception {
        start(VERIFIED);
        assertServed(isServed, client(name));
    }

    @ParameterizedTest
    @CsvSource({
        "prometheus.monitoring, true",
        "2001:db8:0:0::1, true",
        "other.example, false",
        "'*.monitoring', false",
    })
    void wantsANameThatIsAllowed(String allowed, boolean isServed) throws Exception {
        start(VERIFIED + "  client_allowed_sans: [\"" + allowed + "\", another.example]\n");
        assertServed(isServed, client("client"));
    }

    @ParameterizedTest
    @CsvSource({
        "VerifyClientCertIfGiven, '', true",
        "VerifyClientCertIfGiven, client, true",
        "RequestClientCert, '', true",
        "RequestClientCert, expired, true",
        "RequireAnyClientCert, '', false",
        "RequireAnyClientCert, stranger, true"
    })
    void knowsTheOtherWaysToAskForCertificates(String type, String name, boolean isServed) throws Exception {
        start(CERTIFICATE + "  client_auth_type: " + type + "\n"
                + (type.startsWith("Verify") ? "  client_ca_file: authority.crt\n" : ""));
        assertServed(isServed, client(name));
    }

    private void assertServed(boolean isServed, HttpClient client) throws Exception {
        if (isServed) {
            assertEquals("ok\n", get(client, "/").body());
        } else {
            assertThrows(IOException.class, () -> get(client, "/"));
        }
    }

    @Test
    void addsHeaderFieldsToEverything() throws Exception {
        start(CERTIFICATE + "http_server_config:\n  headers:\n    X-Frame-Options: deny\n"
                + "    Strict-Transport-Security: max-age=1\n");
        HttpClient client = client("");

        for (String path : List.of("/", "/nothing")) {
            HttpResponse<String> response = get(client, path);
            assertEquals(
                    "deny", response.headers().firstValue("X-Frame-Options").orElseThrow());
            assertEquals(
                    "max-age=1",
                    response.headers().firstValue("Strict-Transport-Security").orElseThrow());
        }
    }

    private HttpResponse<String> asked(String path, String authorization) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri("http", path));
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        return HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
    }

    private static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    }

    @Test
    void letsUsersIn() throws Exception {
        start(USERS);

        for (String user : List.of("alice:secret", "bob:pässwörd:with colon", "carol:" + "x".repeat(80))) {
            for (int i = 0; i < 3; i++) { // only the first request computes the hash
                assertEquals("ok\n", asked("/", basic(user)).body(), user);
            }
        }
        assertEquals(
                "ok\n",
                asked("/", basic("alice:secret").replace("Basic", "bAsIc")).body());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "alice:Secret",
                "alice:secret2",
                "alice:",
                "alice",
                "bob:secret",
                "mallory:secret",
                ":secret",
                "Alice:secret",
            })
    void keepsOthersOut(String credentials) throws Exception {
        start(USERS);

        for (int i = 0; i < 3; i++) {
            HttpResponse<String> response = asked("/", basic(credentials));
            assertEquals(401, response.statusCode());
            assertEquals(
                    "Basic realm=\"kubepods-exporter\", charset=\"UTF-8\"",
                    response.headers().firstValue("WWW-Authenticate").orElseThrow());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Basic", "Basic ", "Basic !!!", "Bearer abc", "Digest username=\"alice\""})
    void keepsOutWhoShowsSomethingElse(String authorization) throws Exception {
        start(USERS);

        assertEquals(401, asked("/", authorization).statusCode());
        assertEquals(401, asked("/nothing", authorization).statusCode(), "a stranger is not told what there is");
        assertEquals("probe\n", asked("/probe", authorization).body());
        assertEquals("open\n", asked("/open", authorization).body());
    }

    @Test
    void aUserWhoIsTakenOutIsOut() throws Exception {
        start(USERS);
        assertEquals(200, asked("/", basic("alice:secret")).statusCode());

        Files.writeString(directory.resolve("web.yml"), USERS.replaceFirst("  alice.*\n", ""));

        assertEquals(401, asked("/", basic("alice:secret")).statusCode());
        assertEquals(200, asked("/", basic("bob:pässwörd:with colon")).statusCode());
    }

    /** Changes the file while clients send requests as fast as they can, on one connection and on new ones. */
    @Test
    void takesNewCertificatesUnderLoad() throws Exception {
        start(CERTIFICATE);
        AtomicBoolean isOver = new AtomicBoolean();
        List<CompletableFuture<Integer>> clients = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            HttpClient keeping = client("");
            clients.add(CompletableFuture.supplyAsync(() -> askUntil(isOver, keeping)));
        }
        List<String> served = new ArrayList<>();
        for (String name : List.of("server-rsa", "server", "server-ed25519", "server-rsa")) {
            put("server.crt", name + ".crt");
            put("server.key", name + ".key");
            assertEquals("ok\n", get(client(""), "/").body()); // each request checks the file
            X509Certificate certificate = (X509Certificate)
                    get(client(""), "/").sslSession().orElseThrow().getPeerCertificates()[0];
            served.add(certificate.getSubjectX500Principal().getName());
        }
        isOver.set(true);

        assertEquals(List.of("CN=server-rsa", "CN=server", "CN=server-ed25519", "CN=server-rsa"), served);
        for (CompletableFuture<Integer> client : clients) {
            assertTrue(client.get() > 0);
        }
    }

    private int askUntil(AtomicBoolean isOver, HttpClient keeping) {
        int answers = 0;
        try {
            while (!isOver.get()) {
                assertEquals(
                        "ok\n",
                        get(answers % 3 == 0 ? client("") : keeping, "/").body());
                answers++;
            }
        } catch (Exception e) {
            throw new AssertionError("after " + answers + " answers", e);
        }
        return answers;
    }

    @Test
    void aConnectionOfAnOldCertificateEndsWithItsResponse() throws Exception {
        start(CERTIFICATE);
        HttpClient keeping = client("");
        assertEquals("CN=server", name(get(keeping, "/")));
        put("server.crt", "server-rsa.crt");
        put("server.key", "server-rsa.key");

        assertEquals("CN=server", name(get(keeping, "/")), "the connection that it has");
        assertEquals("CN=server-rsa", name(get(keeping, "/")), "which that response has ended");
    }

    private static byte[] noise() {
        byte[] bytes = new byte[HUGE];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    /** Each response takes 12 MiB of the 32 MiB that may be pending. */
    @Test
    @Tag("long")
    void whoReadsSlowestLosesItsResponseWhenMemoryIsShort() throws Exception {
        start(CERTIFICATE);
        try (SSLSocket held = asking("/held");
                SSLSocket first = asking("/huge");
                SSLSocket second = asking("/huge?2");
                SSLSocket third = asking("/huge?3")) {
            released.countDown();
            assertTrue(readToTheEnd(held) > 0);
            // Start with the last client. Once it has its first byte, the responses to the others are pending.
            assertTrue(readToTheEnd(third) > HUGE);
            assertTrue(readToTheEnd(second) > HUGE);
            assertTrue(readToTheEnd(first) < HUGE);
        }
    }

    /** Waits until the server has received the request. */
    private SSLSocket asking(String path) throws Exception {
        SSLSocket socket = (SSLSocket) TlsClient.context("")
                .getSocketFactory()
                .createSocket("127.0.0.1", server.address().getPort());
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
        HttpClient client = client("");
        // The loop handles all earlier events before later ones, so after the second task it has seen everything.
        for (int i = 0; i < 2; i++) {
            assertEquals(404, get(client, "/nothing").statusCode());
        }
        return socket;
    }

    private static long readToTheEnd(SSLSocket socket) throws IOException {
        long bytes = 0;
        byte[] buffer = new byte[1 << 16];
        for (int read = 0; read >= 0; read = socket.getInputStream().read(buffer)) {
            bytes += read;
        }
        return bytes;
    }

    private static String name(HttpResponse<?> response) throws IOException {
        X509Certificate certificate =
                (X509Certificate) response.sslSession().orElseThrow().getPeerCertificates()[0];
        return certificate.getSubjectX500Principal().getName();
    }
}
