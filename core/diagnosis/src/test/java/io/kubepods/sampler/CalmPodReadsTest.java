package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.measure.throttling.ThrottleWindow;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A pod and its container have a quota of 50 ms, and use 2 ms in each second. */
class CalmPodReadsTest extends DiagnosedScenario {
    private static final String POD = podPath(1);
    private static final String API = containerPath(1, 1);

    private long usage = 1_000;
    private long periods;
    private long throttled;
    private long podThrottled;

    @BeforeEach
    void makeNode() {
        node.cgroup(API);
        node.name(uid(1), "shop-0", Map.of(id(1), "api"));
        node.write(POD, "cpu.max", "50000 100000\n");
        node.write(API, "cpu.max", "50000 100000\n");
        calm(10);
    }

    private void calm(int seconds) {
        for (int i = 0; i < seconds; i++) {
            second(2_000, 4, 0, 0);
        }
    }

    private void second(long micros, int morePeriods, int ofContainer, int ofPod) {
        usage += micros;
        periods += morePeriods;
        throttled += ofContainer;
        podThrottled += ofPod;
        node.write(API, "cpu.stat", PlainNode.cpuStat(usage, periods, throttled, 30_000 * throttled));
        node.write(POD, "cpu.stat", PlainNode.cpuStat(usage, periods, podThrottled, 30_000 * podThrottled));
        node.write(API, "cpu.stat.local", "throttled_usec " + 30_000 * Math.max(throttled, podThrottled) + "\n");
        node.tick();
    }

    private ThrottleWindow podWindow() {
        return node.only().pod().throttleWindow();
    }

    @Test
    void neverReadsTheLocalFile() {
        node.reads.clear();
        calm(30);

        assertEquals(30, node.readsOf(API, "cpu.stat"));
        assertEquals(30, node.readsOf(POD, "cpu.stat"));
        assertEquals(0, node.readsOf(API, "cpu.stat.local"));
        assertEquals(
                node.only().throttleWindow().histogram().count(),
                podWindow().histogram().count());
    }

    @Test
    void theFirstBurstIsTheWorstSecond() {
        node.reads.clear();
        second(160_000, 5, 2, 3);
        assertEquals(1, node.readsOf(API, "cpu.stat.local"));
        calm(3);

        assertEquals(0.4, node.only().throttleWindow().worst(), 1e-9);
        assertEquals(0.6, podWindow().worst(), 1e-9);
        assertEquals(3.0 / periods, podWindow().ratio(), 0.01);
        assertEquals(90_000, node.only().throttleWindow().throttledMicros());
    }

    /** With equal quotas, the kernel may count a stop for the pod alone. */
    @Test
    void aBurstThatOnlyThePodCountsIsSeenAtOnce() {
        second(60_000, 4, 0, 1);

        assertEquals(0.25, podWindow().worst(), 1e-9);
        assertEquals(30_000, node.only().throttleWindow().throttledMicros());
    }

    /** Threads on many CPUs can take the whole quota in slices without using it. */
    @Test
    void throttlingWithoutUsageIsCountedAtOnce() {
        second(2_000, 4, 0, 2);

        assertEquals(0.5, podWindow().worst(), 1e-9);
        assertEquals(60_000, node.only().throttleWindow().throttledMicros());
    }

    @Test
    void seesABurstAfterBothLevelsOfCrunWereResized() {
        String inner = API + "/container";
        node.cgroup(inner);
        node.write(inner, "cpu.max", "50000 100000\n");
        node.write(inner, "cpu.stat", PlainNode.cpuStat(1_000, 10, 0, 0));
        node.sample(model -> model);
        calm(5);
        for (String level : List.of(POD, API, inner)) {
            node.write(level, "cpu.max", "20000 100000\n");
        }
        // Without inotify, a resize is found within 16 ticks, and the tick that finds it is not counted.
        calm(Boolean.getBoolean("kubepods.unwatched") ? 16 : 2);

        node.write(inner, "cpu.stat", PlainNode.cpuStat(200_000, 20, 8, 240_000));
        second(200_000, 10, 0, 0);

        assertEquals(0.8, node.only().throttleWindow().worst(), 1e-9);
    }
}
