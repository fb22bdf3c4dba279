package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.agent.kubernetes.kube.TestApiServer.RequestKind.KUBELET_CONFIG;
import static io.kubepods.agent.kubernetes.kube.TestApiServer.RequestKind.KUBELET_STATS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import io.kubepods.agent.kubernetes.kube.TestApiServer;
import io.kubepods.agent.kubernetes.kube.TestApiServer.StubResponse;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.agent.kubernetes.pods.PodWatcher.KubeletAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeletStatsTest {
    private final AtomicLong now = new AtomicLong();
    private final TestApiServer server;
    private final PodWatcher watcher;
    private final KubeletStats stats;

    KubeletStatsTest(@TempDir Path directory) throws Exception {
        server = new TestApiServer(directory);
        server.actAsKubelet();
        ApiClient api = new ApiClient(server.inCluster(), now::get);
        watcher = new PodWatcher(api, "worker-1", Set.of(), KubeletAccess.NONE, Duration.ZERO, now::get);
        stats = new KubeletStats(api, watcher, KubeletAccess.VERIFIED);
        watcher.start();
        watcher.node.firstAttempt.await();
    }

    @AfterEach
    void close() {
        stats.close();
        watcher.close();
        server.close();
    }

    @Test
    void aReadingOutlastsOneFailureAndThenIsAbsent() throws Exception {
        stats.read();
        assertEquals(0, server.requestCount(KUBELET_CONFIG));
        server.respondWith(KUBELET_STATS, new StubResponse(403, "Forbidden", false));
        now.set(Duration.ofMinutes(2).toNanos());
        stats.read();
        assertEquals(1, watcher.errors(Reason.KUBELET_STATS));
        assertEquals("", stats.diskSpace().whyUnknown());
        now.set(Duration.ofMinutes(3).toNanos());
        assertTrue(stats.diskSpace().whyUnknown().contains("cannot read"));
    }

    @Test
    void aStalledResponseEndsAtItsDeadline() throws Exception {
        server.respondWith(KUBELET_STATS, new StubResponse(200, "{\"pods\":[", true));
        stats.start();
        Wait.until("the error", () -> {
            now.addAndGet(Duration.ofMinutes(1).toNanos());
            stats.enforceDeadline();
            return watcher.errors(Reason.KUBELET_STATS) > 0;
        });
        assertTrue(stats.diskSpace().whyUnknown().contains("cannot read"));
    }
}
