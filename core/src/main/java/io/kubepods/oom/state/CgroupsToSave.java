package io.kubepods.oom.state;

import io.kubepods.oom.attribution.Downtime;
import io.kubepods.oom.counters.Account;
import io.kubepods.oom.counters.CgroupOomCounters;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The parts of {@link OomState} that describe the cgroups. The next agent compares them with what it finds.
 *
 * @param accounts the cgroups with events, and all slices
 * @param quiet the cgroups whose counters are all zero, which take less space
 * @param partlyRead the ids of pods with containers that the agent left out
 * @param lackingContainers the ids of pods in which a container has no cgroup yet
 */
public record CgroupsToSave(
        List<Account> accounts, List<QuietAccount> quiet, List<Long> partlyRead, List<Long> lackingContainers) {
    /** Returns the parts for these cgroups. Leaves out each sandbox that has no events. */
    public static CgroupsToSave of(List<CgroupOomCounters> cgroups) {
        List<Account> accounts = new ArrayList<>();
        List<QuietAccount> quiet = new ArrayList<>();
        for (CgroupOomCounters counters : cgroups) {
            Account account = Account.of(counters);
            QuietAccount withoutCounters = QuietAccount.of(account);
            boolean hasEvents = !account.equals(withoutCounters.toAccount());
            if (counters.pod == null || hasEvents) {
                accounts.add(account);
            } else if (!counters.owner.isSandbox()) {
                quiet.add(withoutCounters);
            }
        }
        return new CgroupsToSave(
                accounts,
                quiet,
                idsOf(cgroups, each -> each.cgroup.hasLeftOutChildren()),
                idsOf(cgroups, Downtime::lacksContainers));
    }

    private static List<Long> idsOf(List<CgroupOomCounters> cgroups, Predicate<CgroupOomCounters> which) {
        return cgroups.stream().filter(which).map(each -> each.cgroup.id()).toList();
    }
}
