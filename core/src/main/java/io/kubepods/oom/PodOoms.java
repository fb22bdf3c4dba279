package io.kubepods.oom;

import io.kubepods.oom.OomTotals.Counts;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.SavedPod;
import io.kubepods.model.kubelet.Workload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * OOM counts of one pod by container name. A pod continues the counts of an earlier one with the same name.
 */
final class PodOoms {
    /** The API may name a removed container for 60 s. Then its counts go to the pod. */
    static final long NAMEABLE_NANOS = 60_000_000_000L;

    final String uid;
    /** By the container's name. */
    private Map<String, Counts> byName = new LinkedHashMap<>();

    /** Kills and OOM events that cannot be assigned to a container. */
    private Counts unattributed = new Counts();

    /** Containers, running or removed, that the API has not named yet, by id. */
    private final Map<String, Nameless> nameless = new LinkedHashMap<>();

    /** "" until the API has named the pod. */
    private String namespace = "";

    /** The uid until the API has named the pod. */
    private String name;

    /** Null until the API has shown it to this agent or to an earlier one. */
    private @Nullable Pod fromApi;

    /** The number of tracked cgroups of the pod and its containers. A pod without cgroups is deleted. */
    private int cgroups;
    /** When the last of them was forgotten, in nanoseconds. */
    private long deletedAt;

    /** Kills in these counts that the counters of a returned cgroup have too. */
    private long killsBeforeReturn;

    /** @param until when the counts go to the pod if there is still no name, in nanoseconds */
    private record Nameless(Counts counts, long until) {}

    PodOoms(String uid) {
        this.uid = uid;
        name = uid;
    }

    String namespace() {
        return namespace;
    }

    String name() {
        return name;
    }

    boolean isNamed() {
        return !namespace.isEmpty();
    }

    PodSpec spec() {
        return fromApi == null ? PodSpec.NONE : fromApi.info().spec();
    }

    void cgroupAdded() {
        cgroups++;
    }

    void cgroupForgotten(long now) {
        cgroups--;
        deletedAt = now;
    }

    boolean isDeleted() {
        return cgroups == 0;
    }

    long nanosSinceDeletion(long now) {
        return now - deletedAt;
    }

    Workload workload() {
        return fromApi == null ? Workload.NONE : fromApi.workload();
    }

    /** Adds the pod's own series, and one for each container name. They replace those of an earlier pod of this name, which has the same counts. */
    void addSeriesTo(Map<Counts, OomSeries> series) {
        series.put(unattributed, new OomSeries(namespace, name, workload(), "", unattributed));
        byName.forEach((container, counts) ->
                series.put(counts, new OomSeries(namespace, name, workload(), container, counts)));
    }

    Counts unattributed() {
        return unattributed;
    }

    Counts container(String containerName) {
        return byName.computeIfAbsent(containerName, _ -> new Counts());
    }

    /** Looks up the pod's name and spec. Keeps the last ones if the API no longer knows the pod. */
    void updateName(PodSource source, List<PodOoms> all) {
        Pod found = source.find(uid);
        if (found != null) {
            fromApi = found;
            setName(found.namespace(), found.name(), all);
        }
    }

    /** Shares the counts with a pod of the same name, so that their series does not fall when the earlier pod is forgotten. */
    private void setName(String newNamespace, String newName, List<PodOoms> all) {
        if (newNamespace.equals(namespace) && newName.equals(name)) {
            return;
        }
        for (PodOoms other : all) {
            if (other.namespace.equals(newNamespace) && other.name.equals(newName)) {
                byName.forEach((container, counts) -> other.container(container).add(counts));
                other.unattributed.add(unattributed);
                byName = other.byName;
                unattributed = other.unattributed;
                break;
            }
        }
        namespace = newNamespace;
        name = newName;
    }

    /** Returns the container's name, or null if the API does not know the container. */
    @Nullable
    String nameOf(String containerId, PodSource source) {
        Pod found = source.find(uid);
        return found == null ? null : found.nameOf(containerId);
    }

    /** Returns the counts of a container without a name. */
    Counts nameless(String id, long now) {
        return nameless.computeIfAbsent(id, _ -> new Nameless(new Counts(), now + NAMEABLE_NANOS)).counts;
    }

    /** Assigns counts to containers that have a name now, and to the pod if the time for a name is over. Returns true if there were any. */
    boolean assignNameless(PodSource source, long now) {
        return !nameless.isEmpty()
                && nameless.entrySet().removeIf(each -> {
                    String found = nameOf(each.getKey(), source);
                    boolean isAssigned = found != null || now - each.getValue().until >= 0;
                    if (isAssigned) {
                        (found == null ? unattributed : container(found)).add(each.getValue().counts);
                    }
                    return isAssigned;
                });
    }

    /** Call when the pod's cgroup is read again after it was taken for abandoned. */
    void cgroupReturned() {
        killsBeforeReturn = Stream.of(
                        Stream.of(unattributed),
                        byName.values().stream(),
                        nameless.values().stream().map(Nameless::counts))
                .flatMapToLong(counts -> counts.mapToLong(each -> Math.max(0, each.kills())))
                .sum();
    }

    /** Returns the part of the kills in a cgroup's first read that is not counted yet. */
    long deductCounted(long kills) {
        long counted = Math.min(kills, killsBeforeReturn);
        killsBeforeReturn -= counted;
        return kills - counted;
    }

    boolean isZero() {
        return unattributed.isZero()
                && nameless.isEmpty()
                && byName.values().stream().allMatch(Counts::isZero);
    }

    /** @param isFirst false if another pod with the same counts is saved already */
    OomState.Pod save(boolean isFirst) {
        Map<String, OomState.Counts> containers = new LinkedHashMap<>();
        if (isFirst) {
            byName.forEach((container, counts) -> containers.put(container, counts.save()));
            containers.values().removeIf(OomState.Counts.NONE::equals);
        }
        Map<String, OomState.Counts> left = new LinkedHashMap<>();
        nameless.forEach((id, one) -> left.put(id, one.counts.save()));
        return new OomState.Pod(
                uid,
                namespace,
                name,
                isFirst ? unattributed.save() : OomState.Counts.NONE,
                containers,
                left,
                fromApi == null ? null : SavedPod.of(fromApi));
    }

    void restore(OomState.Pod saved, long now, List<PodOoms> all) {
        deletedAt = now; // unless the first tick finds its cgroups
        setName(saved.namespace(), saved.name(), all);
        if (saved.description() != null) {
            fromApi = saved.description().toPod(uid, namespace, name);
        }
        unattributed.restore(saved.unattributed());
        saved.containers().forEach((container, counts) -> container(container).restore(counts));
        saved.nameless().forEach((id, counts) -> nameless(id, now).restore(counts));
    }
}
