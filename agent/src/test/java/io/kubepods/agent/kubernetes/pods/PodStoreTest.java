package io.kubepods.agent.kubernetes.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Several pods may claim the uid of one cgroup. */
class PodStoreTest {
    private static final String HASH = "90f346ae82f32bb7eb3fd979ce01bafd";
    private static final Pod STATIC = mirror("m1", "etcd-n", true, 9);
    private static final Pod COPY = mirror("m2", "etcd-copy", true, 10);
    private static final Pod FALSE_MIRROR = mirror("m3", "false-mirror", false, 8);

    private long now = Long.MAX_VALUE - 1; // nanoTime may overflow
    private final PodStore store = new PodStore(() -> now);

    private static Pod mirror(String apiUid, String name, boolean ofNode, int hour) {
        Instant createdAt = Instant.parse("2026-03-01T00:00:00Z").plus(Duration.ofHours(hour));
        Pod.Mirror mirror = new Pod.Mirror(apiUid, ofNode, createdAt);
        return new Pod(
                HASH,
                "shop",
                name,
                Map.of(),
                new Pod.Info("", "", false, mirror, PodResources.NONE, PodSpec.NONE, false, Workload.NONE, Map.of()));
    }

    private @Nullable String name() {
        Pod found = store.find(HASH);
        return found == null ? null : found.name();
    }

    private void advanceTime(Duration time) {
        now += time.toNanos();
        store.expire();
    }

    @Test
    void prefersTheOriginalMirror() {
        store.put(COPY);
        assertEquals("etcd-copy", name());
        store.put(STATIC);
        assertEquals("etcd-n", name(), "the older mirror");
        store.put(COPY);
        assertEquals("etcd-n", name());
        store.put(FALSE_MIRROR);
        assertEquals("etcd-n", name(), "the mirror that a node owns");
        assertEquals(3, store.all().size());
    }

    @Test
    void keepsTheOriginalIfTheCopyIsDeleted() {
        store.put(STATIC);
        store.put(COPY);
        store.remove(COPY);
        assertEquals("etcd-n", name());
        advanceTime(PodStore.GRACE);
        assertEquals("etcd-n", name());
        assertEquals(1, store.all().size());
    }

    @Test
    void nextClaimWinsAfterTheFirstExpires() {
        store.put(FALSE_MIRROR);
        store.put(STATIC);
        long generation = store.generation();
        store.remove(STATIC);
        assertEquals("etcd-n", name(), "its cgroup still exists");
        assertEquals(generation, store.generation());
        advanceTime(PodStore.GRACE);
        assertEquals("false-mirror", name());
        assertNotEquals(generation, store.generation());
        store.remove(FALSE_MIRROR);
        advanceTime(PodStore.GRACE);
        assertNull(store.find(HASH));
        assertEquals(0, store.all().size());
    }

    @Test
    void saysWhichPodsHaveChanged() {
        store.put(new Pod("calm", "shop", "api-0", Map.of(), Pod.Info.UNKNOWN));
        long seen = store.generation();
        assertNull(store.changedSince(-1));
        assertEquals(Set.of(), store.changedSince(seen));

        store.put(STATIC);
        store.put(new Pod("calm", "shop", "api-0", Map.of(), Pod.Info.UNKNOWN));
        assertEquals(Set.of(HASH), store.changedSince(seen));

        store.remove(STATIC);
        seen = store.generation();
        advanceTime(PodStore.GRACE);
        assertEquals(Set.of(HASH), store.changedSince(seen));

        for (int i = 0; i < 300; i++) {
            store.put(new Pod("uid-" + i, "ci", "run-" + i, Map.of(), Pod.Info.UNKNOWN));
        }
        assertNull(store.changedSince(seen), "too many to remember");
    }

    @Test
    void aFloodOfDeletedPodsLeavesOtherNamespacesAlone() {
        store.remove(new Pod("db", "bank", "db", Map.of(), Pod.Info.UNKNOWN));
        for (int i = 0; i < 2_000; i++) {
            store.remove(new Pod("uid-" + i, "ci", "run-" + i, Map.of(), Pod.Info.UNKNOWN));
        }

        assertNotNull(store.find("db"));
        assertTrue(store.all().size() <= PodStore.MAX_ENDED);
        assertEquals(2_001, store.all().size() + store.dropped());
    }

    @Test
    void prefersARecreatedMirror() {
        store.put(STATIC);
        store.remove(STATIC);
        Pod recreated = mirror("m4", "etcd-n", true, 12);
        store.put(recreated);
        assertEquals(recreated, store.find(HASH));
    }

    @Test
    void forgetsADeletedPodDespiteAFalseMirror() {
        store.put(new Pod(HASH, "shop", "api-0", Map.of(), Pod.Info.UNKNOWN));
        store.put(FALSE_MIRROR);
        assertEquals("api-0", name());
        store.replaceAll(List.of(FALSE_MIRROR));
        assertEquals("api-0", name());
        advanceTime(PodStore.GRACE);
        assertEquals("false-mirror", name(), "no other pod claims the uid");
        assertEquals(1, store.all().size());
    }

    @Test
    void movesAPodWithAChangedUid() {
        store.put(FALSE_MIRROR);
        Pod changed = new Pod("other", "shop", "false-mirror", Map.of(), FALSE_MIRROR.info());
        store.put(changed);
        assertNull(store.find(HASH));
        assertEquals(changed, Objects.requireNonNull(store.find("other")));
        assertEquals(1, store.all().size());
    }
}
