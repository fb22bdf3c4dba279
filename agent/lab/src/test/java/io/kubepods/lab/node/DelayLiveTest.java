package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The README's query for the delayed time, for web servers on a real node. The scenarios {@code delay} and {@code saturation} have the steps. */
class DelayLiveTest {
    private static final String QUERY = "rate(kubepods_container_cpu_delayed_seconds_total";

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void onlyTheOverloadedServerIsDelayed() throws IOException, InterruptedException {
        NodeLab lab = new NodeLab("delay");
        lab.shareInstallCommands(Repository.path("README.md"), "readme.sh");
        lab.shareQuery(QUERY, "query");
        lab.runCluster();

        assertTrue(rate(lab, "overloaded") > 0.9, lab.text("rate.json"));
        assertEquals(0, rate(lab, "healthy"));
    }

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void aServerWithOneThreadIsOverloadedWithoutThrottling() throws IOException, InterruptedException {
        NodeLab lab = new NodeLab("saturation");
        lab.shareQuery(QUERY, "query");
        lab.run("node", Map.of("PODS", ""));

        assertEquals("0", value(lab, "half/rate.json"));
        assertTrue(Double.parseDouble(value(lab, "overload/rate.json")) > 0.9, lab.text("overload/rate.json"));
        assertTrue(Double.parseDouble(value(lab, "overload/ratio.json")) < 0.25, lab.text("overload/ratio.json"));
        assertEquals("+Inf", value(lab, "overload/delay.json"));
        JsonNode alerts = JsonMapper.shared().readTree(lab.text("alerts.json")).requiredAt("/data/alerts");
        assertEquals(1, alerts.size(), alerts::toString);
        String description = alerts.at("/0/annotations/description").asString();
        assertTrue(description.contains("is overloaded at a CPU limit of 1."), description);
        assertTrue(description.matches("(?s).*(add replicas|If replicas can share).*"), description);
    }

    private static String value(NodeLab lab, String file) throws IOException {
        return lab.results(file).findFirst().orElseThrow().at("/value/1").asString();
    }

    private static double rate(NodeLab lab, String workload) throws IOException {
        return lab.results("rate.json")
                .filter(each -> each.at("/metric/workload").asString("").equals(workload))
                .mapToDouble(each -> Double.parseDouble(each.at("/value/1").asString()))
                .findFirst()
                .orElseThrow();
    }
}
