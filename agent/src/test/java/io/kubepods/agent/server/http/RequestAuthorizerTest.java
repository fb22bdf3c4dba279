package io.kubepods.agent.server.http;

import static io.kubepods.agent.server.http.RunningServer.LONG;
import static io.kubepods.agent.server.http.RunningServer.limits;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Slow authentication of one client must not delay clients that are already known. */
class RequestAuthorizerTest {
    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);

    /** Knows "friend" and "foe" at once. Accepts others after a while, and throws an exception for "oops". */
    private final Authenticator authenticator = new Authenticator() {
        @Override
        public @Nullable Decision cached(Credentials credentials) {
            return switch (credentials.authorization()) {
                case "friend" -> Decision.GRANTED;
                case "foe" -> new Decision(Response.text(403, "Forbidden."));
                default -> null;
            };
        }

        @Override
        public Decision decide(Credentials credentials) {
            if (credentials.authorization().equals("oops")) {
                throw new AssertionError("secret");
            } else if (queue(credentials) > 0) {
                return Decision.GRANTED;
            }
            entered.countDown();
            try {
                released.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            return Decision.GRANTED;
        }

        @Override
        public int queue(Credentials credentials) {
            return credentials.authorization().equals("cheap") ? 1 : 0;
        }
    };

    private final Map<String, Route> routes =
            Map.of("/a", _ -> Response.text(200, "a"), "/probe", Route.probe(_ -> Response.text(200, "probe")));

    private RunningServer start(int queued) throws Exception {
        return new RunningServer(limits(99, queued, LONG, LONG, LONG), routes, new ServerSecurity() {
            @Override
            public Authenticator authenticator() {
                return authenticator;
            }
        });
    }

    private static CompletableFuture<HttpResponse<String>> ask(
            RunningServer server, String path, String authorization) {
        return server.client()
                .sendAsync(
                        server.request(path)
                                .header("Authorization", authorization)
                                .build(),
                        BodyHandlers.ofString());
    }

    @Test
    void holdsUpNobodyWhoIsKnown() throws Exception {
        try (RunningServer server = start(4)) {
            CompletableFuture<HttpResponse<String>> stranger = ask(server, "/a", "stranger");
            entered.await();

            assertEquals(200, ask(server, "/a", "friend").get().statusCode());
            assertEquals(200, ask(server, "/a", "cheap").get().statusCode(), "another queue");
            assertEquals(403, ask(server, "/a", "foe").get().statusCode());
            assertEquals(403, ask(server, "/nothing", "foe").get().statusCode());
            assertEquals(404, ask(server, "/nothing", "friend").get().statusCode());
            assertEquals(200, ask(server, "/probe", "foe").get().statusCode());
            released.countDown();

            assertEquals("a\n", stranger.get().body());
        }
    }

    @Test
    void tooManyStrangersAreToldToComeAgain() throws Exception {
        try (RunningServer server = start(4)) {
            List<CompletableFuture<HttpResponse<String>>> strangers = new ArrayList<>();
            strangers.add(ask(server, "/a", "stranger"));
            entered.await();
            for (int i = 0; i < 10; i++) {
                strangers.add(ask(server, "/a", "stranger" + i));
            }
            // One request is being checked and four wait, so six are answered before the others.
            done(strangers, 6);
            assertEquals(200, ask(server, "/a", "friend").get().statusCode());
            released.countDown();

            List<Integer> statuses = done(strangers, 11);
            assertEquals(5, statuses.stream().filter(status -> status == 200).count(), statuses::toString);
            assertEquals(6, statuses.stream().filter(status -> status == 503).count(), statuses::toString);
        }
    }

    @Test
    void oneAddressDoesNotTakeUpTheQueue() throws Exception {
        try (RunningServer server = start(64)) {
            List<CompletableFuture<HttpResponse<String>>> strangers = new ArrayList<>();
            for (int i = 0; i < 11; i++) {
                strangers.add(ask(server, "/a", "stranger" + i));
            }
            assertEquals(503, done(strangers, 3).getFirst());
            try (Wire elsewhere = server.connectFrom("127.0.0.2")) {
                elsewhere.send("GET /a HTTP/1.1\nHost: h\nAuthorization: stranger\n\nGET /probe HTTP/1.1\nHost: h\n\n");
                released.countDown();
                assertEquals("a\n", elsewhere.read().body());
                assertEquals("probe\n", elsewhere.read().body());
            }

            List<Integer> statuses = done(strangers, 11);
            assertEquals(8, statuses.stream().filter(status -> status == 200).count(), statuses::toString);
            assertEquals(200, ask(server, "/a", "another").get().statusCode(), "its credentials are judged by now");
        }
    }

    /** Returns the statuses after this many answers. */
    private static List<Integer> done(List<CompletableFuture<HttpResponse<String>>> asked, int count) throws Exception {
        while (asked.stream().filter(CompletableFuture::isDone).count() < count) {
            CompletableFuture.anyOf(
                            asked.stream().filter(each -> !each.isDone()).toArray(CompletableFuture<?>[]::new))
                    .get();
        }
        List<Integer> statuses = new ArrayList<>();
        for (CompletableFuture<HttpResponse<String>> each : asked) {
            if (each.isDone()) {
                statuses.add(each.get().statusCode());
            }
        }
        return statuses;
    }

    @Test
    void anErrorIsNoPermission() throws Exception {
        try (RunningServer server = start(4)) {
            HttpResponse<String> response = ask(server, "/a", "oops").get();

            assertEquals(500, response.statusCode());
            assertEquals("Cannot check whether this request is allowed. See the agent's log.\n", response.body());
        }
    }
}
