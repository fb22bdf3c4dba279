package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.PlacesOfValue;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Memory fills a limit of 16.3Gi in three hours, and then stays there. */
class GrowthThatEndsTest extends AlertScenario {
    private static final int LIMIT = 16_691;
    private static final int MINUTES = 180;

    private TestPod fill(String kind) throws IOException {
        TestPod pod = node.create(kind, "shop", "db-0")
                .withLimits(2_000, LIMIT)
                .withRequests(100, LIMIT)
                .startNow();
        for (int step = 1; step <= 2 * MINUTES; step++) {
            pod.use((LIMIT - 20L) * step / (2 * MINUTES));
            node.idle(30);
        }
        return pod;
    }

    private List<Double> secondsInAlert() throws IOException {
        return Exposition.of(node.scrapeNow(), "kubepods_alert").stream()
                .filter(each -> each.label("alert").equals("memory_grows"))
                .map(Exposition.Sample::value)
                .toList();
    }

    @Test
    void growthThatHasLevelledOffHasNoForecast() throws IOException {
        fill("StatefulSet");
        assertTrue(secondsInAlert().getFirst() > 0);
        assertExplains("db-0", "at this rate reaches its limit");

        node.idle(6 * 60);
        while (!secondsInAlert().isEmpty()) {
            assertEquals(List.of(0.0), secondsInAlert());
            assertFalse(node.explain("db-0").contains("at this rate reaches"), node.explain("db-0"));
            assertEquals(List.of(), Exposition.of(node.scrapeAll(), "kubepods_container_memory_time_to_limit_seconds"));
            node.idle(60);
        }
    }

    @Test
    void anAlertThatOutlastsItsGrowthHasNoForecast() throws IOException {
        fill("StatefulSet").use(100);
        node.idle(60);
        assertEquals(List.of(0.0), secondsInAlert());
    }

    @Test
    void aGuestIsMeantToFillItsMemory() throws IOException {
        TestPod pod = fill("VirtualMachineInstance");
        node.idle(3_600);
        assertEquals(List.of(), node.spans());
        assertEquals(List.of(), node.report("db-0").problems());
        assertEquals(Set.of(LIMIT + "Mi"), PlacesOfValue.onPage(node.report("db-0"), "main", "limits.memory"));

        pod.oomKill();
        node.pass(60);
        assertOneKillWithoutLeak();
    }

    @Test
    void aGuestThatIsKilledWhileItGrowsHasNoLeak() throws IOException {
        fill("VirtualMachineInstance").oomKill();
        node.pass(60);
        assertOneKillWithoutLeak();
    }

    private void assertOneKillWithoutLeak() {
        assertEquals(
                List.of("oom"), node.spans().stream().map(AlertNode.Span::alert).toList());
        assertFalse(node.spans().getFirst().labels().containsKey("leak"));
        assertEquals("17Gi", node.spans().getFirst().firstToSet());
        assertEquals(Set.of("17Gi"), PlacesOfValue.onPage(node.report("db-0"), "main", "limits.memory"));
        assertFalse(node.explain("db-0").contains("leak"), node.explain("db-0"));
    }
}
