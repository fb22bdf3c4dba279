package io.kubepods.oom.names;

import io.kubepods.model.kubelet.Pod;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The pods that have cgroups, and the deleted ones that had a kill. */
public final class TrackedPods {
    private final PodsWithSaved source;
    private final Map<String, TrackedPod> byUid = new HashMap<>();

    /** The values of {@link #byUid}, as a list that a tick can walk without allocating an iterator. */
    private final List<TrackedPod> all = new ArrayList<>();

    public TrackedPods(PodsWithSaved source) {
        this.source = source;
    }

    /** Returns the pod with this uid, a new one if there is none. */
    public TrackedPod findOrAdd(String uid) {
        TrackedPod pod = byUid.get(uid);
        if (pod == null) {
            pod = new TrackedPod(uid, source);
            byUid.put(uid, pod);
            all.add(pod);
        }
        return pod;
    }

    public boolean hasCgroup(String uid) {
        TrackedPod pod = byUid.get(uid);
        return pod != null && !pod.isDeleted();
    }

    /** Looks up the name and the spec of this pod, if it is tracked. */
    public void updateName(String uid) {
        TrackedPod pod = byUid.get(uid);
        if (pod != null) {
            pod.updateName();
        }
    }

    /** Looks up the names and the specs of all pods that have no cgroup. */
    public void updateNamesOfDeleted() {
        for (TrackedPod pod : all) {
            if (pod.isDeleted()) {
                pod.updateName();
            }
        }
    }

    /**
     * Lets all lookups find the restored pods that were deleted while the agent was down. Call once, after the first
     * tick has found all existing cgroups.
     */
    public void keepDeletedFindable() {
        for (TrackedPod pod : all) {
            Pod saved = pod.lastKnown();
            if (pod.isDeleted() && saved != null) {
                source.addDeleted(saved);
            }
        }
        updateNamesOfDeleted();
    }

    /** Forgets the pods that have expired. Returns true if one of them had a kill. */
    public boolean forgetExpired(long now) {
        boolean hadKills = false;
        for (int i = all.size() - 1; i >= 0; i--) {
            TrackedPod pod = all.get(i);
            if (pod.hasExpired(now)) {
                all.remove(i);
                byUid.remove(pod.uid);
                source.forgetDeleted(pod.uid);
                hadKills |= pod.hadKills();
            }
        }
        return hadKills;
    }

    public List<TrackedPod.Saved> save() {
        return all.stream().map(TrackedPod::save).toList();
    }

    public void restore(List<TrackedPod.Saved> saved, long now) {
        saved.forEach(pod -> findOrAdd(pod.uid()).restore(pod, now));
    }
}
