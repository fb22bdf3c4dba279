package io.kubepods.agent.kubernetes.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import io.kubepods.agent.kubernetes.kube.TestApiServer;
import io.kubepods.agent.kubernetes.kube.TestApiServer.RequestKind;
import io.kubepods.agent.kubernetes.kube.TestApiServer.StubResponse;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.agent.support.CapturedLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An API server or a proxy that stalls, ends responses too soon, or sends the wrong ones. */
class ApiServerFaultsTest extends WatcherScenario {
    private static final String BOOKMARK =
            "{\"type\":\"BOOKMARK\",\"object\":{\"kind\":\"Pod\",\"apiVersion\":\"v1\",\"metadata\":{\"resourceVersion\":\"1000\"}}}\n";

    private static Pod pod(String uid) {
        return new PodBuilder()
                .withNewMetadata()
                .withUid(uid)
                .withNamespace("shop")
                .withName(uid)
                .endMetadata()
                .build();
    }

    private void awaitName(String uid) throws Exception {
        Wait.until(uid + " has a name", () -> watcher.find(uid) != null);
    }

    private void advanceTime(Duration time) {
        now.addAndGet(time.toNanos());
        watcher.refresh();
    }

    /** Advances the clock second by second until the errors are counted. */
    private void tickUntil(Reason reason, long count) throws Exception {
        Wait.until(count + " " + reason, () -> {
            advanceTime(Duration.ofSeconds(1));
            return watcher.errors(reason) >= count;
        });
    }

    @Test
    void podsHaveNamesIfTheNodeRequestStalls() throws Exception {
        server.respondWith(RequestKind.NODE, new StubResponse(200, "{\"kind\":\"Node\",", true));
        server.put(pod("a"));
        watcher.start();
        Wait.until("the node is asked for", () -> server.requestCount(RequestKind.NODE) == 1);
        tickUntil(Reason.NODE, 1);
        server.put(pod("b"));
        awaitName("a");
        awaitName("b");
        assertEquals(1, watcher.errors(Reason.NODE));
    }

    @Test
    void retriesAStalledList() throws Exception {
        server.respondWith(RequestKind.LIST, new StubResponse(200, "{\"kind\":\"PodList\",", true));
        server.put(pod("a"));
        watcher.start();
        tickUntil(Reason.SILENCE, 2);
        server.respondWith(RequestKind.LIST, null);
        awaitName("a");
    }

    @Test
    void countsAStalledErrorResponseByItsStatus() throws Exception {
        server.respondWith(RequestKind.LIST, new StubResponse(500, "{\"k", true));
        server.put(pod("a"));
        watcher.start();
        tickUntil(Reason.SERVER, 2);
        server.respondWith(RequestKind.LIST, null);
        awaitName("a");
    }

    @Test
    void replacesASilentWatch() throws Exception {
        start();
        advanceTime(Duration.ofMinutes(3));
        Wait.until("another watch", () -> server.requestCount(RequestKind.WATCH) == 2 && watcher.isUp());
        server.put(pod("a"));
        awaitName("a");
        for (Reason reason : Reason.values()) {
            assertEquals(reason == Reason.SILENCE ? 1 : 0, watcher.errors(reason), reason::label);
        }
    }

    @Test
    void aSilentWatchIsAWarningOnlyIfTheNextOneFails() throws Exception {
        start();
        try (CapturedLog log = new CapturedLog(WatchErrors.class)) {
            for (int watches = 2; watches <= 3; watches++) {
                int expected = watches;
                advanceTime(Duration.ofMinutes(3));
                Wait.until("another watch", () -> server.requestCount(RequestKind.WATCH) == expected && watcher.isUp());
            }
            assertEquals(List.of(), log.lines());

            server.respondToLaterRequestsWith(RequestKind.WATCH, new StubResponse(503, "{}", false));
            advanceTime(Duration.ofMinutes(3));
            Wait.until("a second refusal", () -> watcher.errors(Reason.SERVER) >= 2);
            assertEquals(1, log.lines().size(), log.lines()::toString);
            assertTrue(log.lines().getFirst().startsWith("Cannot list or watch pods"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{\"type\":\"ERROR\",\"object\":{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"code\":410}}\n",
                "{\"type\":\"ADDED\",\"obj\n"
            })
    void backsOffIfWatchesAreShort(String end) throws Exception {
        server.respondWith(RequestKind.WATCH, new StubResponse(200, BOOKMARK + end, false));
        watcher.start();
        Wait.until("twelve watches", () -> server.requestCount(RequestKind.WATCH) >= 12);
        assertTrue(
                pauses.total().compareTo(Duration.ofSeconds(30)) > 0,
                () -> pauses.recorded().toString());
        if (end.isEmpty()) {
            assertTrue(watcher.errors(Reason.SHORT_WATCH) >= 10);
            assertEquals(1, server.requestCount(RequestKind.LIST));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403, 429, 500, 503})
    void retriesARejectedWatchWithoutAList(int status) throws Exception {
        start();
        server.respondWith(RequestKind.WATCH, new StubResponse(status, "{}", false));
        server.endWatches();
        Wait.until("five watches", () -> server.requestCount(RequestKind.WATCH) >= 5);
        assertEquals(1, server.requestCount(RequestKind.LIST));
    }

    @Test
    void rejectsListsOlderThanTheLastVersion() throws Exception {
        start();
        server.put(pod("a"));
        awaitName("a");
        server.respondWith(
                RequestKind.WATCH,
                new StubResponse(
                        200,
                        "{\"type\":\"ERROR\",\"object\":{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"code\":410}}\n",
                        false));
        server.endWatches();
        Wait.until("another list", () -> server.requestCount(RequestKind.LIST) >= 2);
        List<String> lists = server.requests().stream()
                .map(TestApiServer.Request::uri)
                .filter(uri -> uri.contains("/pods?") && !uri.contains("watch="))
                .toList();
        assertTrue(lists.get(0).endsWith("&resourceVersion=0"), lists.get(0));
        assertTrue(
                lists.get(1).endsWith("&resourceVersion=" + server.version() + "&resourceVersionMatch=NotOlderThan"),
                lists.get(1));
    }

    /** The server's cache is older than the last known version, perhaps for ever. */
    @Test
    void acceptsAnyVersionAfterA504() throws Exception {
        start();
        server.put(pod("a"));
        awaitName("a");
        server.respondWith(RequestKind.WATCH, new StubResponse(504, "{}", false));
        server.respondWith(RequestKind.LIST, new StubResponse(504, "{}", false));
        server.endWatches();
        Wait.until("three lists", () -> server.requestCount(RequestKind.LIST) >= 3);
        List<String> lists = server.requests().stream()
                .map(TestApiServer.Request::uri)
                .filter(uri -> uri.contains("/pods?") && !uri.contains("watch="))
                .toList();
        assertTrue(lists.get(1).contains("NotOlderThan"), lists.get(1));
        assertTrue(lists.get(2).endsWith("&resourceVersion=0"), lists.get(2));
    }

    @Test
    void retriesTheNodeBeforeTheNextWatch() throws Exception {
        server.respondWith(RequestKind.NODE, new StubResponse(503, "{}", false));
        start();
        assertEquals(1, server.requestCount(RequestKind.NODE));
        advanceTime(PodWatcher.STABLE_AFTER);
        server.endWatches();
        Wait.until("the node is asked for again", () -> server.requestCount(RequestKind.NODE) == 2);
    }

    @Test
    void startsTheNextWatchWithinASecond() throws Exception {
        start();
        for (int i = 1; i <= 10; i++) {
            advanceTime(PodWatcher.STABLE_AFTER);
            server.endWatches();
            int asked = 1 + i;
            Wait.until("another watch", () -> server.requestCount(RequestKind.WATCH) == asked && watcher.isUp());
        }
        assertEquals(0, watcher.errors(Reason.SHORT_WATCH));
        assertTrue(
                pauses.recorded().stream()
                        .skip(1)
                        .allMatch(pause -> pause.toMillis() >= 200 && pause.toMillis() <= 1_000),
                () -> pauses.recorded().toString());
    }

    @Test
    void logsTheRecoveryOnce() throws Exception {
        server.respondWith(RequestKind.WATCH, new StubResponse(200, BOOKMARK, false));
        try (CapturedLog log = new CapturedLog(PodWatcher.class)) {
            watcher.start();
            Wait.until("short watches", () -> watcher.errors(Reason.SHORT_WATCH) >= 4);
            server.respondWith(RequestKind.WATCH, null);
            Wait.until("a watch", () -> server.watches() == 1 && watcher.isUp());
            server.put(pod("a"));
            awaitName("a");
            assertEquals(0, log.lines().size(), () -> log.lines().toString());
            advanceTime(PodWatcher.STABLE_AFTER);
            server.put(pod("b"));
            awaitName("b");
            server.put(pod("c"));
            awaitName("c");
            assertEquals(1, log.lines().size(), () -> log.lines().toString());
        }
    }

    @Test
    void losesNoEventThatFollowsAnotherInOneLine() throws Exception {
        start();
        server.sendLine(BOOKMARK.strip() + """
            {"type":"ADDED","object":{"metadata":{"uid":"a","namespace":"shop","name":"a"}}}""");
        awaitName("a");
    }

    @Test
    void ignoresBlankLines() throws Exception {
        start();
        server.sendLine("");
        server.put(pod("a"));
        awaitName("a");
        assertEquals(0, watcher.errors(Reason.MALFORMED));
        assertEquals(1, server.requestCount(RequestKind.LIST));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{},\"status\":\"Success\"}",
                "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"metadata\":{\"resourceVersion\":\"1\"}}",
                "{}",
                "",
                "null",
                "<html><title>Log in</title></html>"
            })
    void keepsPodsIfTheResponseIsNotAList(String answer) throws Exception {
        server.put(pod("a"));
        start();
        server.respondWith(RequestKind.LIST, new StubResponse(200, answer, false));
        server.expireVersions();
        Wait.until("two lists that are none", () -> watcher.errors(Reason.MALFORMED) >= 2);
        advanceTime(PodStore.GRACE);
        assertNotNull(watcher.find("a"));
        server.respondWith(RequestKind.LIST, null);
        server.put(pod("b"));
        awaitName("b");
        advanceTime(PodStore.GRACE);
        assertNotNull(watcher.find("a"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sendsNothingWithoutAToken(boolean isEmpty) throws Exception {
        server.put(pod("a"));
        start();
        Path token = server.serviceAccount().resolve("token");
        if (isEmpty) {
            Files.writeString(token, "");
        } else {
            Files.delete(token);
        }
        server.endWatches();
        Wait.until("no token", () -> watcher.errors(Reason.TOKEN) >= 2);
        Files.writeString(token, "first");
        server.put(pod("b"));
        awaitName("b");
        assertEquals(1, server.requestCount(RequestKind.LIST));
        assertEquals(0, watcher.errors(Reason.MALFORMED));
        assertTrue(server.requests().stream()
                .allMatch(request -> request.authorization().equals("Bearer first")));
    }

    @Test
    void sendsARequestOnceAfterA401() throws Exception {
        server.failWith(401);
        watcher.start();
        Wait.until("refused", () -> watcher.errors(Reason.UNAUTHORIZED) >= 3);
        server.stop();
        Wait.until("gone", () -> watcher.errors(Reason.CONNECTION) >= 1);
        assertEquals(watcher.errors(Reason.UNAUTHORIZED), server.requests().size());
    }

    @Test
    void awaitSyncWaitsForTheNode() throws Exception {
        server.respondWith(RequestKind.NODE, new StubResponse(200, "{", true));
        watcher.start();
        CompletableFuture<Boolean> names = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return watcher.awaitSync(Duration.ofMinutes(1)) && watcher.errors(Reason.NODE) == 1;
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                },
                task -> new Thread(task)
                        .start()); // on two CPUs, the HTTP client of JDK 25 needs the common pool's only thread
        Wait.until("the node is asked for", () -> server.requestCount(RequestKind.NODE) == 1 && watcher.isSynced());
        server.respondWith(RequestKind.NODE, null);
        assertTrue(names.get());
    }

    /** The text is long enough for some characters to be split between two buffers. */
    @Test
    void watchesTextThatIsNotAscii() throws Exception {
        start();
        var pod = pod("a");
        pod.getMetadata().setAnnotations(Map.of("note", "café".repeat(40_000)));
        server.put(pod);
        awaitName("a");
        assertEquals(1, server.requestCount(RequestKind.LIST));
        assertEquals(0, watcher.errors(Reason.MALFORMED));
    }
}
