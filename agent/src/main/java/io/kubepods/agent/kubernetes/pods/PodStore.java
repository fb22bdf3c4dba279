package io.kubepods.agent.kubernetes.pods;

import io.kubepods.model.FairShare;
import io.kubepods.model.kubelet.NodeStatus;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last known pods of this node. A pod is added and removed by its API uid, but found by the uid in the name
 * of its cgroup. Several pods may claim one cgroup's uid, because an annotation is enough to make a pod the mirror of
 * another. For example, a renamed copy of a mirror pod claims the uid until the kubelet deletes the copy.
 *
 * <p>Deleted pods are kept for {@link #GRACE}: their cgroups, and counters derived from them, exist a little longer.
 *
 * <p>Written by the watcher's thread, read by any.
 */
class PodStore implements PodSource {
    static final Duration GRACE = Duration.ofMinutes(5);

    /**
     * The most pods kept that have ended or are deleted. The API keeps the pods of finished Jobs until they are
     * deleted, by default up to 12,500 (--terminated-pod-gc-threshold).
     */
    static final int MAX_ENDED = 500;

    /** How far below {@link #MAX_ENDED} pods are dropped. Choosing many takes no longer than choosing one. */
    private static final int DROPPED_AT_ONCE = 50;

    private static final FairShare<Claim> FAIR =
            FairShare.byNamespace(claim -> claim.pod().namespace());

    private static final int REMEMBERED_CHANGES = 256;

    /** First the pod whose own uid it is, then a mirror pod owned by a node, then any other. */
    static final Comparator<Pod> BY_OWNER = Comparator.comparingInt(pod -> {
        if (pod.uid().equals(pod.apiUid())) {
            return 0;
        }
        Pod.Mirror mirror = pod.info().mirror();
        return mirror != null && mirror.ofNode() ? 1 : 2;
    });

    /** The oldest pod first, because a copy has the same owner as the original. The uid makes the order unambiguous. */
    static final Comparator<Pod> BY_AGE =
            Comparator.comparing(PodStore::createdAt).thenComparing(Pod::apiUid);

    /** The best claim first. Existing pods precede deleted ones, because a mirror is recreated with the same hash. */
    private static final Comparator<Claim> PRECEDENCE = Comparator.comparing(Claim::pod, BY_OWNER)
            .thenComparing(Claim::isDeleted)
            .thenComparing(Claim::pod, BY_AGE);

    final LongSupplier nanos;
    private final Map<String, Claim> byApiUid = new HashMap<>();

    /** All claims by the uid of the cgroup. */
    private final Map<String, List<Claim>> claimsByUid = new HashMap<>();

    /** The claims of deleted pods, the oldest first. */
    private final List<Claim> deletedClaims = new ArrayList<>();

    /** The pod to use for each cgroup's uid. */
    final Map<String, Pod> byUid = new ConcurrentHashMap<>();

    /** The uids of the last changes, each at the index of its generation. Null stands for the node. */
    private final @Nullable String[] changedUids = new String[REMEMBERED_CHANGES];

    private int endedOrDeletedCount;
    private long droppedCount;

    private volatile NodeStatus node = NodeStatus.UNKNOWN;
    private final AtomicLong generation = new AtomicLong();

    /**
     * A pod that claims a cgroup's uid.
     *
     * @param deletedAt null if the API server still has the pod
     * @param earlier an earlier version of the pod with terminations that later versions hide; null if there is none
     */
    private record Claim(
            Pod pod, @Nullable Long deletedAt, @Nullable Pod earlier) {
        boolean isDeleted() {
            return deletedAt != null;
        }

        boolean isOver() {
            return isDeleted() || pod.info().hasEnded();
        }

        /** Returns the time of the last exit. A pod deleted while it ran counts as new: its cgroup may exist. */
        Instant endedAt() {
            return pod.lastExit().orElse(pod.info().hasEnded() ? Instant.MIN : Instant.MAX);
        }

        boolean isExpired(long now) {
            return deletedAt != null && now - deletedAt >= GRACE.toNanos();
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
    public synchronized @Nullable Set<String> changedSince(long seenGeneration) {
        long latest = generation.get();
        if (seenGeneration < 0 || latest - seenGeneration > REMEMBERED_CHANGES) {
            return null;
        }
        Set<String> uids = new HashSet<>();
        for (long each = seenGeneration; each < latest; each++) {
            String uid = changedUids[(int) (each % REMEMBERED_CHANGES)];
            if (uid != null) {
                uids.add(uid);
            }
        }
        return uids;
    }

    private void recordChange(@Nullable String uid) {
        changedUids[(int) (generation.getAndIncrement() % REMEMBERED_CHANGES)] = uid;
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

    synchronized void setNode(NodeStatus status) {
        if (!status.equals(node)) {
            node = status;
            recordChange(/* uid= */ null);
        }
    }

    synchronized void put(Pod pod) {
        add(newClaim(pod, /* deletedAt= */ null));
        limitEnded();
    }

    /** Marks a pod as deleted. The argument is its last state. */
    synchronized void remove(Pod pod) {
        add(deletedClaim(pod));
        limitEnded();
    }

    private Claim deletedClaim(Pod pod) {
        return newClaim(pod.ending(), nanos.getAsLong());
    }

    private Claim newClaim(Pod pod, @Nullable Long deletedAt) {
        Claim last = byApiUid.get(pod.apiUid());
        if (last == null) {
            return new Claim(pod, deletedAt, null);
        }
        boolean startsDeletion =
                pod.lifecycle().isDeleted() && !last.pod.lifecycle().isDeleted();
        boolean hidesTerminations =
                last.pod.restartsAll() || (startsDeletion && last.pod.lastExit().isPresent());
        return new Claim(pod, deletedAt, hidesTerminations ? last.pod : last.earlier);
    }

    @Override
    public synchronized @Nullable Pod earlier(Pod pod) {
        Claim claim = byApiUid.get(pod.apiUid());
        return claim == null ? null : claim.earlier;
    }

    /** If too many pods have ended, the namespace with the most loses those that ended first. */
    private void limitEnded() {
        if (endedOrDeletedCount <= MAX_ENDED) {
            return;
        }
        List<Claim> newestFirst = byApiUid.values().stream()
                .filter(Claim::isOver)
                .map(claim -> Map.entry(claim, claim.endedAt()))
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(ArrayList::new));
        for (Claim claim : FAIR.trim(newestFirst, MAX_ENDED - DROPPED_AT_ONCE)) {
            drop(claim);
            droppedCount++;
        }
    }

    /** The number of ended or deleted pods that were forgotten early. */
    public synchronized long dropped() {
        return droppedCount;
    }

    /** Replaces all pods. Known pods that are not in the list are marked as deleted. */
    synchronized void replaceAll(Collection<Pod> pods) {
        Set<String> listed = new HashSet<>();
        for (Pod pod : pods) {
            add(newClaim(pod, /* deletedAt= */ null));
            listed.add(pod.apiUid());
        }
        for (Claim claim : List.copyOf(byApiUid.values())) {
            if (!claim.isDeleted() && !listed.contains(claim.pod().apiUid())) {
                add(deletedClaim(claim.pod()));
            }
        }
        limitEnded();
    }

    /** Removes pods that were deleted long enough ago. */
    synchronized void expire() {
        long now = nanos.getAsLong();
        while (!deletedClaims.isEmpty() && deletedClaims.getFirst().isExpired(now)) {
            drop(deletedClaims.getFirst());
        }
    }

    private void add(Claim claim) {
        Claim last = byApiUid.put(claim.pod().apiUid(), claim);
        claimsByUid.computeIfAbsent(claim.pod().uid(), _ -> new ArrayList<>(1)).add(claim);
        endedOrDeletedCount += claim.isOver() ? 1 : 0;
        if (claim.isDeleted()) {
            deletedClaims.add(claim);
        }
        if (last != null) {
            removeFromIndexes(last);
        }
        choosePodFor(claim.pod().uid());
    }

    private void drop(Claim claim) {
        byApiUid.remove(claim.pod().apiUid());
        removeFromIndexes(claim);
    }

    @SuppressWarnings("ReferenceEquality") // the new claim of the same pod may be equal
    private void removeFromIndexes(Claim claim) {
        String uid = claim.pod().uid();
        List<Claim> ofUid = Objects.requireNonNull(claimsByUid.get(uid));
        ofUid.removeIf(each -> each == claim);
        if (ofUid.isEmpty()) {
            claimsByUid.remove(uid);
        }
        if (claim.isDeleted()) {
            deletedClaims.removeIf(each -> each == claim);
        }
        endedOrDeletedCount -= claim.isOver() ? 1 : 0;
        choosePodFor(uid);
    }

    private void choosePodFor(String uid) {
        List<Claim> ofUid = claimsByUid.get(uid);
        setChosenPod(
                uid, ofUid == null ? null : Collections.min(ofUid, PRECEDENCE).pod());
    }

    private void setChosenPod(String uid, @Nullable Pod pod) {
        Pod before = pod == null ? byUid.remove(uid) : byUid.put(uid, pod);
        if (!Objects.equals(before, pod)) {
            recordChange(uid);
        }
    }

    /** Replaces the pods that {@link #find} returns, without claims. The keys are the uids of their cgroups. */
    synchronized void setPods(Map<String, Pod> chosen) {
        for (String uid : byUid.keySet()) {
            if (!chosen.containsKey(uid)) {
                setChosenPod(uid, null);
            }
        }
        chosen.forEach(this::setChosenPod);
    }
}
