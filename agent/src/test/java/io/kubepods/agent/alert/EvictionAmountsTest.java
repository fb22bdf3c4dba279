package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the alert about an eviction has for its message. workloads.test.yaml has the words. */
class EvictionAmountsTest extends AlertScenario {
    private List<String> amounts() throws IOException {
        return Exposition.of(node.scrapeNow(), "kubepods_alert_evicted_working_set_bytes").stream()
                .map(each -> ((long) each.value() >> 30) + "Gi of " + each.label("pod_request"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"memory, 5120, 15Gi of 5Gi", "memory, 0, 15Gi of 0", "memory, 16384,", "ephemeral-storage, 5120,"})
    void onlyAPodAboveItsMemoryRequestHasThem(String resource, int request, String expected) throws IOException {
        TestPod pod = node.create("StatefulSet", "shop", "db-0")
                .withLimits(200, 20_480)
                .withRequests(100, request)
                .start();
        pod.use(15_360);
        node.pass(40);
        pod.evictFor(resource);
        node.pass(40);
        assertEquals(Stream.ofNullable(expected).toList(), amounts());

        node.agent.stop();
        node.startAgent();
        node.pass(40);
        assertEquals(Stream.ofNullable(expected).toList(), amounts());

        pod.delete();
        node.pass(40);
        assertEquals(Stream.ofNullable(expected).toList(), amounts());
        assertEquals(1, node.spans().size());
        assertEquals(List.of(), Exposition.of(node.scrapeNow(), "kubepods_alert_recommended_bytes"));
    }
}
