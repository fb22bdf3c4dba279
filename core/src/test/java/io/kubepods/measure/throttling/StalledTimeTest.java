package io.kubepods.measure.throttling;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.sampler.NodeScenario;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Stalled time of a container is what the kernel has counted since its start, in any order of files, errors and restarts. */
class StalledTimeTest extends NodeScenario {
    private static final String POD = podPath(1);
    private static final String API = containerPath(1, 1);
    private static final String INNER = API + "/container";
    private static final String LOG = containerPath(1, 2);

    @BeforeEach
    void makeNode() {
        node.name(uid(1), "shop-0", Map.of(id(1), "api", id(2), "log"));
        limited(POD);
    }

    /** A new cgroup with a quota. */
    private void limited(String cgroup) {
        node.cgroup(cgroup);
        node.write(cgroup, "cpu.max", "20000 100000\n");
        booked(cgroup, 0);
    }

    private void booked(String cgroup, long micros) {
        node.write(
                cgroup,
                "cpu.stat",
                "usage_usec 1\nnr_periods " + micros / 80_000 + "\nnr_throttled " + micros / 80_000
                        + "\nthrottled_usec " + micros + "\n");
    }

    private void local(String cgroup, long micros) {
        node.write(cgroup, "cpu.stat.local", "throttled_usec " + micros + "\n");
    }

    /** The value in a scrape. */
    private long stalled(String container) {
        return Objects.requireNonNull(node.shown().get("shop/shop-0/" + container))
                .throttling()
                .stalledMicros();
    }

    @Test
    void before66AContainerThatAScrapeSeesFirstHasNotWaitedForItsPredecessor() {
        limited(API);
        booked(POD, 90_000_000);
        booked(API, 80_000_000);
        node.tick();
        limited(LOG);
        assertEquals(0, stalled("log"));
        node.tick();
        assertEquals(0, stalled("log"));
    }

    @Test
    void whatAScrapeSeesFirstIsTakenOnFrom() {
        node.tick();
        limited(API);
        local(API, 80_000);
        assertEquals(80_000, stalled("api"));
        local(API, 3_080_000);
        node.tick();
        assertEquals(3_080_000, stalled("api"));
    }

    @Test
    void ticksReadTheLocalFileOnlyAfterThrottling() {
        node.write(POD, "cpu.max", "max 100000\n");
        limited(API);
        local(API, 0);
        node.tick();
        node.tick();
        node.tick();
        node.reads.clear();
        node.tick();
        assertFalse(node.reads.contains("cgroup/" + API + "/cpu.stat.local"));
        booked(API, 800_000);
        local(API, 790_000);
        node.tick();
        assertTrue(node.reads.contains("cgroup/" + API + "/cpu.stat.local"));
        assertEquals(790_000, stalled("api"), "the next agent continues from cpu.stat.local");
        booked(API, 1_600_000);
        local(API, 1_600_000);
        node.tick();
        assertEquals(1_600_000, stalled("api"));
        local(API, 1_700_000);
        assertEquals(1_700_000, stalled("api"));
    }

    /** After a restart, the pod's counters include time before this container. */
    @Test
    void before66NobodyKnowsWhoWaitedBeforeTheAgentCame() {
        limited(API);
        limited(LOG);
        booked(POD, 90_000_000);
        booked(API, 700_000);
        node.tick();
        assertEquals(0, stalled("api"), "an earlier agent may have estimated more than its own counter has");
        for (int i = 1; i <= 60; i++) {
            booked(API, 700_000 + 800_000L * i);
            node.tick();
        }
        assertEquals(48_000_000, stalled("api"));
        assertEquals(0, stalled("log"));
    }

    /** 80 s by the pod's quota, then 48 s by the container's own. Both must be counted at once. */
    @Test
    void before66TheTwoQuotasMayTakeTurns() {
        limited(API);
        node.tick();
        for (int i = 1; i <= 100; i++) {
            booked(POD, 800_000L * i);
            node.tick();
        }
        assertEquals(80_000_000, stalled("api"));
        for (int i = 1; i <= 60; i++) {
            booked(API, 800_000L * i);
            node.tick();
        }
        assertEquals(128_000_000, stalled("api"));
    }

    @Test
    void before66AnotherPodCgroupIsAnotherCounter() {
        limited(API);
        node.tick();
        booked(POD, 800_000);
        node.tick();
        String other = "kubepods/burstable/pod" + uid(1);
        limited(other);
        booked(other, 5_000_000);
        node.write(other, "cgroup.events", "populated 1\nfrozen 0\n");
        node.tick();
        assertEquals(800_000, stalled("api"));
    }

    /** Time that the kernel counts for a slice is not read. */
    @Test
    void before66WhatASliceHoldsIsNotKnown() {
        limited(API);
        node.write(API, "cpu.max", "max 100000\n");
        node.write(POD, "cpu.max", "max 100000\n");
        limited("kubepods.slice");
        node.tick();
        assertEquals(Value.ABSENT, stalled("api"));
        local(API, 5);
        assertEquals(5, stalled("api"));
    }

    @Test
    void itNeverFalls() {
        limited(API);
        node.tick();
        booked(POD, 900_000);
        node.tick();
        assertEquals(900_000, stalled("api"));
        local(API, 700_000);
        node.tick();
        assertEquals(900_000, stalled("api"), "the kernel tells late");
        local(API, 800_000);
        node.tick();
        assertEquals(1_000_000, stalled("api"));
        node.write(API, "cpu.stat.local", "");
        booked(POD, 9_000_000);
        node.tick();
        assertEquals(1_000_000, stalled("api"), "and not for a moment");
        local(API, 810_000);
        node.tick();
        assertEquals(1_010_000, stalled("api"));
    }

    @Test
    void crunsInnerCgroupMayFailToBeReadOnce() {
        limited(API);
        limited(INNER);
        local(API, 3_500_000);
        local(INNER, 4_000_000);
        node.tick();
        assertEquals(4_000_000, stalled("api"));
        node.write(INNER, "cpu.stat.local", "");
        booked(INNER, 4_800_000);
        local(API, 4_200_000);
        node.tick();
        assertEquals(4_000_000, stalled("api"));
        local(INNER, 4_800_000);
        node.tick();
        assertEquals(4_800_000, stalled("api"));
    }

    @Test
    void before66OnlyANewInnerCgroupCountsFromZero() {
        limited(API);
        limited(INNER);
        booked(INNER, 5_000_000);
        node.tick();
        limited(LOG);
        limited(LOG + "/container");
        booked(LOG + "/container", 800_000);
        node.tick();
        assertEquals(0, stalled("api"));
        assertEquals(800_000, stalled("log"));
    }

    /** The scope and the inner cgroup each count a part of the wait. The rest is caused by a quota above the pod. */
    @Test
    void aTickAddsUpTheWaitsForBothOfCrunsQuotas() {
        node.write(POD, "cpu.max", "max 100000\n");
        limited(API);
        limited(INNER);
        local(INNER, 0);
        ContainerState api = node.only();
        node.ticks(4);
        booked(API, 400_000);
        booked(INNER, 400_000);
        local(INNER, 900_000);
        node.tick();
        assertEquals(900_000, api.throttling().stalled().micros());
        assertEquals(800_000, api.throttling().stalled().byOwnAndPodMicros());
    }

    @Test
    void crunsInnerCgroupIsFoundATickAfterTheScope() {
        node.tick();
        limited(API);
        local(API, 100_000);
        node.tick();
        limited(INNER);
        local(INNER, 1_500_000);
        node.tick();
        assertEquals(1_500_000, stalled("api"));
        local(INNER, 1_600_000);
        node.tick();
        assertEquals(1_600_000, stalled("api"));
    }

    @Test
    void whenCrunsInnerCgroupIsGoneTheScopeGoesOn() {
        limited(API);
        limited(INNER);
        local(API, 3_500_000);
        local(INNER, 4_000_000);
        node.tick();
        node.goesWhenRead = INNER;
        node.tick();
        node.goesWhenRead = "";
        assertEquals(4_000_000, stalled("api"));
        local(API, 3_600_000);
        assertEquals(4_100_000, stalled("api"));
    }
}
