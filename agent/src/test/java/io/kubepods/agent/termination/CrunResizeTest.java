package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.ServedCounters;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** crun gives a container two cgroups, and resizes one after the other. A throttling counter must never fall a little. */
class CrunResizeTest extends TerminationsNode {
    private static final String SCOPE = containerPath(2, 2);
    private static final String INNER = SCOPE + "/container";

    @BeforeEach
    void runContainer() {
        run(2);
        node.cgroup(INNER);
        set(SCOPE, 50_000, 0);
        set(INNER, 50_000, 0);
        ticks(5);
        set(INNER, 50_000, 100);
        ticks(2);
    }

    @Test
    void withoutAResizeTheNextAgentContinues() throws IOException {
        assertEquals(100, throttledPeriods());
        restartAgent();
        assertEquals(100, throttledPeriods());
    }

    @Test
    void afterAResizeEachNextAgentStartsAtZero() throws IOException {
        set(INNER, 80_000, 100);
        ticks(2);
        set(SCOPE, 50_000, 3);
        ticks(2);
        set(SCOPE, 80_000, 3);
        ticks(2);
        assertEquals(103, throttledPeriods());

        for (int inKernel : new int[] {105, 110}) {
            restartAgent();
            assertEquals(0, throttledPeriods());
            set(INNER, 80_000, inKernel);
            ticks(2);
            assertEquals(5, throttledPeriods());
        }
    }

    private void set(String cgroup, int quotaMicros, int throttledPeriods) {
        node.write(cgroup, "cpu.max", quotaMicros + " 100000\n");
        node.write(
                cgroup,
                "cpu.stat",
                PlainNode.cpuStat(1_000L * throttledPeriods, throttledPeriods, throttledPeriods, 0));
    }

    private double throttledPeriods() throws IOException {
        var samples = ServedCounters.read(new NodeMetrics(Diagnosed.of(sampler)), Format.TEXT);
        return ServedCounters.sum(samples, "kubepods_container_cpu_throttled_periods_total", "pod", "p2");
    }
}
