package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.TestApiServer.pod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import io.kubepods.agent.kubernetes.kube.TestApiServer;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.agent.support.CapturedLog;
import io.kubepods.agent.text.PrivateKeysTest;
import io.kubepods.model.kubelet.KubeletConfig;
import io.kubepods.model.kubelet.NodeStatus;
import io.kubepods.model.kubelet.Quantities;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodWatcherTest extends WatcherScenario {
    private static final String ID = "1".repeat(64);

    private void awaitName(String uid, String name) throws Exception {
        Wait.until(uid + " has the name " + name, () -> {
            io.kubepods.model.kubelet.Pod found = watcher.find(uid);
            return found != null && found.name().equals(name);
        });
    }

    @Test
    void listsFromTheWatchCacheThenWatches() throws Exception {
        server.put(pod("a", "api-0", ID));
        long version = server.version();
        start();
        awaitName("a", "api-0");
        List<String> asked =
                server.requests().stream().map(TestApiServer.Request::uri).toList();
        assertEquals("/api/v1/pods?fieldSelector=spec.nodeName%3Dworker-1&resourceVersion=0", asked.get(0));
        assertEquals("/api/v1/nodes/worker-1?resourceVersion=0", asked.get(1));
        assertTrue(
                asked.get(2)
                        .matches(
                                "/api/v1/pods\\?watch=true&allowWatchBookmarks=true&fieldSelector=spec.nodeName%3Dworker-1"
                                        + "&resourceVersion=" + version + "&timeoutSeconds=[23]\\d\\d"),
                asked::toString);
        assertEquals(3, asked.size());
        assertEquals(
                new NodeStatus(
                        new Quantities(8_000, 16L << 30),
                        new Quantities(7_910, 15L << 30),
                        1L << 30,
                        34,
                        null,
                        NodeStatus.Machine.UNKNOWN),
                watcher.node());
    }

    @Test
    void saysWhyPodsMayBeMissing() throws Exception {
        assertEquals(
                "The agent has not read the pods from the API server yet. Try again in a few seconds.",
                watcher.problem());
        start();
        assertEquals("", watcher.problem());
        server.stop();
        Wait.until("a problem", () -> watcher.problem().startsWith("Cannot list or watch pods on https://"));
    }

    @Test
    void appliesChanges() throws Exception {
        start();
        server.put(pod("a", "api-0", ID));
        awaitName("a", "api-0");
        long generation = watcher.generation();
        Pod same = pod("a", "api-0", ID);
        same.getMetadata().setLabels(Map.of("what", "is not used"));
        server.put(same);
        server.put(pod("b", "api-1", ID));
        awaitName("b", "api-1");
        assertEquals(generation + 1, watcher.generation(), "an unused field is not a change");
    }

    @Test
    void keepsADeletedPodForFiveMinutes() throws Exception {
        Pod pod = pod("a", "api-0", ID);
        server.put(pod);
        start();
        server.delete(pod);
        server.put(pod("b", "api-0", ID));
        awaitName("b", "api-0");
        awaitName("a", "api-0");
        now.addAndGet(PodStore.GRACE.toNanos() - Duration.ofMinutes(1).toNanos());
        watcher.refresh();
        assertNotNull(watcher.find("a"));
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        watcher.refresh();
        assertNull(watcher.find("a"));
        assertEquals(1, watcher.all().size());
    }

    @Test
    void noticesPodsDeletedWhileDisconnected() throws Exception {
        Pod pod = pod("a", "api-0", ID);
        server.put(pod);
        start();
        server.failWith(503);
        server.delete(pod);
        server.expireVersions();
        server.put(pod("b", "api-1", ID));
        server.failWith(0);
        awaitName("b", "api-1");
        watcher.refresh(); // takes the store's lock, so the list has also marked the missing pod
        awaitName("a", "api-0");
        now.addAndGet(PodStore.GRACE.toNanos());
        watcher.refresh();
        assertNull(watcher.find("a"));
    }

    @Test
    void continuesWhereTheLastWatchEnded() throws Exception {
        start();
        for (int i = 0; i < 20; i++) {
            server.put(pod("uid-" + i, "api-" + i, ID));
            server.endWatches();
            server.put(pod("other-" + i, "other-" + i, ID));
            awaitName("uid-" + i, "api-" + i);
            awaitName("other-" + i, "other-" + i);
        }
        for (Reason reason : Reason.values()) {
            assertEquals(reason == Reason.SHORT_WATCH ? 20 : 0, watcher.errors(reason), reason::label);
        }
        assertEquals(
                1,
                server.requests().stream()
                        .filter(request -> request.uri().endsWith("&resourceVersion=0"))
                        .filter(request -> request.uri().contains("/pods"))
                        .count(),
                "listed once");
    }

    @Test
    void listsAgainAfterAnIncompleteEvent() throws Exception {
        start();
        server.put(pod("a", "api-0", ID));
        server.breakWatches();
        server.put(pod("b", "api-1", ID));
        awaitName("a", "api-0");
        awaitName("b", "api-1");
        assertEquals(1, watcher.errors(Reason.MALFORMED));
    }

    @Test
    void listsAgainIfTheResourceVersionExpired() throws Exception {
        start();
        server.expireVersions();
        server.put(pod("a", "api-0", ID));
        awaitName("a", "api-0");
        assertTrue(watcher.errors(Reason.EXPIRED) > 0);
        assertTrue(
                server.requests().stream()
                        .map(TestApiServer.Request::uri)
                        .filter(uri -> !uri.contains("watch=true") && uri.contains("/pods"))
                        .allMatch(uri -> uri.endsWith("&resourceVersion=0")
                                || uri.endsWith("&resourceVersionMatch=NotOlderThan")),
                "no list that is read from etcd");
    }

    private void putFivePods() {
        for (int i = 0; i < 5; i++) {
            server.put(pod("uid-" + i, "api-" + i, ID));
        }
    }

    private List<String> lists() {
        return server.requests().stream()
                .map(TestApiServer.Request::uri)
                .filter(uri -> uri.startsWith("/api/v1/pods?") && !uri.contains("watch=true"))
                .map(uri -> uri.replaceFirst(".*worker-1&", ""))
                .toList();
    }

    @Test
    void readsAllPagesOfAList() throws Exception {
        putFivePods();
        long version = server.version();
        server.pageLists(2, () -> server.put(pod("late", "late", ID)));
        start();
        awaitName("late", "late");
        assertEquals(6, watcher.all().size());
        assertEquals(
                List.of(
                        "resourceVersion=0",
                        "continue=" + version + "%2B2%26%3D",
                        "continue=" + version + "%2B4%26%3D"),
                lists());
        assertTrue(lastRequest().uri().contains("&resourceVersion=" + version + "&"), lastRequest()::uri);
    }

    @Test
    void listsAgainIfAPageExpired() throws Exception {
        putFivePods();
        server.pageLists(3, server::expireVersions);
        start();
        assertEquals(5, watcher.all().size());
        assertEquals(1, watcher.errors(Reason.EXPIRED));
        List<String> lists = lists();
        assertEquals(4, lists.size(), lists::toString);
        assertEquals("resourceVersion=0", lists.get(2));
    }

    @Test
    void refusesAListThatRepeatsAPage() throws Exception {
        server.respondWith(
                TestApiServer.RequestKind.LIST,
                new TestApiServer.StubResponse(
                        200, "{\"metadata\":{\"resourceVersion\":\"7\",\"continue\":\"x\"},\"items\":[]}", false));
        watcher.start();
        Wait.until("an error", () -> watcher.errors(Reason.MALFORMED) > 0);
        assertFalse(watcher.isSynced());
    }

    @Test
    void findsStaticPodsAndIgnoresFalseMirrors() throws Exception {
        Pod mirror = pod("m", "etcd-worker-1", ID);
        mirror.getMetadata().setAnnotations(Map.of("kubernetes.io/config.mirror", "hash"));
        Pod impostor = pod("p", "impostor", ID);
        impostor.getMetadata().setAnnotations(Map.of("kubernetes.io/config.mirror", "a"));
        server.put(impostor);
        server.put(mirror);
        server.put(pod("a", "api-0", ID));
        start();
        awaitName("hash", "etcd-worker-1");
        awaitName("a", "api-0");
        server.put(impostor);
        server.delete(impostor);
        server.put(pod("b", "api-1", ID));
        awaitName("b", "api-1");
        awaitName("a", "api-0");
        assertNull(watcher.find("m"));
    }

    @Test
    void readsTheTokenForEachRequest() throws Exception {
        start();
        assertEquals("Bearer first", lastRequest().authorization());
        Files.writeString(server.serviceAccount().resolve("token"), "second");
        server.put(pod("a", "api-0", ID));
        server.endWatches();
        Wait.until("the new token", () -> lastRequest().authorization().equals("Bearer second"));
        awaitName("a", "api-0");
        assertEquals(0, watcher.errors(Reason.UNAUTHORIZED));
    }

    private TestApiServer.Request lastRequest() {
        return server.requests().getLast();
    }

    @ParameterizedTest
    @CsvSource({"401, UNAUTHORIZED", "403, FORBIDDEN", "429, THROTTLED", "500, SERVER", "503, SERVER", "404, OTHER"})
    void countsErrorsAndRetries(int status, Reason reason) throws Exception {
        server.failWith(status);
        server.put(pod("a", "api-0", ID));
        watcher.start();
        Wait.until("two answers of " + status, () -> watcher.errors(reason) >= 2);
        assertFalse(watcher.isUp());
        assertFalse(watcher.isSynced());
        server.failWith(0);
        awaitName("a", "api-0");
    }

    @Test
    void ignoresInvalidEvents() throws Exception {
        start();
        server.sendLine(
                "{\"type\":\"ADDED\",\"object\":{\"kind\":\"Pod\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"x\"}}}");
        Wait.until("a nameless pod", () -> watcher.errors(Reason.NAMELESS_POD) == 1);
        server.sendLine("<html>");
        server.put(pod("a", "api-0", "0/not an id"));
        awaitName("a", "api-0");
        assertTrue(watcher.errors(Reason.MALFORMED) > 0);
        Pod noStatus = pod("b", "api-1", ID);
        noStatus.setStatus(null);
        server.put(noStatus);
        awaitName("b", "api-1");
        Pod noIds = pod("c", "api-2", ID);
        noIds.getStatus().getContainerStatuses().getFirst().setContainerID(null);
        server.put(noIds);
        awaitName("c", "api-2");
    }

    @Test
    void reconnectsWithinFourSeconds() throws Exception {
        server.put(pod("a", "api-0", ID));
        start();
        server.stop();
        Wait.until("enough failed attempts for the longest delay", () -> watcher.errors(Reason.CONNECTION) > 8);
        awaitName("a", "api-0");
        assertFalse(watcher.isUp());
        server.put(pod("b", "api-1", ID));
        server.start();
        awaitName("b", "api-1");
        assertTrue(watcher.isSynced());
        assertTrue(
                pauses.recorded().stream().allMatch(pause -> pause.toSeconds() <= 4),
                () -> pauses.recorded().toString());
    }

    @Test
    void continuesAfterTheAuthorityWasRenewed() throws Exception {
        start();
        try (CapturedLog log = new CapturedLog(WatchErrors.class)) {
            server.renewCertificate(
                    PrivateKeysTest.TLS.resolve("server.crt"), PrivateKeysTest.TLS.resolve("server.key"));
            Wait.until("an unknown authority", () -> log.lines().stream().anyMatch(line -> line.contains("TLS: ")));
            Files.copy(
                    PrivateKeysTest.TLS.resolve("authority.crt"),
                    server.serviceAccount().resolve("ca.crt"),
                    StandardCopyOption.REPLACE_EXISTING);
            Wait.until("a new watch", watcher::isUp);
        }
    }

    @Test
    void waitsAsLongAsTheServerAsks() throws Exception {
        server.askToRetryAfter(17);
        server.failWith(429);
        watcher.start();
        Wait.until("a pause", () -> pauses.recorded().contains(Duration.ofSeconds(17)));
    }

    private void watchWithKubelet(PodWatcher.KubeletAccess access) throws Exception {
        watcher.close();
        watcher = new PodWatcher(
                new ApiClient(server.inCluster(), now::get), "worker-1", Set.of(), access, Duration.ZERO, now::get);
        watcher.pause = pauses;
        server.actAsKubelet();
        start();
    }

    @Test
    void readsTheKubeletsConfiguration() throws Exception {
        watchWithKubelet(PodWatcher.KubeletAccess.VERIFIED);
        KubeletConfig config = Objects.requireNonNull(watcher.node().config());
        assertTrue(config.exclusiveCpus());
        assertEquals(200L << 20, config.evictionThreshold(16L << 30));
        assertEquals(1, server.requestCount(TestApiServer.RequestKind.KUBELET_CONFIG));
        assertTrue(server.requests().stream().noneMatch(request -> request.uri().contains("proxy")));
    }

    @Test
    void continuesIfTheKubeletRefuses() throws Exception {
        server.respondWith(
                TestApiServer.RequestKind.KUBELET_CONFIG,
                new TestApiServer.StubResponse(403, "Forbidden (user=agent)", false));
        server.put(pod("a", "api-0", ID));
        watchWithKubelet(PodWatcher.KubeletAccess.UNVERIFIED);
        awaitName("a", "api-0");
        assertNull(watcher.node().config());
        assertEquals(34, watcher.node().kubeletMinor());
        assertEquals(1, watcher.errors(Reason.KUBELET_CONFIG));
    }

    @Test
    void countsAnInvalidKubeletConfiguration() throws Exception {
        server.respondWith(
                TestApiServer.RequestKind.KUBELET_CONFIG, new TestApiServer.StubResponse(200, "{\"other\":{}}", false));
        watchWithKubelet(PodWatcher.KubeletAccess.VERIFIED);
        assertNull(watcher.node().config());
        assertEquals(1, watcher.errors(Reason.KUBELET_CONFIG));
    }

    @Test
    void sendsNothingToTheKubeletByDefault() throws Exception {
        watchWithKubelet(PodWatcher.KubeletAccess.NONE);
        assertEquals(0, server.requestCount(TestApiServer.RequestKind.KUBELET_CONFIG));
    }

    @Test
    void retryDelayDoublesUpToTheMaximum() {
        Duration max = Duration.ofSeconds(30);
        for (int failures = 1; failures < 100; failures++) {
            long expected = failures < 9 ? 200L << (failures - 1) : 30_000;
            long delay = PodWatcher.retryDelay(failures, max).toMillis();
            assertTrue(Math.min(expected, 30_000) / 2 <= delay && delay <= expected, failures + " failures: " + delay);
        }
    }
}
