package io.kubepods.agent.kubernetes.pods;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.kubernetes.kube.ApiException;
import io.kubepods.agent.kubernetes.kube.ApiException.Reason;
import io.kubepods.agent.kubernetes.kube.ErrorMessages;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's pods up to date from the API server. If the server fails, the known pods stay, and the watcher
 * tries again. This class is the loop. {@link ListWatch} and {@link NodeStatusReader} send the requests.
 *
 * <p>The loop has its own thread. The tick's thread calls {@link #refresh}. Any thread may call the other methods.
 */
public final class PodWatcher extends PodStore implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PodWatcher.class);

    private static final Duration FIRST_RETRY_DELAY = Duration.ofMillis(200);

    /** The longest wait for an unreachable server. It limits how long names are missing after the server is back. */
    private static final Duration MAX_RECONNECT_DELAY = Duration.ofSeconds(4);

    /** The longest wait for a server that answers with errors, and so should get fewer requests. */
    private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(30);

    private static final Duration MAX_RETRY_AFTER = Duration.ofMinutes(2);

    /** A watch that lasts this long counts as a success, even if it ends with an error. */
    static final Duration STABLE_AFTER = Duration.ofSeconds(30);

    private static final Duration MIN_WATCH_GAP = Duration.ofMillis(200);
    private static final Duration MAX_WATCH_GAP = Duration.ofSeconds(1);
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

    private final ApiClient client;
    private final Duration maxStartDelay;
    final WatchErrors errors;
    final ListWatch pods;
    final NodeStatusReader node;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "pod-watch");

    /** How the loop waits. Tests replace it before the start. */
    Pause pause = (time, closed) -> closed.await(time.toNanos(), NANOSECONDS);

    /** The number of failures since the last stable watch. A single good response does not reset it. */
    private int failures;

    /** True after an error was logged, until the recovery is logged. Used by the loop only. */
    private boolean errorLogged;

    /** The last error; "" after a watch that ended without one. */
    private volatile String lastError = "";

    @FunctionalInterface
    interface Pause {
        /** Waits for this time, or until {@code closed} opens. */
        void pause(Duration time, CountDownLatch closed) throws InterruptedException;
    }

    /** Whether to read a page of the kubelet, and whether the cluster's authority must have signed its certificate. */
    public enum KubeletAccess {
        NONE,
        VERIFIED,
        UNVERIFIED
    }

    /**
     * Creates a watcher, which sends no request until {@link #start}.
     *
     * @param labels the keys of the labels to keep
     * @param maxStartDelay the first list waits for a random part of this time, as a rollout starts many agents
     */
    public PodWatcher(
            ApiClient client,
            String nodeName,
            Set<String> labels,
            KubeletAccess kubelet,
            Duration maxStartDelay,
            LongSupplier nanos) {
        super(nanos);
        this.maxStartDelay = maxStartDelay;
        this.client = client;
        errors = new WatchErrors(nanos);
        pods = new ListWatch(client::get, nodeName, labels, this, errors);
        node = new NodeStatusReader(client, nodeName, this, errors, kubelet);
        thread.setDaemon(true);
    }

    public void start() {
        thread.start();
    }

    /** True after the first list. */
    public boolean isSynced() {
        return lastEventMillis() > 0;
    }

    /**
     * Waits for the first list, and for the first attempt to read the node, which follows it. Calls {@link #refresh} meanwhile.
     * Returns false if there was no list in time.
     */
    public boolean awaitSync(Duration timeout) throws InterruptedException {
        long deadline = nanos.getAsLong() + timeout.toNanos();
        long left = timeout.toNanos();
        while (left > 0 && !node.firstAttempt.await(Math.min(left, REFRESH_INTERVAL.toNanos()), NANOSECONDS)) {
            refresh();
            left = deadline - nanos.getAsLong();
        }
        return isSynced();
    }

    /** True while a watch is connected. */
    public boolean isUp() {
        return pods.isUp;
    }

    /** Returns why pods may be missing or outdated; "" if no reason is known. */
    @Override
    public String problem() {
        if (isUp()) {
            return "";
        }
        if (lastError.isEmpty() && !isSynced()) {
            return "The agent has not read the pods from the API server yet. Try again in a few seconds.";
        }
        return lastError;
    }

    /** Time of the last list, event or bookmark, in milliseconds since 1970; 0 before the first. */
    public long lastEventMillis() {
        return pods.lastEventMillis;
    }

    public long errors(Reason reason) {
        return errors.count(reason);
    }

    /** Removes pods that were deleted long enough ago, and closes responses whose deadline has passed. */
    public void refresh() {
        expire();
        client.enforceDeadline();
    }

    private void run() {
        try {
            pause(randomTime(Duration.ZERO, maxStartDelay));
            while (!isClosed()) {
                try {
                    listAndWatch();
                } catch (ApiException e) {
                    reportAndWait(e);
                } catch (IOException | RuntimeException e) {
                    // Unexpected content ends this attempt, but never the loop.
                    log.debug("Cannot read a response.", e);
                    reportAndWait(new ApiException(Reason.MALFORMED, ErrorMessages.of(e), e));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // closed
        }
    }

    private void listAndWatch() throws IOException, InterruptedException {
        if (pods.resourceVersion == null) {
            pods.list();
        }
        node.refresh();
        try {
            pods.watch(this::logRecovery);
            lastError = "";
        } finally {
            if (isStable(pods.lastWatchDuration)) {
                failures = 0;
            }
        }
        if (isClosed()) {
            return;
        }
        pause(randomTime(MIN_WATCH_GAP, MAX_WATCH_GAP));
        if (!isStable(pods.lastWatchDuration)) {
            countAndWait(
                    Reason.SHORT_WATCH,
                    "The API server at " + client.url() + ", or a proxy, ended a watch of pods after "
                            + pods.lastWatchDuration.toSeconds() + " s. A watch should last for minutes.",
                    MAX_RETRY_DELAY);
        }
    }

    private static boolean isStable(Duration watchDuration) {
        return watchDuration.compareTo(STABLE_AFTER) >= 0;
    }

    private void logRecovery(Duration watchDuration) {
        if (errorLogged && isStable(watchDuration)) {
            errorLogged = false;
            log.info("Watching pods on {} again.", client.url());
        }
    }

    private void reportAndWait(ApiException e) throws InterruptedException {
        Reason reason = e.reason();
        if (needsList(e)) {
            pods.resourceVersion = null;
        }
        lastError = "Cannot list or watch pods on " + client.url() + ": " + e.getMessage() + ".";
        String message =
                lastError + (reason == Reason.EXPIRED ? " Listing all pods again." : " Known pods keep their names.");
        if (reason == Reason.EXPIRED && failures == 0) {
            errors.add(reason, message);
            failures++; // lists at once, but waits if that fails with a 410 too
            return;
        }
        boolean isUnreachable = reason == Reason.CONNECTION || reason == Reason.TOKEN;
        countAndWait(reason, message, isUnreachable ? MAX_RECONNECT_DELAY : MAX_RETRY_DELAY);
        pause(e.retryAfter().compareTo(MAX_RETRY_AFTER) > 0 ? MAX_RETRY_AFTER : e.retryAfter());
    }

    /**
     * True if the next watch cannot continue from the last resource version. A new list would not help if the server is
     * overloaded or rejects the token. A 504 (gateway timeout) may mean that the server's cache is older than that version.
     */
    private static boolean needsList(ApiException e) {
        return switch (e.reason()) {
            case EXPIRED, OTHER, MALFORMED -> true;
            default -> e.status() == 504;
        };
    }

    private void countAndWait(Reason reason, String message, Duration maxDelay) throws InterruptedException {
        if (!isClosed()) {
            errorLogged |= errors.add(reason, message);
            failures++;
            pause(retryDelay(failures, maxDelay));
        }
    }

    /**
     * Returns the wait before the next attempt. It doubles with each failure, up to {@code max}. Up to half is taken
     * off at random, because all agents of a cluster see a failure at once. 3 failures give 400 to 800 ms.
     *
     * @param failures in a row, at least 1
     */
    static Duration retryDelay(int failures, Duration max) {
        Duration delay = FIRST_RETRY_DELAY.multipliedBy(1L << Math.min(failures - 1, 10));
        Duration limited = delay.compareTo(max) < 0 ? delay : max;
        return randomTime(limited.dividedBy(2), limited);
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    private void pause(Duration time) throws InterruptedException {
        pause.pause(time, closed);
    }

    private static Duration randomTime(Duration min, Duration max) {
        double random = ThreadLocalRandom.current().nextDouble();
        return min.plusNanos((long) (max.minus(min).toNanos() * random));
    }

    @Override
    public void close() {
        closed.countDown();
        client.close();
        thread.interrupt();
    }
}
