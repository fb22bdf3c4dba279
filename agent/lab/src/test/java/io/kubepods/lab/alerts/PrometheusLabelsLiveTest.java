package io.kubepods.lab.alerts;

import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Rules;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first queries that people write, with Prometheus' own engine on the scrapes of the real agent. Each pod uses 80Mi of its 256Mi. */
class PrometheusLabelsLiveTest {
    private static final String WORKING_SET = "kubepods_container_memory_working_set_bytes";
    private static final String SHARE = WORKING_SET + " / kubepods_container_memory_limit_bytes";

    private final Path directory;
    private final AlertNode node;
    private final TestPod first;

    PrometheusLabelsLiveTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        node = new AlertNode(directory.resolve("node"), "lean", Store.PROMETHEUS.scrapeSeconds);
        first = node.run("shop", "db-0");
        node.run("shop", "db-1");
        node.pass(120);
    }

    @AfterEach
    void close() {
        node.close();
    }

    /** Expects that the queries about db were right at each scrape. */
    private SimulatedRuler ruler() {
        SimulatedRuler ruler = new SimulatedRuler(Rules.RECORDINGS);
        node.scrapes.forEach(scrape -> ruler.add(scrape, node.start));
        for (String function : List.of("min", "max")) {
            ruler.expect(
                    function + "_over_time(sum by (workload) (" + WORKING_SET + ")[1h:30s]) == bool 160 * 2^20",
                    "{workload=\"db\"}");
            ruler.expect(
                    function + "_over_time(sum by (workload) (" + SHARE + ")[1h:30s]) == bool 2 * 80 / 256",
                    "{workload=\"db\"}");
        }
        return ruler;
    }

    @Test
    void afterARolloutOfAStatefulSet() throws IOException, InterruptedException {
        first.replace(200, 256);
        node.pass(300);

        ruler().check(directory);
    }

    @Test
    void afterARestartOfTheAgent() throws IOException, InterruptedException {
        node.agent.stop();
        node.startAgent();
        node.pass(300);

        ruler().check(directory);
    }

    @Test
    void aJobOfSixSecondsBetweenTwoScrapes() throws IOException, InterruptedException {
        node.pass(2);
        TestPod job = node.runJob("ci", "report-x7k2p");
        node.pass(3);
        job.use(192);
        node.pass(3);
        job.succeed();
        node.pass(300);

        SimulatedRuler ruler = ruler();
        String highest = "max by (workload) (max_over_time(kubepods_container_memory_unreclaimable_max_ratio[1h]))";
        ruler.expect("(" + highest + " > 0.5) == bool 0.75", "{workload=\"report\"}");
        ruler.check(directory);
    }
}
