package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.throttling.ThrottleWindow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two samplers read the same files. The one without inotify defers nothing. */
class DeferredTicksTest extends NodeScenario {
    private static final int PODS = 12;

    private final long[] usage = new long[PODS];
    private final long[] periods = new long[PODS];
    private final long[] throttled = new long[PODS];

    @Test
    void giveTheSameWorstSecondCountersAndHistograms() {
        compare(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    @Tag("long")
    void giveTheSameForMoreSeeds(long seed) {
        compare(seed);
    }

    private void compare(long seed) {
        Random random = new Random(seed);
        for (int pod = 0; pod < PODS; pod++) {
            add(pod);
        }
        try (NodeSampler everyTick = node.sampler(node)) {
            for (int second = 0; second < 400; second++) {
                for (int pod = 0; pod < PODS; pod++) {
                    run(pod, random);
                }
                node.tick();
                everyTick.tick();
                if (second == 0 || random.nextInt(12) == 0) {
                    List<String> expected = everyTick.sample(DeferredTicksTest::accounts);
                    assertEquals(PODS, expected.size());
                    assertEquals(expected, node.sampler.sample(DeferredTicksTest::accounts), "second " + second);
                }
            }
        }
    }

    private void add(int pod) {
        node.cgroup(containerPath(pod, pod));
        node.write(podPath(pod), "cpu.max", "max 100000\n");
        for (String cgroup : limitedCgroups(pod)) {
            node.cgroup(cgroup);
            node.write(cgroup, "cpu.max", "50000 100000\n");
        }
        node.name(uid(pod), "shop-" + pod, Map.of(id(pod), "api"));
    }

    /** Half of the pods have a quota, and a third have crun's second cgroup. */
    private static List<String> limitedCgroups(int pod) {
        List<String> cgroups = new ArrayList<>(List.of(containerPath(pod, pod)));
        if (pod % 2 == 0) {
            cgroups.add(podPath(pod));
        }
        if (pod % 3 == 0) {
            cgroups.add(containerPath(pod, pod) + "/container");
        }
        return cgroups;
    }

    private void run(int pod, Random random) {
        int more = random.nextInt(11);
        periods[pod] += more;
        usage[pod] += more * random.nextLong(1, 12_000);
        throttled[pod] += random.nextInt(90) == 0 ? random.nextInt(more + 1) : 0;
        for (String cgroup : limitedCgroups(pod)) {
            node.write(
                    cgroup,
                    "cpu.stat",
                    PlainNode.cpuStat(usage[pod], periods[pod], throttled[pod], 30_000 * throttled[pod]));
            node.write(cgroup, "cpu.stat.local", "throttled_usec " + 30_000 * throttled[pod] + "\n");
        }
    }

    private static List<String> accounts(NodeModel model) {
        return model.shownContainers().stream()
                .map(each -> List.<Object>of(
                                each,
                                describe(each.throttle()),
                                describe(each.pod().throttle()),
                                each.stalledMicros(),
                                each.throttling(CpuStat.NR_PERIODS),
                                each.throttling(CpuStat.NR_THROTTLED),
                                each.history().coresLastMinute())
                        .toString())
                .sorted()
                .toList();
    }

    private static List<Object> describe(ThrottleWindow window) {
        return List.of(
                window.worst(),
                window.ratio(),
                window.waitMicros(),
                Arrays.toString(window.histogram().counts()));
    }
}
