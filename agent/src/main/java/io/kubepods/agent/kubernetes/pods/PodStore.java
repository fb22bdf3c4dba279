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

    /** Choosing takes as long for one as for many. */
    private static final int DROPPED_AT_ONCE = 50;

    private static final FairShare<Claim> FAIR =
            FairShare.byNamespace(claim -> claim.pod().namespace());

    private static final int REMEMBERED_CHANGES = 256;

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

    /** The same claims by the uid of the cgroup. */
    private final Map<String, List<Claim>> claims = new HashMap<>();

    /** Those of pods that were deleted, the oldest first. */
    private final List<Claim> deleted = new ArrayList<>();

    /** The pod to use for each cgroup's uid. */
    final Map<String, Pod> byUid = new ConcurrentHashMap<>();

    /** The uids of the last changes, each at the index of its generation. Null stands for the node. */
    private final @Nullable String[] changes = new String[REMEMBERED_CHANGES];

    private int ended;
    private long dropped;

    private volatile NodeStatus node = NodeStatus.UNKNOWN;
    private final AtomicLong generation = new AtomicLong();

    /** @param deletedAt null if the API server still has the pod */
    private record Claim(
            Pod pod, @Nullable Long deletedAt, @Nullable Pod earlier) {
        boolean isDeleted() {
            return deletedAt != null;
        }

        boolean isOver() {
            return isDeleted() || pod.info().hasEnded();
        }

        /** A pod that was deleted while it ran may still have its cgroup, so it counts as new. */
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
    public synchronized @Nullable Set<String> changedSince(long seen) {
        long latest = generation.get();
        if (seen < 0 || latest - seen > REMEMBERED_CHANGES) {
            return null;
        }
        Set<String> uids = new HashSet<>();
        for (long each = seen; each < latest; each++) {
            String uid = changes[(int) (each % REMEMBERED_CHANGES)];
            if (uid != null) {
                uids.add(uid);
            }
        }
        return uids;
    }

    private void changed(@Nullable String uid) {
        changes[(int) (generation.getAndIncrement() % REMEMBERED_CHANGES)] = uid;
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
            changed(null);
        }
    }

    synchronized void put(Pod pod) {
        add(claim(pod, null));
        limitEnded();
    }

    /** Marks a pod as deleted. The argument is its last state. */
    synchronized void remove(Pod pod) {
        add(deleted(pod));
        limitEnded();
    }

    private Claim deleted(Pod pod) {
        return claim(pod.ending(), nanos.getAsLong());
    }

    private Claim claim(Pod pod, @Nullable Long deletedAt) {
        Claim last = byApiUid.get(pod.apiUid());
        if (last == null) {
            return new Claim(pod, deletedAt, null);
        }
        boolean startsDeletion =
                pod.lifecycle().isDeleted() && !last.pod.lifecycle().isDeleted();
        boolean keepsLast =
                last.pod.restartsAll() || (startsDeletion && last.pod.lastExit().isPresent());
        return new Claim(pod, deletedAt, keepsLast ? last.pod : last.earlier);
    }

    @Override
    public synchronized @Nullable Pod earlier(Pod pod) {
        Claim claim = byApiUid.get(pod.apiUid());
        return claim == null ? null : claim.earlier;
    }

    /** If too many pods have ended, the namespace with the most loses those that ended first. */
    private void limitEnded() {
        if (ended <= MAX_ENDED) {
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
            dropped++;
        }
    }

    /** The number of ended or deleted pods that were forgotten early. */
    public synchronized long dropped() {
        return dropped;
    }

    /** Replaces all pods. Known pods that are not in the list are marked as deleted. */
    synchronized void replaceAll(Collection<Pod> pods) {
        Set<String> listed = new HashSet<>();
        for (Pod pod : pods) {
            add(claim(pod, null));
            listed.add(pod.apiUid());
        }
        for (Claim claim : List.copyOf(byApiUid.values())) {
            if (!claim.isDeleted() && !listed.contains(claim.pod().apiUid())) {
                add(deleted(claim.pod()));
            }
        }
        limitEnded();
    }

    /** Removes pods that were deleted long enough ago. */
    synchronized void expire() {
        long now = nanos.getAsLong();
        while (!deleted.isEmpty() && deleted.getFirst().isExpired(now)) {
            drop(deleted.getFirst());
        }
    }

    private void add(Claim claim) {
        Claim last = byApiUid.put(claim.pod().apiUid(), claim);
        claims.computeIfAbsent(claim.pod().uid(), _ -> new ArrayList<>(1)).add(claim);
        ended += claim.isOver() ? 1 : 0;
        if (claim.isDeleted()) {
            deleted.add(claim);
        }
        if (last != null) {
            release(last);
        }
        choose(claim.pod().uid());
    }

    private void drop(Claim claim) {
        byApiUid.remove(claim.pod().apiUid());
        release(claim);
    }

    @SuppressWarnings("ReferenceEquality") // the claim that replaces it may be equal
    private void release(Claim claim) {
        String uid = claim.pod().uid();
        List<Claim> ofUid = Objects.requireNonNull(claims.get(uid));
        ofUid.removeIf(each -> each == claim);
        if (ofUid.isEmpty()) {
            claims.remove(uid);
        }
        if (claim.isDeleted()) {
            deleted.removeIf(each -> each == claim);
        }
        ended -= claim.isOver() ? 1 : 0;
        choose(uid);
    }

    private void choose(String uid) {
        List<Claim> ofUid = claims.get(uid);
        set(uid, ofUid == null ? null : Collections.min(ofUid, PRECEDENCE).pod());
    }

    private void set(String uid, @Nullable Pod pod) {
        Pod before = pod == null ? byUid.remove(uid) : byUid.put(uid, pod);
        if (!Objects.equals(before, pod)) {
            changed(uid);
        }
    }

    /** @param chosen by the uid in the name of their cgroup */
    synchronized void setPods(Map<String, Pod> chosen) {
        for (String uid : byUid.keySet()) {
            if (!chosen.containsKey(uid)) {
                set(uid, null);
            }
        }
        chosen.forEach(this::set);
    }
}
