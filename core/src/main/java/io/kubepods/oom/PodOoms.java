package io.kubepods.oom;

import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.SavedPod;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.oom.OomTotals.Counts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The OOM counts of one pod, by container name. A pod continues the counts of an earlier pod of its name. */
final class PodOoms {
    /** How long the counts of a container wait for the API to name it. Then they go to the pod. */
    static final long NAMEABLE_NANOS = 60_000_000_000L;

    final String uid;
    private Map<String, Counts> byContainer = new LinkedHashMap<>();

    /** Kills and OOM events that cannot be assigned to a container. */
    private Counts unattributed = new Counts();

    /** Containers, running or removed, that the API has not named yet, by id. */
    private final Map<String, Nameless> nameless = new LinkedHashMap<>();

    /** "" until the API has named the pod. */
    private String namespace = "";

    /** The uid until the API has named the pod. */
    private String name;

    /** The pod in the API; null until the API has shown it to this agent or to an earlier one. */
    private @Nullable Pod fromApi;

    /** The number of tracked cgroups of the pod and its containers. A pod without cgroups is deleted. */
    private int cgroupCount;
    /** When the tracking of a cgroup last stopped. For a deleted pod, that is the time of its deletion. */
    private long deletedAtNanos;

    /** The kills that were already counted when the pod's cgroup returned. Its first read shows them again. */
    private long killsBeforeReturn;

    /** The counts of a container without a name. They go to the pod at {@code until}, in nanoseconds. */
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
        cgroupCount++;
    }

    void cgroupForgotten(long now) {
        cgroupCount--;
        deletedAtNanos = now;
    }

    boolean isDeleted() {
        return cgroupCount == 0;
    }

    long nanosSinceDeletion(long now) {
        return now - deletedAtNanos;
    }

    Workload workload() {
        return fromApi == null ? Workload.NONE : fromApi.workload();
    }

    /** Adds the pod's own series, and one for each container name. They replace those of an earlier pod of this name, which has the same counts. */
    void addSeriesTo(Map<Counts, OomSeries> series) {
        series.put(unattributed, new OomSeries(namespace, name, workload(), "", unattributed));
        byContainer.forEach((container, counts) ->
                series.put(counts, new OomSeries(namespace, name, workload(), container, counts)));
    }

    Counts unattributed() {
        return unattributed;
    }

    Counts container(String containerName) {
        return byContainer.computeIfAbsent(containerName, _ -> new Counts());
    }

    /** Looks up the pod's name and spec. Keeps the last ones if the API no longer knows the pod. */
    void updateName(PodSource source, List<PodOoms> allPods) {
        Pod found = source.find(uid);
        if (found != null) {
            fromApi = found;
            setName(found.namespace(), found.name(), allPods);
        }
    }

    /** Sets the name, and shares the counts with a pod of that name. Their series then outlives the earlier pod. */
    private void setName(String newNamespace, String newName, List<PodOoms> allPods) {
        if (newNamespace.equals(namespace) && newName.equals(name)) {
            return;
        }
        for (PodOoms other : allPods) {
            if (other.namespace.equals(newNamespace) && other.name.equals(newName)) {
                byContainer.forEach(
                        (container, counts) -> other.container(container).add(counts));
                other.unattributed.add(unattributed);
                byContainer = other.byContainer;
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

    /** Remembers the kills so far. Call when the agent reads the pod's cgroup again, after skipping it as abandoned. */
    void cgroupReturned() {
        killsBeforeReturn = Stream.of(
                        Stream.of(unattributed),
                        byContainer.values().stream(),
                        nameless.values().stream().map(Nameless::counts))
                .flatMapToLong(counts -> counts.mapToLong(each -> Math.max(0, each.kills())))
                .sum();
    }

    /** Returns the kills of a first read without those counted before {@link #cgroupReturned}. Deducts each once. */
    long deductCounted(long kills) {
        long counted = Math.min(kills, killsBeforeReturn);
        killsBeforeReturn -= counted;
        return kills - counted;
    }

    boolean isZero() {
        return unattributed.isZero()
                && nameless.isEmpty()
                && byContainer.values().stream().allMatch(Counts::isZero);
    }

    /** Returns the state to save. {@code isFirst} is false if a pod with the same counts is saved already. */
    OomState.Pod save(boolean isFirst) {
        Map<String, OomState.Counts> containers = new LinkedHashMap<>();
        if (isFirst) {
            byContainer.forEach((container, counts) -> containers.put(container, counts.save()));
            containers.values().removeIf(OomState.Counts.NONE::equals);
        }
        Map<String, OomState.Counts> namelessCounts = new LinkedHashMap<>();
        nameless.forEach((id, one) -> namelessCounts.put(id, one.counts.save()));
        return new OomState.Pod(
                uid,
                namespace,
                name,
                isFirst ? unattributed.save() : OomState.Counts.NONE,
                containers,
                namelessCounts,
                fromApi == null ? null : SavedPod.of(fromApi));
    }

    void restore(OomState.Pod saved, long now, List<PodOoms> allPods) {
        deletedAtNanos = now; // unless the first tick finds its cgroups
        setName(saved.namespace(), saved.name(), allPods);
        if (saved.description() != null) {
            fromApi = saved.description().toPod(uid, namespace, name);
        }
        unattributed.restore(saved.unattributed());
        saved.containers().forEach((container, counts) -> container(container).restore(counts));
        saved.nameless().forEach((id, counts) -> nameless(id, now).restore(counts));
    }
}
