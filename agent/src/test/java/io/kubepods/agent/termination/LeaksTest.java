package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.PlainNode;
import io.kubepods.agent.metrics.MetricSettings;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.view.ExplainText;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.measure.growth.FloorHistories;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A container with a limit of 256Mi that usually starts at 80Mi, from the kernel's files to the verdict. */
class LeaksTest extends EndsNode {
    private static final String TIME_LEFT = "kubepods_container_memory_time_to_limit_seconds";

    private int instance = 1;
    private double mebibytes = 80;

    @BeforeEach
    void limit() {
        node.write(containerPath(1, 1), "memory.max", (256 << 20) + "\n");
        node.write(podPath(1), "memory.max", (256 << 20) + "\n");
    }

    @Test
    void aLeakIsReportedTenMinutesAhead() throws IOException {
        mebibytes = 36;
        grow(11, 10);
        assertHas("its memory grows by 11Mi a minute, and will reach its limit of 256Mi in about 10 min", explain());
        assertHas("a higher limit only delays the kill: by about 23 min if you double it", explain());
        assertHas("grows by 11Mi a minute", top());
        assertHas("limit=\"container\",namespace=\"shop\",pod=\"p1\"} 6", series(TIME_LEFT));
    }

    @Test
    void noAdviceCallsGrowingMemoryEnough() throws IOException {
        pods.put(pod(
                1,
                "",
                "containers: [{name: main, resources: {requests: {memory: 200Mi}, limits: {memory: 256Mi}}}]",
                mains(running("main", 1))));
        grow(1, 15);
        assertHas("No problem found. Note: Container main: its memory grows by 1Mi a minute, and would", explain());
        assertEquals("", series(TIME_LEFT) + series("kubepods_container_memory_recommended"));
        assertHas("reason=\"memory_grows\"", series("kubepods_container_recommendation_withheld"));
        grow(0, 10);
        assertFalse(explain().contains("grow"), explain());
        assertHas("pod=\"p1\"", series("kubepods_container_memory_recommended_request"));
    }

    @ParameterizedTest
    @CsvSource({"160, false", "240, true"})
    void aHeapThatFitsIsNoLeak(int heap, boolean isReported) throws IOException {
        sampler.readCommandLinesOn(Runnable::run);
        node.init(containerPath(1, 1), 70, "java");
        Files.writeString(node.procfs.resolve("70/cmdline"), "java\0-Xmx" + heap + "m\0Main\0");
        mebibytes = 36;
        grow(11, 14);
        assertEquals(isReported, !series(TIME_LEFT).isEmpty(), explain());
    }

    @Test
    void pageCacheIsNoLeak() throws IOException {
        for (long cache = 0; cache < 150; cache++) {
            write(cache);
            skip();
        }
        assertFalse(explain().contains("grow"), explain());
        assertEquals("", series(TIME_LEFT));
    }

    @Test
    void thePodsLimitMayComeFirst() throws IOException {
        node.write(podPath(1), "memory.max", (200 << 20) + "\n");
        grow(11, 7);
        assertHas("will reach the pod's limit of 200Mi in about 4 min", explain());
        assertHas("limit=\"pod\"", series(TIME_LEFT));
    }

    @Test
    void withoutLimitsTheNodeComesFirst() throws IOException {
        node.write(containerPath(1, 1), "memory.max", "max\n");
        node.write(podPath(1), "memory.max", "max\n");
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 1048576 kB\nMemAvailable: 102400 kB\n");
        grow(11, 6);
        assertHas("will use up the node's memory in about 9 min", explain());
        assertHas("limit=\"node\"", series(TIME_LEFT));
    }

    @Test
    void aLittleGrowthIsNotBlamedForAFullNode() throws IOException {
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 8388608 kB\nMemAvailable: 1024 kB\n");
        grow(1, 7);
        assertEquals("", series(TIME_LEFT));
    }

    @Test
    void theHistoryOutlivesTheAgent() {
        grow(4, 20);
        FloorHistories.State saved = sampler.floors();
        installAgent();
        sampler.restore(saved);
        grow(4, 1);
        assertHas("will reach its limit of 256Mi in about 23 min", explain());
        assertHas("in the last 21 min", explain());
    }

    @Test
    void afterTheKillItGrowsAgain() throws IOException {
        grow(11, 16);
        restartAfterKill();
        assertHas("Its memory grew steadily from 80Mi to 25", explain());
        assertHas("a higher limit only delays the next kill: by about 23 min if you double it", explain());
        assertHas("Memory ▃▃▃▄▄", explain());
        assertHas("██ up to 25", explain());
        assertEquals("", series(TIME_LEFT));
        restartAgent();
        grow(11, 3);
        assertHas("is growing again, by 11Mi a minute, and will reach its limit of 256Mi in about 13 min", explain());
    }

    @Test
    void aJumpAfterSlowGrowthIsNoLeak() {
        grow(3, 20);
        restartAfterKill();
        assertHas("jumped from 140Mi to 256Mi", explain());
        assertFalse(explain().contains("leak"), explain());
    }

    @Test
    void aLeakInASecondWorkerIsReportedToo() {
        grow(11, 16);
        kill();
        mebibytes = 80;
        grow(11, 3);
        assertHas("is growing again", explain());
    }

    private void kill() {
        node.count(containerPath(1, 1), PlainNode.Event.OOM, 1);
        node.count(containerPath(1, 1), PlainNode.Event.OOM_KILL, 1);
        ticks(2);
    }

    private void restartAfterKill() {
        kill();
        end("", "", exit(1, 137, "OOMKilled"));
        instance = 2;
        mebibytes = 80;
        node.add(uid(1), id(2));
        node.writeEvents(containerPath(1, 2));
        node.write(containerPath(1, 2), "memory.max", (256 << 20) + "\n");
        write(0);
        show("", "", mains(running("main", 2)));
    }

    private void grow(double perMinute, int minutes) {
        for (int i = 0; i < 12 * minutes; i++) {
            mebibytes += perMinute / 12;
            write(0);
            skip();
        }
    }

    private void skip() {
        node.clock.advanceSeconds(4);
        ticks(1);
    }

    private void write(long cacheMebibytes) {
        long anon = (long) (mebibytes * (1 << 20));
        long cache = cacheMebibytes << 20;
        for (String cgroup : new String[] {podPath(1), containerPath(1, instance)}) {
            node.write(cgroup, "memory.current", anon + cache + "\n");
            node.write(cgroup, "memory.stat", "anon " + anon + "\ninactive_file 0\nactive_file " + cache + "\n");
        }
    }

    private String explain() {
        return ExplainText.of(PodSearch.explain(sampler, "shop/p1"), 120).replaceAll("\\s+", " ");
    }

    private String series(String name) throws IOException {
        return Exposition.text(new NodeMetrics(sampler, MetricSettings.DEFAULT))
                .lines()
                .filter(line -> line.startsWith(name))
                .collect(Collectors.joining("\n"));
    }
}
