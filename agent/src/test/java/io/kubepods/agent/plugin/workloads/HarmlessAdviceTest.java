package io.kubepods.agent.plugin.workloads;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.agent.plugin.SimulatedCluster.Result;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workloads for which the highest need is not the right value. */
@Tag("any-jdk")
class HarmlessAdviceTest extends AdviseFixture {
    private static final double MIB = 1 << 20;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # template      | limit of the day | need | patch           | remark
            - 2Gi - 2Gi     | 2048             | 100  | - 1Gi - 1Gi     | After the change, watch
            - 1Gi - 2Gi     | 2048             | 100  | - 100Mi - 1Gi   | After the change, watch
            - 2Gi - 2Gi     | 0                | 1280 | - 1280Mi - 1280Mi | After the change, watch
            - 1Gi - 1Gi     | 2048             | 100  | - - - -         | needs 100Mi, but .*at most half in a day
            - 1Gi - 1Gi     | 1024             | 100  | - 512Mi - 512Mi | After the change, watch
            """)
    void aMemoryLimitFallsByAtMostHalfInADay(String template, int ofDay, int need, String expected, String remark)
            throws IOException {
        cluster.addDeployment("web", "containers: [" + container("c", template) + "]");
        String store = store(Map.of(
                "Observed", 604_800.0,
                "day:memory", 604_800.0,
                "day:limits.memory", ofDay * MIB,
                "requests.memory", need * MIB,
                "limits.memory", need * MIB));

        Result patch = cluster.run("advise deploy/web -o patch" + store);

        assertEquals(expected, patched(patch.has(remark)));
    }

    @Test
    void onlyTheDashboardsRuleSaysWhetherADayWasObserved() throws IOException {
        cluster.addDeployment("web", "containers: [" + container("c", "- 1Gi - -") + "]");
        String store = store(Map.of("Observed", 90_000.0, "requests.memory", 100 * MIB));

        assertEquals("- - - -", patched(cluster.run("advise deploy/web -o patch" + store)));
    }

    @ParameterizedTest
    @CsvSource({"1 1Gi 2 2Gi, 1 1Gi 2 3Gi", "1 1Gi 1 1Gi, 1 3Gi 1 3Gi"})
    void emptyResourcesOfThePodBlockNothing(String template, String expected) throws IOException {
        String spec = "resources: {}, containers: [" + container("c", template) + "]";
        cluster.addDeployment("web", spec);
        addReplica("a", spec, "c", "- - - 3Gi", "raise");

        assertEquals(expected, patched(patch()));
    }
}
