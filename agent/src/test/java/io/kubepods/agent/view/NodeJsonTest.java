package io.kubepods.agent.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.agent.support.PodsFileScenario;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@Tag("runs-once")
class NodeJsonTest extends PodsFileScenario {
    private static final String UID = "00000000-0000-4000-8000-000000000001";
    private static final String ID = "c".repeat(64);

    /** The node has neither /proc/meminfo nor the container's memory files, and one read gives no CPU usage. */
    @Test
    void whatIsNotKnownOfAContainerIsLeftOut() throws IOException {
        node.add(UID, ID);
        list("""
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "shop", "name": "cart-0", "uid": "%s"},
             "spec": {"containers": [{"name": "cart"}]},
             "status": {"qosClass": "Burstable", "containerStatuses": [{"name": "cart", "containerID": "containerd://%s"}]}}
            """.formatted(UID, ID));
        JsonNode json = Rendered.json(Diagnosed.reports(sampler).node());
        assertEquals(
                "{\"requestedBytes\":0,\"limitsBytes\":0}", json.path("memory").toString());
        assertEquals(
                "{\"namespace\":\"shop\",\"pod\":\"cart-0\",\"container\":\"cart\",\"qosClass\":\"Burstable\",\"running\":true,"
                        + "\"trouble\":0,"
                        + "\"reasons\":[],\"problems\":[],\"cpu\":{\"throttledSpans\":[null]},\"memory\":{},\"podLimits\":{},\"drift\":[],\"podDrift\":[],\"findings\":[],\"evictionRank\":1}",
                json.path("containers").path(0).toString().replaceAll("(null,)+", ""));
    }

    @Test
    void aMachineWithoutPodsSaysSoAndNamesTheDemo() throws Exception {
        assertTrue(Rendered.html(Rendered.get(sampler, "/", Map.of())).matches("(?s).*finds no pods.*--demo.*"));
        node.add(UID, ID);
        sampler.tick();
        assertFalse(Rendered.html(Rendered.get(sampler, "/", Map.of())).contains("--demo"));
    }
}
