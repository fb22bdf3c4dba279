package io.kubepods.oom;

import io.kubepods.linux.cgroup.Cgroup;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The cgroups of a saved state that the ledger has not found again yet. */
final class SavedCgroups {
    private final Map<OomState.Identity, OomState.Account> accounts = new LinkedHashMap<>();

    /** The ids of pods whose containers were not all saved. An unknown container of such a pod may be older than the save. */
    private final List<Long> partlyRead;

    private List<OomState.Pod> pods;

    SavedCgroups(OomState state) {
        for (OomState.Account account : state.allAccounts()) {
            accounts.put(new OomState.Identity(account.id(), account.podUid(), account.containerId()), account);
        }
        partlyRead = state.partlyRead();
        pods = state.pods();
    }

    /** Continues the counters of a cgroup that the first tick has found. */
    void restore(CgroupOomCounters counters) {
        Cgroup cgroup = counters.cgroup;
        Cgroup parent = cgroup.parent();
        String uid = Objects.requireNonNullElse(cgroup.name().podUid(), "");
        OomState.Account account =
                accounts.remove(new OomState.Identity(cgroup.id(), uid, counters.owner.containerId()));
        if (account != null) {
            account.restore(counters);
        } else if (parent != null && !partlyRead.contains(parent.id())) {
            counters.firstRead.createdDuringDowntime();
        }
    }

    List<OomState.Pod> pods() {
        return pods;
    }

    boolean hasPod(String uid) {
        return accounts.keySet().stream().anyMatch(cgroup -> cgroup.podUid().equals(uid));
    }

    /** Adds cgroups that were removed while the agent was down, for their last kills. Call when all existing cgroups are known. */
    void addRemoved(TrackedCgroups cgroups) {
        Map<Long, CgroupOomCounters> parentsById = new HashMap<>();
        cgroups.all().stream()
                .filter(CgroupOomCounters::isParent)
                .forEach(parent -> parentsById.put(parent.cgroup.id(), parent));
        addRemovedPodsAndSlices(cgroups, parentsById);
        addRemovedContainers(cgroups, parentsById);
        accounts.clear();
        pods = List.of();
    }

    /** Adds the removed pods, and moves a removed slice's counts to its parent. Enters both in {@code parentsById}. */
    private void addRemovedPodsAndSlices(TrackedCgroups cgroups, Map<Long, CgroupOomCounters> parentsById) {
        for (OomState.Account account : accounts.values()) {
            CgroupOomCounters parent = parentsById.get(account.parent());
            if (parent == null || isContainer(account)) {
                continue;
            }
            if (!account.podUid().isEmpty()) {
                CgroupOomCounters pod = cgroups.addRemoved(parent, "pod" + account.podUid(), account.id());
                account.restore(pod);
                parentsById.put(account.id(), pod);
            } else { // a QoS slice, whose pods the slice above takes over
                parent.kills.addForgotten(account.goneKills());
                parent.groupKills.addForgotten(account.goneGroupKills());
                parent.ooms.addForgotten(account.goneOoms() + account.localOoms());
                parentsById.put(account.id(), parent);
            }
        }
    }

    private void addRemovedContainers(TrackedCgroups cgroups, Map<Long, CgroupOomCounters> parentsById) {
        for (OomState.Account account : accounts.values()) {
            CgroupOomCounters pod = parentsById.get(account.parent());
            if (pod != null && isContainer(account)) {
                account.restore(cgroups.addRemoved(pod, account.containerId(), account.id()));
            }
        }
    }

    private static boolean isContainer(OomState.Account account) {
        return !account.containerId().isEmpty();
    }
}
