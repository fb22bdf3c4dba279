package io.kubepods.oom.names;

import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.SavedPod;
import io.kubepods.model.kubelet.Workload;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A pod's name and spec, which its kills still need after the API has forgotten the pod. The pod counts as deleted
 * while none of its cgroups is tracked.
 */
public final class TrackedPod {
    /** How long a deleted pod stays if it had a kill. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(5);

    public final String uid;
    private final PodSource source;

    /** "" until the API has named the pod. */
    private String namespace = "";

    /** The uid until the API has named the pod. */
    private String name;

    /** The pod in the API; null until the API has shown it to this agent or to an earlier one. */
    private @Nullable Pod fromApi;

    /** The number of tracked cgroups of the pod and its containers. */
    private int cgroupCount;

    /** When the tracking of a cgroup last stopped. For a deleted pod, that is the time of its deletion. */
    private long deletedAtNanos;

    private boolean hadKills;

    /** The pod in the state file. Its description is null if the API had not named it. */
    public record Saved(
            String uid,
            String namespace,
            String name,
            boolean hadKills,
            @Nullable SavedPod description) {}

    TrackedPod(String uid, PodSource source) {
        this.uid = uid;
        this.source = source;
        name = uid;
    }

    public String namespace() {
        return namespace;
    }

    public String name() {
        return name;
    }

    public boolean isNamed() {
        return !namespace.isEmpty();
    }

    public PodSpec spec() {
        return fromApi == null ? PodSpec.NONE : fromApi.info().spec();
    }

    public Workload workload() {
        return fromApi == null ? Workload.NONE : fromApi.workload();
    }

    /** Returns the last state of the pod that an agent has seen; null if the API has never shown the pod. */
    @Nullable
    Pod lastKnown() {
        return fromApi;
    }

    /** Looks up the pod's name and spec. Keeps the last ones if the API has forgotten the pod. */
    public void updateName() {
        Pod found = source.find(uid);
        if (found != null) {
            fromApi = found;
            namespace = found.namespace();
            name = found.name();
        }
    }

    /** Looks up the name of the container with this id; null if the API does not know the container. */
    @Nullable
    String lookUpContainer(String containerId) {
        Pod found = source.find(uid);
        return found == null ? null : found.nameOf(containerId);
    }

    /** Looks up the name of the pod's only container; "" if it has several, or if the API does not know the pod. */
    public String lookUpOnlyContainer() {
        Pod found = source.find(uid);
        return found == null ? "" : found.info().onlyContainer();
    }

    public void cgroupAdded() {
        cgroupCount++;
    }

    public void cgroupForgotten(long now) {
        cgroupCount--;
        deletedAtNanos = now;
    }

    boolean isDeleted() {
        return cgroupCount == 0;
    }

    public void markKilled() {
        hadKills = true;
    }

    boolean hadKills() {
        return hadKills;
    }

    /** Returns true for a deleted pod: at once if it had no kill, and otherwise after five minutes. */
    boolean hasExpired(long now) {
        return isDeleted() && (!hadKills || now - deletedAtNanos >= KEPT_NANOS);
    }

    Saved save() {
        return new Saved(uid, namespace, name, hadKills, fromApi == null ? null : SavedPod.of(fromApi));
    }

    void restore(Saved saved, long now) {
        deletedAtNanos = now; // unless the first tick finds its cgroups
        namespace = saved.namespace;
        name = saved.name;
        hadKills = saved.hadKills;
        if (saved.description != null) {
            fromApi = saved.description.toPod(uid, namespace, name);
        }
    }
}
