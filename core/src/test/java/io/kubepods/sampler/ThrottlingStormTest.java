package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Seed;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.throttling.ThrottleWindow;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counters rise at random, are reset, or cannot be read for a while. The result must match what happened, without spikes. */
class ThrottlingStormTest extends NodeScenario {
    private static final int CONTAINERS = 4;
    private static final long MINUTE = 60;

    private final Random random = Seed.random(ThrottlingStormTest.class);
    private final Map<String, long[]> counts = new HashMap<>();
    private final Map<String, Deque<long[]>> minute = new HashMap<>();
    private final Map<String, Long> stalled = new HashMap<>();
    private long second;

    @BeforeEach
    void makeNode() {
        for (int i = 1; i <= CONTAINERS; i++) {
            node.cgroup(containerPath(1, i));
            quota(containerPath(1, i));
        }
        quota(podPath(1));
        node.sample(model -> model);
    }

    private void quota(String path) {
        node.write(path, "cpu.max", "20000 100000\n");
        counts.put(path, new long[4]);
        minute.put(path, new ArrayDeque<>());
        write(path);
    }

    private void write(String path) {
        long[] at = counts.get(path);
        String text = at == null
                ? ""
                : "usage_usec 1\nnr_periods " + at[0] + "\nnr_throttled " + at[1] + "\nthrottled_usec " + at[2] + "\n";
        node.write(path, "cpu.stat", text);
        node.write(path, "cpu.stat.local", "throttled_usec " + (at == null ? 0 : at[3]) + "\n");
    }

    /** Runs a cgroup for one second, and notes what the window must contain. */
    private void runOneSecond(String path) {
        long[] at = counts.getOrDefault(path, new long[4]);
        boolean reset = random.nextInt(50) == 0 && at[0] > 20;
        if (reset) {
            Arrays.fill(at, 0);
        }
        long periods = random.nextInt(4) == 0 ? 0 : 3 + random.nextInt(8);
        long throttled = periods == 0 ? 0 : random.nextInt((int) periods + 1);
        long held = throttled * (50_000 + random.nextInt(50_000));
        at[0] += periods;
        at[1] += throttled;
        at[2] += held / (1 + random.nextInt(3));
        at[3] += held;
        counts.put(path, at);
        write(path);
        if (!reset && periods > 0) {
            expected(path).add(new long[] {second, periods, throttled});
        }
    }

    private Deque<long[]> expected(String path) {
        return minute.computeIfAbsent(path, _ -> new ArrayDeque<>());
    }

    @Test
    void windowMatchesWhatHappened() {
        for (int i = 0; i < 400; i++) {
            second++;
            for (int container = 1; container <= CONTAINERS; container++) {
                runOneSecond(containerPath(1, container));
            }
            runOneSecond(podPath(1));
            node.tick();
            if (random.nextInt(5) == 0) {
                long before = node.clock.nanos();
                node.sampler.sample(model -> model);
                assertEquals(before, node.clock.nanos());
            }
            check();
        }
    }

    private void check() {
        node.sampler.sample(model -> {
            for (ContainerState container : model.containers()) {
                String path = container.cgroup().path().substring(1);
                check(path, container.throttleWindow());
                long current = container.throttling().stalledMicros();
                long before = stalled.getOrDefault(path, 0L);
                assertTrue(
                        current != Value.ABSENT && current >= before,
                        path + " stalled " + before + " and then " + current);
                stalled.put(path, current);
            }
            check(podPath(1), model.shownPods().getFirst().throttleWindow());
            return model;
        });
    }

    private void check(String path, ThrottleWindow window) {
        long periods = 0;
        long throttled = 0;
        double worst = Double.NaN;
        for (Iterator<long[]> all = expected(path).iterator(); all.hasNext(); ) {
            long[] tick = all.next();
            if (tick[0] <= second - MINUTE) {
                all.remove();
                continue;
            }
            periods += tick[1];
            throttled += tick[2];
            double ratio = (double) tick[2] / tick[1];
            worst = Double.isNaN(worst) ? ratio : Math.max(worst, ratio);
        }
        assertEquals(
                periods < ThrottleWindow.MIN_PERIODS ? Double.NaN : (double) throttled / periods,
                window.ratio(),
                1e-9,
                path + " in second " + second);
        assertEquals(worst, window.worst(), 1e-9, path + " in second " + second);
        assertTrue(!(window.waitMicros() < 0), path + " waited " + window.waitMicros());
    }
}
