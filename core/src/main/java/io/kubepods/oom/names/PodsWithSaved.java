package io.kubepods.oom.names;

import io.kubepods.model.kubelet.NodeStatus;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The API's pods, and those that were deleted while the agent was down. The deleted ones come from the state file, and only {@link #find}
 * returns them.
 */
public final class PodsWithSaved implements PodSource {
    private final PodSource api;
    private final Map<String, Pod> deleted = new HashMap<>();

    public PodsWithSaved(PodSource api) {
        this.api = api;
    }

    void addDeleted(Pod saved) {
        deleted.put(saved.uid(), saved);
    }

    void forgetDeleted(String uid) {
        deleted.remove(uid);
    }

    @Override
    public @Nullable Pod find(String uid) {
        Pod known = api.find(uid);
        return known != null ? known : deleted.get(uid);
    }

    @Override
    public long generation() {
        return api.generation();
    }

    @Override
    public @Nullable Set<String> changedSince(long generation) {
        return api.changedSince(generation);
    }

    @Override
    public Collection<Pod> all() {
        return api.all();
    }

    @Override
    public boolean hasOtherNodes() {
        return api.hasOtherNodes();
    }

    @Override
    public @Nullable Pod earlier(Pod pod) {
        return api.earlier(pod);
    }

    @Override
    public String problem() {
        return api.problem();
    }

    @Override
    public boolean isOutdated() {
        return api.isOutdated();
    }

    @Override
    public NodeStatus node() {
        return api.node();
    }
}
