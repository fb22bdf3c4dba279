package io.kubepods.agent.server.http;

import static io.kubepods.agent.server.http.RunningServer.LONG;
import static io.kubepods.agent.server.http.RunningServer.SHORT;
import static io.kubepods.agent.server.http.RunningServer.limits;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.SocketException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server's limits on time and connections, and its shutdown. Tests wait for a closed socket or a latch, never for a clock. */
class ServerLimitsTest {
    /** Cannot be compressed, and is stored in 4 MiB. */
    private static final byte[] NOISE = new byte[4_000_000];

    static {
        new Random(1).nextBytes(NOISE);
    }

    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private final Map<String, Route> routes = Map.of(
            "/a", _ -> Response.text(200, "a"),
            "/huge", _ -> Response.of("application/octet-stream", out -> out.write(new byte[32 << 20])),
            "/noise", _ -> Response.of("application/octet-stream", out -> out.write(NOISE)),
            "/held",
                    _ -> {
                        entered.countDown();
                        released.await();
                        return Response.text(200, "held");
                    });

    @Test
    void endsAnIdleConnection() throws Exception {
        try (RunningServer server = new RunningServer(limits(9, 9, SHORT, LONG, LONG), routes);
                Wire fresh = server.connect()) {
            fresh.assertEnds();
        }
    }

    @Test
    void endsAnIdleConnectionThatHasBeenUsed() throws Exception {
        TestDeadlines deadlines = new TestDeadlines();
        ServerLimits limits = limits(9, 9, LONG, LONG, LONG);
        limits.deadlines = deadlines;
        try (RunningServer server = new RunningServer(limits, routes);
                Wire used = server.connect()) {
            assertEquals("a\n", used.get("/a").read().body());
            deadlines.pass();

            used.assertEnds();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "G",
                "GET /a HTTP/1.1\nHost: h\n",
                "POST /a HTTP/1.1\nHost: h\nContent-Length: 4\n\nb",
                "GET /a HTTP/1.1\nHost: h\n\nPOST /a HTTP/1.1\nHost: h\nContent-Length: 4\n\nb"
            })
    void endsAConnectionThatDoesNotFinishItsRequest(String start) throws Exception {
        try (RunningServer server = new RunningServer(limits(9, 9, LONG, SHORT, LONG), routes);
                Wire wire = server.connect()) {
            wire.send(start);
            if (start.startsWith("GET /a HTTP/1.1\nHost: h\n\n")) {
                assertEquals("a\n", wire.read().body());
            }
            wire.assertEnds();
        }
    }

    @Test
    void doesNotCountTheTimeOfTheRoute() throws Exception {
        TestDeadlines deadlines = new TestDeadlines();
        ServerLimits limits = limits(9, 9, LONG, LONG, LONG);
        limits.deadlines = deadlines;
        try (RunningServer server = new RunningServer(limits, routes);
                Wire idle = server.connect();
                Wire held = server.connect()) {
            assertEquals("a\n", idle.get("/a").read().body());
            held.get("/held");
            entered.await();
            deadlines.pass();
            idle.assertEnds();
            released.countDown();

            assertEquals("held\n", held.read().body());
        }
    }

    @Test
    void endsAConnectionThatDoesNotRead() throws Exception {
        try (RunningServer server = new RunningServer(limits(9, 9, LONG, LONG, SHORT), routes);
                Wire wire = server.connect()) {
            wire.get("/huge");

            wire.assertIsClosed();
            assertEquals(200, server.get("/a").statusCode());
        }
    }

    @Test
    void doesNotWaitForEverForAClientToEndToo() throws Exception {
        ServerLimits limits = limits(9, 9, 1_000, 1_000, LONG, LONG, LONG, SHORT, LONG);
        try (RunningServer server = new RunningServer(limits, routes);
                Wire wire = server.connect()) {
            wire.send("GET /a HTTP/1.0\n\n");
            assertEquals("a\n", wire.read().body());
            wire.assertEnds();

            wire.assertIsClosed();
        }
    }

    @Test
    void aBurstOfConnectionsIsHeldToTheLimit() throws Exception {
        try (RunningServer server = new RunningServer(limits(4, 9, LONG, LONG, LONG), routes);
                Wire busy = server.connect()) {
            // Compressing this keeps the loop busy, so that it accepts many connections at once.
            busy.send("GET /huge HTTP/1.1\nHost: h\nAccept-Encoding: gzip\n\n");
            Queue<Wire> burst = new ArrayDeque<>();
            for (int i = 0; i < 40; i++) {
                burst.add(server.connect());
            }
            while (burst.size() > 4) {
                try (Wire longest = burst.remove()) {
                    longest.assertEnds();
                }
            }
            for (Wire rest : burst) {
                rest.close();
            }
        }
    }

    @Test
    void idleConnectionsKeepNobodyOut() throws Exception {
        try (RunningServer server = new RunningServer(limits(3, 9, LONG, LONG, LONG), routes)) {
            Queue<Wire> idle = new ArrayDeque<>();
            for (int i = 0; i < 20; i++) {
                // Half of the connections have sent a part of a request.
                idle.add(server.connect().send(i % 2 == 0 ? "" : "GET /"));
                try (Wire wire = server.connect()) {
                    assertEquals("a\n", wire.get("/a").read().body());
                }
            }
            while (idle.size() > 3) {
                try (Wire longest = idle.remove()) {
                    longest.assertEndsOrIsReset();
                }
            }
            for (Wire rest : idle) {
                rest.close();
            }
        }
    }

    @Test
    void slowClientsKeepNobodyOut() throws Exception {
        ServerLimits limits = limits(3, 9, 36 << 20, 1 << 30, LONG, LONG, LONG, LONG, LONG);
        try (RunningServer server = new RunningServer(limits, routes)) {
            Queue<Wire> slow = new ArrayDeque<>();
            for (int i = 0; i < 10; i++) {
                Wire next = server.connect().get("/huge");
                next.readHead();
                slow.add(next);
                if (slow.size() > 3) {
                    try (Wire longest = slow.remove()) {
                        longest.assertEndsBefore(1 << 20); // what the kernel had buffered
                    }
                }
            }
            try (Wire wire = server.connect()) {
                assertEquals("a\n", wire.get("/a").read().body());
            }
            for (Wire rest : slow) {
                rest.close();
            }
        }
    }

    @Test
    void refusesAConnectionWhenAllAreBusy() throws Exception {
        try (RunningServer server = new RunningServer(limits(1, 9, LONG, LONG, LONG), routes);
                Wire held = server.connect().get("/held")) {
            entered.await();
            try (Wire second = server.connect()) {
                second.assertEnds();
            }
            released.countDown();

            assertEquals("held\n", held.read().body());
            assertEquals("a\n", held.get("/a").read().body());
        }
    }

    @Test
    void refusesARequestWhenTooManyWait() throws Exception {
        try (RunningServer server = new RunningServer(limits(9, 1, LONG, LONG, LONG), routes);
                Wire held = server.connect().get("/held")) {
            entered.await();
            CompletableFuture<HttpResponse<String>> one = sendAsync(server, "/a?one");
            CompletableFuture<HttpResponse<String>> other = sendAsync(server, "/a?other");
            CompletableFuture.anyOf(one, other).get();
            HttpResponse<String> refused = one.isDone() ? one.get() : other.get();
            released.countDown();

            assertEquals(503, refused.statusCode());
            assertEquals("1", refused.headers().firstValue("Retry-After").orElseThrow());
            assertEquals("held\n", held.read().body());
            assertEquals(200 + 503, one.get().statusCode() + other.get().statusCode());
        }
    }

    private static CompletableFuture<HttpResponse<String>> sendAsync(RunningServer server, String path) {
        return server.client().sendAsync(server.request(path).build(), BodyHandlers.ofString());
    }

    @Test
    void thoseWhoWaitForTheSameShareOneAnswer() throws Exception {
        AtomicInteger made = new AtomicInteger();
        Map<String, Route> counting = Map.of(
                "/held",
                routes.get("/held"),
                "/count",
                request -> Response.text(200, "count " + made.incrementAndGet() + request.query()));
        try (RunningServer server = new RunningServer(limits(99, 50, LONG, LONG, LONG), counting);
                Wire held = server.connect().get("/held")) {
            entered.await();
            List<Wire> same = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                same.add(server.connect().get("/count"));
            }
            Wire other = server.connect().get("/count?other");
            // The loop handles all earlier events before later ones, so after the second task it has seen everything.
            try (Wire after = server.connect()) {
                assertEquals(404, after.get("/nothing").read().status());
                assertEquals(404, after.get("/nothing").read().status());
            }
            released.countDown();

            assertEquals("held\n", held.read().body());
            for (Wire wire : same) {
                assertEquals("count 1{}\n", wire.read().body());
            }
            assertEquals("count 2{other=[]}\n", other.read().body());
            assertEquals("count 3{}\n", server.get("/count").body(), "who comes later has a younger one");
            other.close();
            for (Wire wire : same) {
                wire.close();
            }
        }
    }

    @Test
    void whoReadsSlowestLosesItsResponseWhenMemoryIsShort() throws Exception {
        ServerLimits limits = limits(99, 9, 36 << 20, 9 << 20, LONG, LONG, LONG, LONG, LONG);
        try (RunningServer server = new RunningServer(limits, routes);
                Wire first = server.connect().get("/noise");
                Wire second = server.connect()) {
            first.readHead();
            second.get("/noise").readHead();
            try (Wire third = server.connect().get("/noise")) {
                third.readHead();
                first.assertEndsBefore(NOISE.length);
                second.assertHas(NOISE.length);
                third.assertHas(NOISE.length);
            }
        }
    }

    @Test
    void slowClientsWithoutGzipHoldLittleMemory() throws Exception {
        try (RunningServer server = new RunningServer(routes);
                Wire first = server.connect();
                Wire second = server.connect()) {
            first.get("/huge").readHead();
            second.get("/huge").readHead();
            assertEquals("a\n", server.get("/a").body());

            assertTrue(server.bufferBytes() < 1 << 20, server.bufferBytes() + " bytes");
            first.assertHas(32 << 20);
            second.assertHas(32 << 20);
            assertArrayEquals(NOISE, first.get("/noise").read().body().getBytes(ISO_8859_1));
        }
    }

    @Test
    void closeLetsAResponseUnderWayEnd() throws Exception {
        RunningServer server = new RunningServer(routes);
        try (Wire held = server.connect();
                Wire idle = server.connect()) {
            held.get("/held").get("/a");
            entered.await();
            assertEquals(404, idle.get("/nothing").read().status());
            CompletableFuture<Void> close = CompletableFuture.runAsync(server::close);
            idle.assertEnds();
            // The kernel accepts connections until the loop has closed the socket.
            assertThrows(
                    SocketException.class,
                    () -> { // refused, or reset if the kernel had accepted it
                        while (true) {
                            server.connect().close();
                        }
                    });
            assertTrue(!close.isDone());
            released.countDown();

            Wire.Reply reply = held.read();
            assertEquals("held\n", reply.body());
            assertEquals("close", reply.headers().get("Connection"));
            held.assertEnds();
            held.endOutput();
            close.get();
        }
    }

    @Test
    void closeDoesNotWaitForAClientThatHasItsResponse() throws Exception {
        ServerLimits limits = limits(9, 9, 1_000, 1_000, LONG, LONG, LONG, LONG, LONG);
        RunningServer server = new RunningServer(limits, routes);
        try (Wire held = server.connect().get("/held");
                Wire idle = server.connect()) {
            entered.await();
            CompletableFuture<Void> close = CompletableFuture.runAsync(server::close);
            idle.assertEnds();
            released.countDown();

            assertEquals("held\n", held.read().body());
            close.get(); // the client has not closed its side
        }
    }

    @Test
    void closeDoesNotWaitForEver() throws Exception {
        ServerLimits limits = limits(9, 9, 1_000, 1_000, LONG, LONG, LONG, LONG, SHORT);
        RunningServer server = new RunningServer(limits, routes);
        try (Wire held = server.connect().get("/held")) {
            entered.await();

            server.close();

            held.assertEndsOrIsReset();
        }
    }
}
