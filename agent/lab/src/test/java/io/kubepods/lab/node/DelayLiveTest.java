package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Repository;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The README's query for the delayed time, for two web servers on a real node. {@code agent/lab/scenarios/delay/guest.sh} has the steps. */
class DelayLiveTest {
    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void onlyTheOverloadedServerIsDelayed() throws IOException, InterruptedException {
        NodeLab lab = new NodeLab("delay");
        lab.shareInstallCommands(Repository.path("README.md"), "readme.sh");
        lab.shareQuery("rate(kubepods_container_cpu_delayed_seconds_total", "query");
        lab.runCluster();

        assertTrue(rate(lab, "overloaded") > 0.9, lab.text("rate.json"));
        assertEquals(0, rate(lab, "healthy"));
    }

    private static double rate(NodeLab lab, String workload) throws IOException {
        return lab.results("rate.json")
                .filter(each -> each.at("/metric/workload").asString("").equals(workload))
                .mapToDouble(each -> Double.parseDouble(each.at("/value/1").asString()))
                .findFirst()
                .orElseThrow();
    }
}
