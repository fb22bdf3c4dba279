package io.kubepods.agent.pods;

import io.kubepods.kubelet.NodeStatus;
import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.PodSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BinaryOperator;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The last known pods of this node. The API server identifies a pod by its own uid, which is used to add and remove it. A
 * search uses the uid in the name of the pod's cgroup. Several pods may claim that uid, because an annotation is enough to
 * make a pod the mirror of another. For example, a copy of a mirror pod under another name claims it until the kubelet deletes
 * the copy.
 *
 * <p>Deleted pods are kept for {@link #GRACE}: their cgroups, and counters derived from them, exist a little longer.
 *
 * <p>Written by the watcher's thread, read by any.
 */
class PodStore implements PodSource {
    static final Duration GRACE = Duration.ofMinutes(5);

    /** The API keeps the pods of finished Jobs until they are deleted, by default up to 12,500 (--terminated-pod-gc-threshold). */
    static final int MAX_ENDED = 500;

    /** First the pod whose own uid it is, then a mirror pod owned by a node, then any other. */
    static final Comparator<Pod> BY_OWNER = Comparator.comparingInt(pod -> {
        Pod.Mirror mirror = pod.info().mirror();
        return pod.uid().equals(pod.apiUid()) ? 0 : mirror != null && mirror.ofNode() ? 1 : 2;
    });

    /** The oldest pod first, because a copy has the same owner as the original. The uid makes the order unambiguous. */
    static final Comparator<Pod> BY_AGE =
            Comparator.comparing(PodStore::createdAt).thenComparing(Pod::apiUid);

    /** Existing pods come before deleted ones, because a deleted mirror pod is created again with the same hash. */
    private static final Comparator<Claim> PRECEDENCE = Comparator.comparing(Claim::pod, BY_OWNER)
            .thenComparing(Claim::isDeleted)
            .thenComparing(Claim::pod, BY_AGE);

    final LongSupplier nanos;
    private final Map<String, Claim> byApiUid = new HashMap<>();

    /** The pod to use for each cgroup's uid. */
    volatile Map<String, Pod> byUid = Map.of();

    private volatile NodeStatus node = NodeStatus.UNKNOWN;
    private final AtomicLong generation = new AtomicLong();

    /** @param deletedAt null if the API server still has the pod */
    private record Claim(
            Pod pod, @Nullable Long deletedAt, @Nullable Pod beforeDeletion) {
        boolean isDeleted() {
            return deletedAt != null;
        }
    }

    PodStore(LongSupplier nanos) {
        this.nanos = nanos;
    }

    private static Instant createdAt(Pod pod) {
        Pod.Mirror mirror = pod.info().mirror();
        Instant createdAt = mirror == null ? null : mirror.createdAt();
        return createdAt == null ? Instant.MAX : createdAt;
    }

    @Override
    public @Nullable Pod find(String uid) {
        return byUid.get(uid);
    }

    @Override
    public long generation() {
        return generation.get();
    }

    @Override
    public Collection<Pod> all() {
        synchronized (this) {
            return byApiUid.values().stream().map(Claim::pod).toList();
        }
    }

    @Override
    public NodeStatus node() {
        return node;
    }

    void setNode(NodeStatus status) {
        if (!status.equals(node)) {
            node = status;
            generation.incrementAndGet();
        }
    }

    synchronized void put(Pod pod) {
        byApiUid.put(pod.apiUid(), claim(pod, null));
        update();
    }

    /** Marks a pod as deleted. The argument is its last state. */
    synchronized void remove(Pod pod) {
        byApiUid.put(pod.apiUid(), deleted(pod));
        update();
    }

    private Claim deleted(Pod pod) {
        return claim(pod.ending(), nanos.getAsLong());
    }

    private Claim claim(Pod pod, @Nullable Long deletedAt) {
        Claim last = byApiUid.get(pod.apiUid());
        if (last == null || !pod.lifecycle().isDeleted()) {
            return new Claim(pod, deletedAt, null);
        }
        boolean keepsLast =
                !last.pod.lifecycle().isDeleted() && last.pod.lastExit().isPresent();
        return new Claim(pod, deletedAt, keepsLast ? last.pod : last.beforeDeletion);
    }

    @Override
    public synchronized @Nullable Pod beforeDeletion(Pod pod) {
        Claim claim = byApiUid.get(pod.apiUid());
        return claim == null ? null : claim.beforeDeletion;
    }

    /** Removes the pods that ended first, if there are too many. */
    private void limitEnded() {
        byApiUid.values().stream()
                .map(Claim::pod)
                .filter(pod -> pod.info().hasEnded())
                .map(pod -> Map.entry(pod.apiUid(), pod.lastExit().orElse(Instant.MIN)))
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .skip(MAX_ENDED)
                .toList()
                .forEach(old -> byApiUid.remove(old.getKey()));
    }
    /** Replaces all pods. Known pods that are not in the list are marked as deleted. */
    synchronized void replaceAll(Collection<Pod> pods) {
        Set<String> listed = new HashSet<>();
        for (Pod pod : pods) {
            byApiUid.put(pod.apiUid(), claim(pod, null));
            listed.add(pod.apiUid());
        }
        byApiUid.replaceAll(
                (apiUid, claim) -> listed.contains(apiUid) || claim.isDeleted() ? claim : deleted(claim.pod()));
        update();
    }

    /** Removes pods that were deleted long enough ago. */
    synchronized void expire() {
        long now = nanos.getAsLong();
        if (byApiUid.values().removeIf(claim -> {
            Long deletedAt = claim.deletedAt();
            return deletedAt != null && now - deletedAt >= GRACE.toNanos();
        })) {
            update();
        }
    }

    /** Chooses the pods again. A node has too few to be worth a search for what changed. */
    private void update() {
        if (byApiUid.size() > MAX_ENDED) {
            limitEnded();
        }
        Map<String, Claim> first = new HashMap<>();
        byApiUid.values().forEach(claim -> first.merge(claim.pod().uid(), claim, BinaryOperator.minBy(PRECEDENCE)));
        Map<String, Pod> chosen = new HashMap<>();
        first.forEach((uid, claim) -> chosen.put(uid, claim.pod()));
        setPods(chosen);
    }

    /** @param chosen by the uid in the name of their cgroup */
    void setPods(Map<String, Pod> chosen) {
        if (!chosen.equals(byUid)) {
            byUid = chosen;
            generation.incrementAndGet();
        }
    }
}
