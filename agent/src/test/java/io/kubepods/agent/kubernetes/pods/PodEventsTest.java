package io.kubepods.agent.kubernetes.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.kubernetes.kube.TestApiServer;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.agent.kubernetes.pods.PodEvents.PodEvent;
import io.kubepods.agent.support.CapturedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodEventsTest {
    private static final Instant TIME = Instant.parse("2026-03-01T10:00:00.123Z");
    private static final String PATH = "/api/v1/namespaces/shop/events";

    private final TestApiServer server;
    private final AtomicLong nanos = new AtomicLong();
    private final PodEvents events;

    PodEventsTest(@TempDir Path directory) throws IOException {
        server = new TestApiServer(directory);
        events = new PodEvents(new ApiClient(server.inCluster(), nanos::get), "worker-1", nanos::get);
    }

    @AfterEach
    void tearDown() {
        events.close();
        server.close();
    }

    private static PodEvent podEvent(String namespace, String pod, String kind, String message) {
        return new PodEvent(TIME, namespace, pod, "uid-1", kind, "OOMKill", message, null);
    }

    private Event event(int index) {
        String request = server.created().get(index);
        assertTrue(request.startsWith("POST " + PATH + " "), request);
        return new KubernetesSerialization().unmarshal(request.substring(request.indexOf('{')), Event.class);
    }

    @Test
    void theNextAgentDoesNotRepeatAnEventWithAnIdentity() throws Exception {
        PodEvent leak = new PodEvent(TIME, "shop", "api-0", "uid-1", "api/leak", "MemoryGrows", "It grows.", "a/0");
        events.offer(leak);
        Wait.until("the event", () -> events.written() == 1);
        try (PodEvents next = new PodEvents(new ApiClient(server.inCluster(), nanos::get), "worker-1", nanos::get)) {
            next.offer(leak);
            next.offer(podEvent("shop", "api-0", "api", "It was killed."));
            Wait.until(
                    "the other event",
                    () -> next.written() > 0 && server.created().size() > 1);
            assertEquals("OOMKill", event(1).getReason());
            assertEquals(0, next.failed());
        }
    }

    @Test
    void writesAnEventOnThePod() throws Exception {
        events.offer(podEvent("shop", "order-api-0", "api", "It was killed."));
        Wait.until("the event", () -> events.written() == 1);
        Event event = event(0);
        assertEquals("shop", event.getMetadata().getNamespace());
        assertTrue(
                event.getMetadata().getName().matches("order-api-0\\.[0-9a-f]+"),
                event.getMetadata().getName());
        assertEquals(
                List.of("v1", "Pod", "shop", "order-api-0", "uid-1"),
                List.of(
                        event.getInvolvedObject().getApiVersion(),
                        event.getInvolvedObject().getKind(),
                        event.getInvolvedObject().getNamespace(),
                        event.getInvolvedObject().getName(),
                        event.getInvolvedObject().getUid()));
        assertEquals(
                List.of("Warning", "OOMKill", "It was killed.", "2026-03-01T10:00:00Z", "2026-03-01T10:00:00Z"),
                List.of(
                        event.getType(),
                        event.getReason(),
                        event.getMessage(),
                        event.getFirstTimestamp(),
                        event.getLastTimestamp()));
        assertEquals("kubepods-exporter", event.getSource().getComponent());
        assertEquals("worker-1", event.getSource().getHost());
        assertEquals(0, events.failed());
    }

    @Test
    void closeWaitsForTheLastEvents() {
        events.offer(podEvent("shop", "order-api-0", "api", "It was killed."));
        events.offer(podEvent("shop", "order-api-0", "log", "It was killed."));
        events.close();
        assertEquals(2, events.written());
    }

    @Test
    void nextEventCountsTheRejectedOnes() throws Exception {
        for (int i = 0; i < 3; i++) {
            events.offer(podEvent("shop", "order-api-0", "api", "It was killed."));
        }
        for (int i = 0; i < 3; i++) {
            nanos.addAndGet(i == 1 ? 0 : 60_000_000_000L);
            events.offer(podEvent("shop", "order-api-0", "api", "It was killed."));
        }
        Wait.until("three events", () -> events.written() == 3);
        assertEquals("It was killed.", event(0).getMessage());
        assertEquals("It was killed. This happened 2 more times since the last event.", event(1).getMessage());
        assertEquals("It was killed. This happened 1 more time since the last event.", event(2).getMessage());
        assertTrue(
                !event(0).getMetadata().getName().equals(event(1).getMetadata().getName()));
    }

    @Test
    void shortensLongNamesAndMessages() throws Exception {
        events.offer(podEvent("shop", "a".repeat(229) + "-".repeat(24), "api", "b".repeat(2_000)));
        Wait.until("the event", () -> events.written() == 1);
        assertTrue(event(0).getMetadata().getName().matches("a{229}\\.[0-9a-f]+"));
        assertTrue(event(0).getMetadata().getName().length() <= 253);
        assertEquals(1_000, event(0).getMessage().length());
    }

    @Test
    void logsAMissingPermissionOnce() throws Exception {
        try (CapturedLog log = new CapturedLog(PodEvents.class)) {
            server.failWith(403);
            events.offer(podEvent("shop", "order-api-0", "api", "It was killed."));
            events.offer(podEvent("shop", "order-api-0", "log", "It was killed."));
            Wait.until("both refused", () -> events.failed() == 2);
            assertEquals(1, log.lines().size(), log.lines().toString());
            assertTrue(
                    log.lines().getFirst().contains("403 refused by the test")
                            && log.lines().getFirst().contains("resources: [events], verbs: [create]"),
                    log.lines().getFirst());
            server.failWith(0);
            events.offer(podEvent("shop", "order-api-0", "init", "It was killed."));
            Wait.until("the third", () -> events.written() == 1);
        }
    }

    @Test
    void aFloodDoesNotSilenceAnotherNamespace() throws Exception {
        for (int i = 0; i < 30; i++) {
            events.offer(podEvent("ci", "build", "step-" + i, "It was killed."));
        }
        events.offer(podEvent("shop", "order-api-0", "api", "It was killed."));
        Wait.until("21 events", () -> events.written() + events.failed() == 21);
        assertEquals(
                "order-api-0",
                event(server.created().size() - 1).getInvolvedObject().getName());
    }

    @Test
    void ignoresPodsWithoutAName() throws Exception {
        events.offer(podEvent("", "uid-1", "api", "It was killed."));
        events.offer(podEvent("shop", "order-api-0", "api", "It was killed."));
        Wait.until("the event", () -> events.written() == 1);
        assertEquals(1, server.created().size());
    }
}
