package io.kubepods.agent.kubernetes.pods;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.kubepods.agent.kubernetes.kube.ResponseBody;
import java.io.ByteArrayInputStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The garbage of a watch event. */
class WatchCostTest {
    private static final int EVENTS = 200;

    /** Joins copies of a text, in which # stands for the number of the copy. */
    static String times(int count, String text) {
        return IntStream.range(0, count)
                .mapToObj(i -> text.replace("#", Integer.toString(i)))
                .collect(Collectors.joining(","));
    }

    static long allocatedBytes() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    private static String event(int variables, int annotationLength) {
        String resources = """
            {"limits":{"cpu":"500m","memory":"256Mi"},"requests":{"cpu":"100m","memory":"128Mi"}}""";
        return """
            {"type":"MODIFIED","object":{"kind":"Pod","apiVersion":"v1","metadata":{"name":"report-29000000-x7k2p",
            "namespace":"shop","uid":"3f0c7b1e-52a4-4c7e-9d0b-6a1f3e2d8c90","resourceVersion":"77",
            "creationTimestamp":"2025-02-19T21:20:00Z","labels":{%s},"annotations":{"note":"%s"},
            "ownerReferences":[{"kind":"Job","name":"report-29000000","controller":true}],
            "managedFields":[{"manager":"kube-controller-manager","fieldsV1":{"f:spec":{"f:env":{%s}}}}]},
            "spec":{"nodeName":"oak-2","restartPolicy":"Never","containers":[{"name":"report","image":"shop/report:1",
            "env":[%s],"resources":%s}]},"status":{"phase":"Running","qosClass":"Burstable","conditions":[%s],
            "containerStatuses":[{"name":"report","containerID":"containerd://%s","image":"shop/report:1",
            "resources":%5$s,"restartCount":0,"state":{"running":{"startedAt":"2025-02-19T21:20:02Z"}}}]}}}
            """.formatted(
                                times(8, "\"label-#\":\"value-#\""),
                                "x".repeat(annotationLength),
                                times(
                                        variables,
                                        "\"k:{\\\"name\\\":\\\"V#\\\"}\":{\".\":{},\"f:name\":{},\"f:value\":{}}"),
                                times(variables, "{\"name\":\"V#\",\"value\":\"https://service-#.shop.svc:8080\"}"),
                                resources,
                                times(
                                        5,
                                        "{\"type\":\"T#\",\"status\":\"True\",\"lastTransitionTime\":\"2025-02-19T21:20:02Z\"}"),
                                "a".repeat(64))
                        .replace("\n", "")
                + "\n";
    }

    private static long bytesPerEvent(String event) throws Exception {
        byte[] events = event.repeat(EVENTS).getBytes(UTF_8);
        RequestSender server = _ -> new ResponseBody(new ByteArrayInputStream(events), Duration.ofDays(1), () -> 0);
        PodStore store = new PodStore(() -> 0);
        ListWatch pods = new ListWatch(server, "oak-2", Set.of(), store, new WatchErrors(() -> 0));
        pods.watch(_ -> {}); // loads classes
        long before = allocatedBytes();
        pods.watch(_ -> {});
        long bytes = (allocatedBytes() - before) / EVENTS;
        assertEquals(1, store.all().size());
        return bytes;
    }

    @Test
    void anEventOfRealSizeMakesLittleGarbage() throws Exception {
        String event = event(60, 3_000);
        long bytes = bytesPerEvent(event);
        assertTrue(bytes < 5L * event.length(), bytes + " bytes for an event of " + event.length());
    }

    @Test
    void skippedTextMakesNoGarbage() throws Exception {
        long more = bytesPerEvent(event(0, 100_000)) - bytesPerEvent(event(0, 0));
        assertTrue(more < 5_000, more + " bytes");
    }
}
