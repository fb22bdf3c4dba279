package io.kubepods.agent.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpServerTest {

    private static final String LARGE = "kubepods_container_cpu_usage_seconds_total 1.5\n".repeat(10_000);

    private final List<Request> seen = new CopyOnWriteArrayList<>();
    private RunningServer server;

    @BeforeEach
    void start() throws IOException {
        Map<String, Route> routes = Map.of(
                "/", _ -> Response.of("text/html; charset=utf-8", out -> out.write("<h1>é</h1>".getBytes(UTF_8))),
                "/large", _ -> Response.of("text/plain; version=0.0.4", out -> out.write(LARGE.getBytes(UTF_8))),
                "/seen",
                        request -> {
                            seen.add(request);
                            return Response.text(200, "ok");
                        },
                "/teapot", _ -> Response.text(418, "short and stout").with("X-Spout", "1"),
                "/throws",
                        _ -> {
                            throw new IllegalStateException("secret");
                        },
                "/overflows",
                        _ -> {
                            throw new StackOverflowError();
                        },
                "/breaks-off",
                        _ -> Response.of("text/plain", out -> {
                            out.write(LARGE.getBytes(UTF_8));
                            throw new IOException("secret");
                        }),
                "/endless",
                        _ -> Response.of("text/plain", out -> {
                            while (true) {
                                out.write(LARGE.getBytes(UTF_8));
                            }
                        }));
        server = new RunningServer(routes);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void answersWithTheFieldsOfEveryResponse() throws Exception {
        HttpResponse<String> response = server.get("/");

        assertEquals(200, response.statusCode());
        assertEquals("<h1>é</h1>", response.body());
        assertEquals("text/html; charset=utf-8", field(response, "Content-Type"));
        assertEquals("11", field(response, "Content-Length"));
        assertEquals("nosniff", field(response, "X-Content-Type-Options"));
        assertEquals("accept, accept-encoding", field(response, "Vary"));
        assertEquals("no-store", field(response, "Cache-Control"));
        assertTrue(response.headers().firstValue("Date").isPresent());
    }

    @Test
    void writesTheDayOfADateWithTwoDigits() {
        assertEquals("Thu, 03 Dec 2026 08:30:00 GMT", EncodedResponse.date(Instant.parse("2026-12-03T08:30:00.9Z")));
        assertEquals("Thu, 24 Dec 2026 00:00:00 GMT", EncodedResponse.date(Instant.parse("2026-12-24T00:00:00Z")));
    }

    @Test
    void passesStatusAndHeadersOfARouteOn() throws Exception {
        HttpResponse<String> response = server.get("/teapot");

        assertEquals(418, response.statusCode());
        assertEquals("short and stout\n", response.body());
        assertEquals("1", field(response, "X-Spout"));
    }

    @Test
    void givesARouteThePathTheQueryAndWhatIsAccepted() throws Exception {
        server.client()
                .send(
                        server.request("/%73een?name[]=a%26b&name[]=c+d&x")
                                .header("Accept", "text/plain")
                                .header("Accept", "text/html")
                                .build(),
                        BodyHandlers.discarding());

        Request request = seen.getFirst();
        assertEquals("/seen", request.path());
        assertEquals(Map.of("name[]", List.of("a&b", "c d"), "x", List.of("")), request.query());
        assertEquals("text/plain, text/html", request.accept());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/nothing", "/large/", "//large", "/LARGE", "/large%2F"})
    void matchesPathsExactly(String path) throws Exception {
        HttpResponse<String> response = server.get(path);

        assertEquals(404, response.statusCode());
        assertEquals("Not found.\n", response.body());
        assertEquals("text/plain; charset=utf-8", field(response, "Content-Type"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PUT", "DELETE", "OPTIONS", "TRACE", "BREW"})
    void refusesOtherMethods(String method) throws Exception {
        HttpResponse<String> response = server.client()
                .send(
                        server.request("/")
                                .method(method, BodyPublishers.ofString("body"))
                                .build(),
                        BodyHandlers.ofString());

        assertEquals(405, response.statusCode());
        assertEquals("GET, HEAD", field(response, "Allow"));
        assertEquals(200, server.get("/").statusCode());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/throws", "/overflows", "/breaks-off", "/endless"})
    void aRouteThatFailsCostsItsOwnResponseOnly(String path) throws Exception {
        for (int i = 0; i < 3; i++) {
            HttpResponse<String> response = server.get(path);

            assertEquals(500, response.statusCode());
            assertEquals("The agent failed to create the response. See its log.\n", response.body());
        }
        assertEquals(200, server.get("/").statusCode());
    }

    @Test
    void compressesForWhoAcceptsIt() throws Exception {
        HttpResponse<byte[]> response = getLarge("deflate;q=0.5, gzip");

        assertEquals("gzip", field(response, "Content-Encoding"));
        assertEquals(response.body().length, Integer.parseInt(field(response, "Content-Length")));
        assertTrue(response.body().length < LARGE.length() / 10);
        byte[] body = new GZIPInputStream(new ByteArrayInputStream(response.body())).readAllBytes();
        assertArrayEquals(LARGE.getBytes(UTF_8), body);
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity", "gzip;q=0", "br, zstd, deflate, snappy", ""})
    void doesNotCompressForWhoDoesNot(String acceptEncoding) throws Exception {
        HttpResponse<byte[]> response = getLarge(acceptEncoding);

        assertFalse(response.headers().firstValue("Content-Encoding").isPresent());
        assertArrayEquals(LARGE.getBytes(UTF_8), response.body());
    }

    private HttpResponse<byte[]> getLarge(String acceptEncoding) throws Exception {
        return server.client()
                .send(
                        server.request("/large")
                                .header("Accept-Encoding", acceptEncoding)
                                .build(),
                        BodyHandlers.ofByteArray());
    }

    @Test
    void closesTwice() {
        server.server().close();
        server.server().close();
    }

    @Test
    void saysThatThePortIsTaken() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            ListenAddress address = new ListenAddress("127.0.0.1", taken.getLocalPort());

            IOException e =
                    assertThrows(IOException.class, () -> HttpServer.start(address, Map.of(), ServerSecurity.NONE));

            assertEquals(
                    "Cannot listen on " + address
                            + ": the port is in use; stop the other process, or choose another address or port.",
                    e.getMessage());
        }
    }

    @Test
    void saysThatTheAddressIsNotOurs() {
        // 192.0.2.0/24 is reserved for documentation, so no machine has it.
        IOException e = assertThrows(
                IOException.class,
                () -> HttpServer.start(ListenAddress.parse("192.0.2.1:0"), Map.of(), ServerSecurity.NONE));

        assertEquals(
                "Cannot listen on 192.0.2.1:0: this host does not have the address; choose another one, or leave the"
                        + " host out.",
                e.getMessage());
    }

    @Test
    void saysThatTheHostIsUnknown() {
        IOException e = assertThrows(
                IOException.class,
                () -> HttpServer.start(ListenAddress.parse("no.such.invalid:0"), Map.of(), ServerSecurity.NONE));

        assertEquals("Cannot listen on no.such.invalid:0: unknown host.", e.getMessage());
    }

    private static String field(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElseThrow();
    }
}
