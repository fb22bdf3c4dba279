package io.kubepods.oom.counters;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.procfs.InitProcess;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.PodState;
import io.kubepods.oom.names.KillOwner;
import io.kubepods.oom.names.TrackedPod;
import io.kubepods.oom.names.TrackedPods;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The counters of all slices, pods and containers. Those of a removed cgroup stay until its last kills are recorded. */
public final class TrackedCgroups {
    /** The id for a cgroup that was removed before the agent read it. The ids of real cgroups are lower. */
    private static final long NEVER_READ_ID = Long.MAX_VALUE;

    private final TrackedPods pods;
    private final IdentityHashMap<Cgroup, CgroupOomCounters> existing = new IdentityHashMap<>();
    private final List<CgroupOomCounters> all = new ArrayList<>();
    private long completedTicks;

    public TrackedCgroups(TrackedPods pods) {
        this.pods = pods;
    }

    /** Returns the counters of all tracked cgroups, parents first. */
    public List<CgroupOomCounters> all() {
        return all;
    }

    public long completedTicks() {
        return completedTicks;
    }

    /** Starts to track an existing cgroup. {@code container} is null for a pod or a slice. */
    public CgroupOomCounters add(Cgroup cgroup, @Nullable ContainerState container, Origin origin) {
        CgroupOomCounters counters = track(cgroup, existing.get(cgroup.parent()), container, origin);
        existing.put(cgroup, counters);
        return counters;
    }

    /** Starts to track an existing cgroup whose counters the previous agent has saved. */
    public void addSaved(Cgroup cgroup, @Nullable ContainerState container, Account saved) {
        saved.restore(add(cgroup, container, Origin.EVALUATED));
    }

    /**
     * Returns the origin of a cgroup that is found after the first tick. It is new, unless its whole pod is found late.
     * The agent stops reading an empty pod, and the slice counts that pod's kills until the agent reads it again.
     */
    public Origin originWhileRunning(Cgroup cgroup) {
        CgroupOomCounters parent = existing.get(cgroup.parent());
        boolean isFoundLate = cgroup.role() == CgroupName.Role.POD
                ? !cgroup.isSeenFromBirth()
                : parent != null && parent.origin() == Origin.PREDATES_AGENT;
        return isFoundLate ? Origin.PREDATES_AGENT : Origin.NEW;
    }

    /**
     * Adds the saved cgroups that were removed while the agent was down, so that they can get their last kills. Call
     * after all existing cgroups were added.
     */
    public void addRemovedDuringDowntime(List<Account> accounts) {
        Map<Long, CgroupOomCounters> parentsById = new HashMap<>();
        all.stream().filter(CgroupOomCounters::isParent).forEach(each -> parentsById.put(each.cgroup.id(), each));
        for (Account account : accounts) {
            CgroupOomCounters slice = parentsById.get(account.parent());
            if (slice != null && account.containerId().isEmpty()) {
                parentsById.put(account.id(), addRemovedPodOrSlice(slice, account));
            }
        }
        for (Account account : accounts) {
            CgroupOomCounters pod = parentsById.get(account.parent());
            if (pod != null && !account.containerId().isEmpty()) {
                account.restore(addRemoved(pod, account.containerId(), account.id()));
            }
        }
    }

    /** Returns the parent for the account's children: the added pod, or the slice above a removed QoS slice. */
    private CgroupOomCounters addRemovedPodOrSlice(CgroupOomCounters sliceAbove, Account account) {
        if (account.podUid().isEmpty()) {
            account.leaveEventsTo(sliceAbove);
            return sliceAbove;
        }
        CgroupOomCounters pod = addRemoved(sliceAbove, "pod" + account.podUid(), account.id());
        account.restore(pod);
        return pod;
    }

    /**
     * Adds a removed cgroup that no agent has read. The current tick still records its kills.
     *
     * @param name a container's id, or "pod" and a uid; "" if it is not known
     */
    public CgroupOomCounters addNeverRead(CgroupOomCounters parent, String name) {
        CgroupOomCounters counters = addRemoved(parent, name, NEVER_READ_ID);
        if (counters.pod != null && counters.isParent()) {
            counters.pod.updateName();
        }
        return counters;
    }

    private CgroupOomCounters addRemoved(CgroupOomCounters parent, String name, long id) {
        CgroupOomCounters counters = track(parent.cgroup.child(name, id), parent, /* container= */ null, Origin.NEW);
        counters.markRemoved();
        return counters;
    }

    private CgroupOomCounters track(
            Cgroup cgroup, @Nullable CgroupOomCounters parent, @Nullable ContainerState container, Origin origin) {
        String podUid = cgroup.name().podUid();
        TrackedPod podOfParent = parent == null ? null : parent.pod; // for a container whose name is not known
        TrackedPod pod = podUid == null ? podOfParent : pods.findOrAdd(podUid);
        if (pod != null) {
            pod.cgroupAdded();
        }
        KillOwner owner =
                new KillOwner(pod, Objects.requireNonNullElse(cgroup.name().containerId(), ""), container);
        CgroupOomCounters counters = new CgroupOomCounters(cgroup, parent, owner, origin);
        all.add(counters);
        return counters;
    }

    public void markRemoved(Cgroup cgroup) {
        CgroupOomCounters counters = existing.remove(cgroup);
        if (counters != null) {
            counters.markRemoved();
        }
    }

    /** Counts the tick, and forgets the removed cgroups whose kills are all recorded. Returns true if one of them had a kill. */
    public boolean endTick(long now) {
        completedTicks++;
        boolean hadKills = false;
        for (int i = all.size() - 1; i >= 0; i--) { // children first
            CgroupOomCounters counters = all.get(i);
            if (counters.isFinished()) {
                all.remove(i);
                counters.forget();
                hadKills |= counters.kills.current() > 0;
                if (counters.pod != null) {
                    counters.pod.cgroupForgotten(now);
                }
            }
        }
        return hadKills;
    }

    /** Looks up the names of the changed pods and their containers, and of all that are removed. */
    public void updateNames(List<PodState> changed) {
        for (PodState pod : changed) {
            pods.updateName(pod.uid());
            for (ContainerState container : pod.containers()) {
                CgroupOomCounters counters = existing.get(container.cgroup());
                if (counters != null) {
                    counters.lookUpName();
                }
            }
        }
        pods.updateNamesOfDeleted();
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).isRemoved()) {
                all.get(i).lookUpName();
            }
        }
    }

    /** Returns the container whose first process has, or had, this pid; null if there is none. */
    public @Nullable ContainerState containerOf(int pid) {
        for (CgroupOomCounters counters : all) {
            ContainerState container = counters.owner.container();
            InitProcess init = container == null ? null : container.init();
            if (init != null && init.pid() == pid) {
                return container;
            }
        }
        return null;
    }
}
