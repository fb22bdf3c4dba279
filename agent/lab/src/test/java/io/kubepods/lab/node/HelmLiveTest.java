package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Follows the fixes for releases of Helm 4, and then upgrades them and rolls them back. {@code agent/lab/scenarios/helm/guest.sh} has the steps. */
@Order(SharedCluster.BETWEEN)
class HelmLiveTest {
    @Test
    void aCuredReleaseCanStillBeUpgraded() throws IOException, InterruptedException {
        NodeLab lab = new NodeLab("helm");
        SharedCluster.run("helm", lab);
        for (String release : List.of("memory", "emergency", "port", "crash")) {
            assertTrue(lab.text(release + ".json").contains("Helm release releases/" + release));
            JsonNode after = JsonMapper.shared().readTree(lab.text(release + ".after.json"));
            assertEquals("PASSED", after.at("/gate/state").asString());
            assertEquals(
                    List.of(),
                    after.path("pods")
                            .valueStream()
                            .flatMap(pod -> pod.path("problems").valueStream())
                            .filter(each -> !each.path("id").asString().equals("cpu_contention"))
                            .toList());
        }
        assertFalse(lab.text("crash.json").contains("rollout undo"));
        assertTrue(lab.text("lookups").contains("Install complete"));
        assertTrue(lab.text("emergency.json").contains("--force-conflicts"));
        assertTrue(lab.text("without-force").contains("conflict"));
    }
}
