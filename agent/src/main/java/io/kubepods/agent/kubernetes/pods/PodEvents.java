package io.kubepods.agent.kubernetes.pods;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.kubernetes.kube.ApiException;
import io.kubepods.model.FairShare;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates Kubernetes Events on pods, for {@code kubectl describe pod}. Failed events are counted and dropped, because
 * the metrics have the same information. The event of a static pod has the uid of its cgroup, like the kubelet's events,
 * because kubectl searches for it.
 *
 * <p>{@link #offer} is called by one thread, and does not wait.
 */
public final class PodEvents implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PodEvents.class);
    public static final String COMPONENT = "kubepods-exporter";
    private static final String RBAC_RULE = "{apiGroups: [\"\"], resources: [events], verbs: [create]}";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_WAITING = 100;
    private static final int MAX_CLOSE_SECONDS = 3;

    /** The pod's part of an Event's name. The API server accepts 253 characters; the rest is for a unique suffix. */
    private static final int MAX_POD_NAME = 230;

    private static final int MAX_MESSAGE_LENGTH = 1_000;

    private static final FairShare<Waiting> FAIR = FairShare.byNamespace(each -> each.event.namespace());

    private final ApiClient client;
    private final String nodeName;
    private final LongSupplier nanos;
    private final EventRateLimiter rateLimiter;
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    /** The queued Events, the newest first. Guarded by itself. The writer has one task for each Event. */
    private final List<Waiting> waiting = new ArrayList<>();

    private final ExecutorService writer = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("events", true),
            (_, _) -> failed.incrementAndGet());
    private volatile boolean closed;
    private boolean errorLogged;
    private long lastSuffix;

    /**
     * An event on a pod.
     *
     * @param podUid as in the name of its cgroup
     * @param kind identifies the container and the problem; the rate is limited for each pod and kind
     * @param message a sentence
     * @param identity if not null, the API server accepts only one event with it, also from several agents
     */
    public record PodEvent(
            Instant time,
            String namespace,
            String pod,
            String podUid,
            String kind,
            String reason,
            String message,
            @Nullable String identity) {}

    private record Waiting(PodEvent event, String message) {}

    public PodEvents(ApiClient client, String nodeName, LongSupplier nanos) {
        this.client = client;
        this.nodeName = nodeName;
        this.nanos = nanos;
        rateLimiter = new EventRateLimiter(nanos.getAsLong());
    }

    /** Returns the number of Events that the API server accepted. */
    public long written() {
        return written.get();
    }

    /** Returns the number of Events that the API server rejected or did not receive. */
    public long failed() {
        return failed.get();
    }

    /** Returns the number of Events that exceeded the node's rate limit. */
    public long dropped() {
        return rateLimiter.dropped();
    }

    /** Queues an Event. Returns false if it exceeds a rate limit, or if its pod's name is not known yet. */
    public boolean offer(PodEvent event) {
        if (event.namespace().isEmpty()) {
            return false; // the pod's name is not known yet
        }
        int rejected =
                rateLimiter.tryAcquire(event.namespace(), event.podUid() + "/" + event.kind(), nanos.getAsLong());
        if (rejected == EventRateLimiter.REJECTED) {
            return false;
        }
        String times = rejected == 1 ? " more time" : " more times";
        String repeatsNote = rejected == 0 || event.identity() != null
                ? ""
                : " This happened " + rejected + times + " since the last event.";
        synchronized (waiting) {
            waiting.addFirst(new Waiting(event, event.message() + repeatsNote));
            if (FAIR.trim(waiting, MAX_WAITING).isEmpty()) {
                writer.execute(this::writeOldest);
            } else {
                failed.incrementAndGet();
            }
        }
        return true;
    }

    private void writeOldest() {
        Waiting oldest;
        synchronized (waiting) {
            oldest = waiting.removeLast();
        }
        // Unique even for two events at one moment, and after a restart of the agent.
        lastSuffix = Math.max(lastSuffix + 1, System.currentTimeMillis() * 1_000);
        write(kubernetesEvent(oldest.event, oldest.message, nodeName, lastSuffix));
    }

    private void write(Event event) {
        ObjectReference pod = event.getInvolvedObject();
        try {
            client.call(
                    RBAC_RULE,
                    TIMEOUT,
                    api -> api.v1()
                            .events()
                            .inNamespace(pod.getNamespace())
                            .resource(event)
                            .create());
            written.incrementAndGet();
        } catch (ApiException e) {
            if (e.status() == HttpURLConnection.HTTP_CONFLICT) {
                return; // it was written before the agent restarted
            }
            failed.incrementAndGet();
            if (!errorLogged && !closed) {
                errorLogged = true;
                log.warn(
                        "Cannot write an event on {}/{}: {}. Further errors are not logged;"
                                + " kubepods_agent_events_failed_total counts them.",
                        pod.getNamespace(),
                        pod.getName(),
                        e.getMessage());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // closed
        }
    }

    /** Builds the API object. Its name ends with a hash of the event's identity, or else with the suffix. */
    public static Event kubernetesEvent(PodEvent event, String message, String nodeName, long uniqueSuffix) {
        String time = event.time().truncatedTo(ChronoUnit.SECONDS).toString();
        String identity = event.identity();
        long suffix = identity == null
                ? uniqueSuffix
                : UUID.nameUUIDFromBytes(identity.getBytes(UTF_8)).getLeastSignificantBits();
        String name = shorten(event.pod(), MAX_POD_NAME).replaceFirst("[-.]+$", "") + "." + Long.toHexString(suffix);
        return new EventBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(event.namespace())
                .endMetadata()
                .withNewInvolvedObject()
                .withApiVersion("v1")
                .withKind("Pod")
                .withNamespace(event.namespace())
                .withName(event.pod())
                .withUid(event.podUid())
                .endInvolvedObject()
                .withType("Warning")
                .withReason(event.reason())
                .withMessage(shorten(message, MAX_MESSAGE_LENGTH))
                .withFirstTimestamp(time)
                .withLastTimestamp(time)
                .withCount(1)
                .withNewSource(COMPONENT, nodeName)
                .withReportingComponent(COMPONENT)
                .withReportingInstance(nodeName)
                .build();
    }

    private static String shorten(String text, int maxLength) {
        return text.substring(0, Math.min(maxLength, text.length()));
    }

    /** Waits up to 3 s for the queued Events, so that the agent stops before the kubelet kills it. */
    @Override
    public void close() {
        writer.shutdown();
        try {
            writer.awaitTermination(MAX_CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        closed = true;
        writer.shutdownNow();
    }
}
