package io.kubepods.oom.state;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.oom.counters.Account;
import io.kubepods.oom.counters.Origin;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cgroups of a saved state that the first tick has not found yet. That tick takes the account of each cgroup that
 * it finds. The accounts that are left belong to cgroups that were removed while the agent was down.
 */
public final class SavedCgroups {
    private final Map<Identity, Account> accounts = new LinkedHashMap<>();

    /** The ids of pods whose containers were not all saved. */
    private final List<Long> partlyRead;

    private final boolean hasRebooted;

    /** Identifies a cgroup. The id is unique on cgroup2; other file systems, as in tests, reuse inodes. */
    private record Identity(long id, String podUid, String containerId) {}

    public SavedCgroups(OomState state) {
        Stream.concat(state.accounts().stream(), state.quiet().stream().map(QuietAccount::toAccount))
                .forEach(each -> accounts.put(new Identity(each.id(), each.podUid(), each.containerId()), each));
        partlyRead = state.partlyRead();
        hasRebooted = state.hasRebooted();
    }

    /** Removes and returns the account of this cgroup; null if the state has none. */
    public @Nullable Account take(Cgroup cgroup) {
        String podUid = Objects.requireNonNullElse(cgroup.name().podUid(), "");
        String containerId = Objects.requireNonNullElse(cgroup.name().containerId(), "");
        return accounts.remove(new Identity(cgroup.id(), podUid, containerId));
    }

    /** Returns the origin of a cgroup without an account. In a pod that was only partly saved, it may be older than the save. */
    public Origin originOf(Cgroup cgroup) {
        Cgroup parent = cgroup.parent();
        return parent == null || partlyRead.contains(parent.id()) ? Origin.NEW : Origin.NEW_SINCE_SAVE;
    }

    /** True if an account of this pod was not taken yet. */
    public boolean hasPod(String uid) {
        return accounts.keySet().stream().anyMatch(cgroup -> cgroup.podUid().equals(uid));
    }

    /** Returns the accounts that were not taken. */
    public List<Account> left() {
        return List.copyOf(accounts.values());
    }

    /** True if the state is from an earlier boot, and so has no cgroups. */
    public boolean hasRebooted() {
        return hasRebooted;
    }
}
