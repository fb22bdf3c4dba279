package io.kubepods.agent.kubernetes.pods;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.kubernetes.kube.ApiClient.ApiRequest;
import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import io.kubepods.agent.kubernetes.kube.ErrorMessages;
import io.kubepods.agent.kubernetes.kube.ResponseBody;
import io.kubepods.agent.kubernetes.pods.NodeStatusReader.Kubelet;
import io.kubepods.agent.kubernetes.pods.PodWatcher.KubeletAccess;
import io.kubepods.measure.storage.DiskSpace;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** Reads disk space from the kubelet's /stats/summary once a minute, on its own thread. The other methods may be called by any. */
public final class KubeletStats implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    /** How long a reading is used. It is long enough that one failed read leaves no gap. */
    private static final Duration MAX_READING_AGE = Duration.ofSeconds(150);

    private static final ApiRequest SUMMARY = new ApiRequest(
            "/stats/summary",
            "{apiGroups: [\"\"], resources: [nodes/stats], verbs: [get]}",
            Duration.ofSeconds(30),
            Duration.ofSeconds(30));

    private final ApiClient api;
    private final PodWatcher watcher;
    private final boolean verifiesCertificate;
    private final SummaryReader reader;
    private final Thread thread = new Thread(this::run, "kubelet-stats");
    private final CountDownLatch firstAttempt = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);

    private volatile @Nullable ApiClient client;
    private String clientAddress = "";
    private volatile @Nullable Reading last;
    private volatile DiskSpace unknownSpace = DiskSpace.unknown("the agent has not read it from the kubelet yet");

    private record Reading(DiskSpace space, long nanos) {}

    public KubeletStats(ApiClient api, PodWatcher watcher, KubeletAccess access) {
        this.api = api;
        this.watcher = watcher;
        verifiesCertificate = access == KubeletAccess.VERIFIED;
        reader = new SummaryReader(watcher);
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /** Returns the last reading. If there is no recent one, the result says why. Never blocks. */
    public DiskSpace diskSpace() {
        Reading reading = last;
        return reading == null || watcher.nanos.getAsLong() - reading.nanos() > MAX_READING_AGE.toNanos()
                ? unknownSpace
                : reading.space();
    }

    public void awaitFirstAttempt(Duration timeout) throws InterruptedException {
        boolean _ = firstAttempt.await(timeout.toNanos(), NANOSECONDS);
    }

    /** Closes a response whose deadline has passed. */
    public void enforceDeadline() {
        ApiClient current = client;
        if (current != null) {
            current.enforceDeadline();
        }
    }

    private void run() {
        try {
            watcher.node.firstAttempt.await();
            do {
                read();
                firstAttempt.countDown();
            } while (!closed.await(INTERVAL.toNanos(), NANOSECONDS));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // closed
        }
    }

    void read() throws InterruptedException {
        Kubelet kubelet = watcher.node.endpoint;
        if (kubelet == null) {
            unknownSpace = DiskSpace.unknown("the agent does not know the kubelet's address");
            return;
        }
        try (ResponseBody body = clientFor(kubelet).get(SUMMARY)) {
            last = new Reading(reader.read(body, kubelet.thresholds(), Instant.now()), watcher.nanos.getAsLong());
            unknownSpace = DiskSpace.unknown("the kubelet is slow to answer");
        } catch (IOException | RuntimeException e) {
            unknownSpace = DiskSpace.unknown("the agent cannot read it from the kubelet, and its log says why");
            String problem = ErrorMessages.of(e);
            if (closed.getCount() > 0) {
                watcher.errors.add(
                        Reason.KUBELET_STATS,
                        "Cannot read disk space from port " + kubelet.port() + " of " + kubelet.address() + ": "
                                + problem + "." + NodeStatusReader.tlsHint(problem, verifiesCertificate));
            }
        }
    }

    /** Returns the client for this kubelet. It is cached, because each client has threads and a connection. */
    private ApiClient clientFor(Kubelet kubelet) throws IOException {
        String address = kubelet.address() + " " + kubelet.port();
        ApiClient current = client;
        if (current == null || !address.equals(clientAddress)) {
            current = api.independentOfKubelet(kubelet.address(), kubelet.port(), verifiesCertificate);
            client = current;
            clientAddress = address;
        }
        return current;
    }

    @Override
    public void close() {
        closed.countDown();
        ApiClient current = client;
        if (current != null) {
            current.close();
        }
        thread.interrupt();
    }
}
