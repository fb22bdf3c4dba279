package io.kubepods.agent.server.http;

import static io.kubepods.agent.server.http.RunningServer.LONG;
import static io.kubepods.agent.server.http.RunningServer.limits;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.server.access.WebSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients use up one resource of the server after the other. Scrapes, probes and other addresses must still be served. */
class ScrapesFirstTest {
    private static final String ONE = "127.0.0.2";
    private static final String OTHER = "127.0.0.3";

    /** Cannot be compressed, and is stored in 4 MiB. */
    private static final byte[] NOISE = new byte[4_000_000];

    static {
        new Random(1).nextBytes(NOISE);
    }

    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private final List<String> answered = new CopyOnWriteArrayList<>();
    private final List<Wire> wires = new ArrayList<>();
    /** Stands still, unless a page takes time. */
    private final AtomicLong nanos = new AtomicLong();

    @SuppressWarnings("NullAway.Init") // each test starts it
    private RunningServer server;

    private void start(ServerLimits limits, ServerSecurity security) throws IOException {
        Route named = request -> {
            answered.addAll(request.query().keySet());
            return Response.text(200, "ok");
        };
        Route noise = _ -> Response.of("application/octet-stream", out -> out.write(NOISE));
        Route held = _ -> {
            hold();
            return Response.text(200, "held");
        };
        limits.nanos = nanos::get;
        server = new RunningServer(
                limits,
                Map.of(
                        "/page",
                        named,
                        "/metrics",
                        Route.scrape(named),
                        "/long-page",
                        noise,
                        "/long-metrics",
                        Route.scrape(noise),
                        "/held",
                        held,
                        "/probe",
                        Route.probe(named)),
                security);
    }

    private void hold() throws InterruptedException {
        entered.countDown();
        released.await();
    }

    /** Starts a server whose worker is busy until {@link #released}. */
    private void startBusy(int queued) throws Exception {
        start(limits(99, queued, LONG, LONG, LONG), ServerSecurity.NONE);
        ask(ONE, "/held");
        entered.await();
    }

    private Wire connect(String from) throws IOException {
        Wire wire = server.connectFrom(from);
        wires.add(wire);
        return wire;
    }

    /** Returns when the server has the request. Its loop handles earlier events before the second probe. */
    private Wire ask(String from, String path) throws IOException {
        Wire wire = connect(from).get(path);
        try (Wire probe = server.connect()) {
            assertEquals(200, probe.get("/probe").read().status());
            assertEquals(200, probe.get("/probe").read().status());
        }
        return wire;
    }

    private static List<Integer> statuses(Wire... all) throws IOException {
        List<Integer> statuses = new ArrayList<>();
        for (Wire wire : all) {
            statuses.add(wire.read().status());
        }
        return statuses;
    }

    @AfterEach
    void stop() throws IOException {
        released.countDown();
        for (Wire wire : wires) {
            wire.close();
        }
        server.close();
    }

    @Test
    void aScrapePassesAFullQueueOfPages() throws Exception {
        startBusy(2);
        Wire[] all = {ask(ONE, "/page?a"), ask(ONE, "/page?b"), ask(ONE, "/page?c"), ask(ONE, "/metrics?scrape")};
        released.countDown();

        assertEquals(List.of(200, 200, 503, 200), statuses(all));
        assertEquals(List.of("scrape", "a", "b"), answered);
    }

    @Test
    void aFloodOfScrapesDisplacesNeitherAnotherScraperNorAPage() throws Exception {
        startBusy(3);
        Wire[] all = {
            ask(ONE, "/metrics?a"),
            ask(ONE, "/metrics?b"),
            ask(ONE, "/metrics?c"),
            ask(OTHER, "/metrics?other"),
            ask(OTHER, "/page?page")
        };
        released.countDown();

        assertEquals(List.of(200, 200, 503, 200, 200), statuses(all));
        assertEquals(List.of("a", "page", "other", "b"), answered);
    }

    @Test
    void clientsThatShareAPageCountEach() throws Exception {
        startBusy(2);
        Wire[] all = {ask(ONE, "/page?a"), ask(ONE, "/page?a"), ask(ONE, "/page?a")};
        released.countDown();

        assertEquals(List.of(200, 200, 503), statuses(all));
    }

    @Test
    void waitingPagesLeaveHalfOfTheTimeToOthers() throws Exception {
        startBusy(9);
        Wire page = ask(ONE, "/page?page");
        Wire first = ask(ONE, "/metrics?first");
        nanos.addAndGet(1_000_000);
        released.countDown();
        assertEquals(200, first.read().status());
        assertEquals(200, ask(ONE, "/metrics?second").read().status());
        assertEquals(List.of("first", "second"), answered);

        nanos.addAndGet(1_000_000);
        assertEquals(200, page.read().status());
    }

    @Test
    void unreadPagesDoNotTakeTheMemoryOfAScrape() throws Exception {
        start(limits(99, 9, 36 << 20, 9 << 20, LONG, LONG, LONG, LONG, LONG), ServerSecurity.NONE);
        Wire scrape = connect(ONE).get("/long-metrics");
        scrape.readHead();
        Wire page = connect(ONE).get("/long-page");
        page.readHead();
        connect(ONE).get("/long-page").readHead();

        page.assertEndsBefore(NOISE.length);
        scrape.assertHas(NOISE.length);
    }

    @Test
    void unreadScrapesDoNotTakeTheMemoryOfAnotherScraper() throws Exception {
        start(limits(99, 9, 36 << 20, 13 << 20, LONG, LONG, LONG, LONG, LONG), ServerSecurity.NONE);
        Wire scrape = connect(OTHER).get("/long-metrics");
        scrape.readHead();
        for (int i = 0; i < 4; i++) {
            connect(ONE).get("/long-metrics").readHead();
        }

        scrape.assertHas(NOISE.length);
    }

    @Test
    void unreadPagesTakeNeitherTheConnectionOfAScrapeNorANewOne() throws Exception {
        start(limits(4, 9, LONG, LONG, LONG), ServerSecurity.NONE);
        Wire scrape = connect(ONE).get("/long-metrics");
        scrape.readHead();
        for (int i = 0; i < 3; i++) {
            connect(ONE).get("/long-page").readHead();
        }
        Wire probe = connect(ONE);
        connect(ONE).get("/long-page").readHead();

        assertEquals(200, probe.get("/probe").read().status());
        scrape.assertHas(NOISE.length);
    }

    @Test
    void aFloodOfConnectionsClosesOnlyItsOwn() throws Exception {
        start(limits(4, 9, LONG, LONG, LONG), ServerSecurity.NONE);
        Wire kubelet = connect(OTHER);
        for (int i = 0; i < 10; i++) {
            assertEquals(200, connect(ONE).get("/page").read().status());
        }

        assertEquals(200, kubelet.get("/probe").read().status());
    }

    @Test
    void pagesDoNotUseUpTheRateLimitOfScrapes(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("web.yaml"), "rate_limit: {interval: 999999h, burst: 1}");
        start(limits(99, 9, LONG, LONG, LONG), new WebSecurity(null, file, Runnable::run));
        Wire wire = connect(ONE).get("/page").get("/page").get("/metrics").get("/metrics");

        assertEquals(List.of(200, 429, 200, 429), statuses(wire, wire, wire, wire));
    }

    @Test
    void loginsToPagesDoNotDisplaceThatOfAScrape() throws Exception {
        Authenticator slow = new Authenticator() {
            @Override
            public @Nullable Decision cached(Credentials credentials) {
                return null;
            }

            @Override
            public Decision decide(Credentials credentials) {
                try {
                    hold();
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
                return Decision.GRANTED;
            }
        };
        start(limits(99, 4, LONG, LONG, LONG), new ServerSecurity() {
            @Override
            public Authenticator authenticator() {
                return slow;
            }
        });
        for (int i = 0; i < 9; i++) {
            ask(ONE, "/page");
        }
        assertEquals(503, ask(ONE, "/page").read().status());
        Wire scrape = ask(ONE, "/metrics");
        released.countDown();

        assertEquals(200, scrape.read().status());
    }
}
