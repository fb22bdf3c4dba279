package io.kubepods.agent.kubernetes.pods;

import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.kubernetes.kube.TestApiServer;
import io.kubepods.agent.kubernetes.kube.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test an API server, and a watcher of worker-1 that has not started yet. The test sets its clock. */
abstract class WatcherScenario {
    final AtomicLong now = new AtomicLong();
    final RecordedPauses pauses = new RecordedPauses();
    TestApiServer server;
    PodWatcher watcher;

    @BeforeEach
    final void createWatcher(@TempDir Path directory) throws Exception {
        server = new TestApiServer(directory);
        watcher = new PodWatcher(
                new ApiClient(server.inCluster(), now::get),
                "worker-1",
                Set.of(),
                PodWatcher.KubeletAccess.NONE,
                Duration.ZERO,
                now::get);
        watcher.pause = pauses;
    }

    @AfterEach
    final void closeWatcher() {
        watcher.close();
        server.close();
    }

    void start() throws Exception {
        watcher.start();
        Wait.until("a watch", () -> watcher.isUp() && server.watches() == 1);
    }
}
