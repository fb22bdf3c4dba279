package io.kubepods.oom.state;

import io.kubepods.model.Gap;
import io.kubepods.oom.counters.Account;
import io.kubepods.oom.log.LogClock;
import io.kubepods.oom.log.OomLogReader;
import io.kubepods.oom.names.TrackedPod;
import io.kubepods.oom.series.ScrapedOoms;
import io.kubepods.oom.series.SliceKills;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The saved state with which a restarted agent continues to count: how much of each cgroup's memory.events is recorded,
 * and all series.
 *
 * @param bootId from {@code /proc/sys/kernel/random/boot_id}. It is "" in the result of {@link #afterReboot}
 * @param logPosition the last processed record of the kernel log
 * @param accounts the counters of all slices, and of the pods and containers that have any events
 * @param slices the series of kubepods_slice_oom_kills_total, by path
 * @param clock null if it is unknown
 * @param partlyRead the cgroup ids of pods with containers that the agent left out, and that have no {@link Account}
 * @param gaps the pods whose incidents were dropped
 * @param quiet the pods and containers whose counters are all zero
 * @param lackingContainers the cgroup ids of pods in which a container has no cgroup, and may start without a new save
 * @param scraped the series of kubepods_ooms_total
 * @param scrapedKills the series of kubepods_container_oom_kills_total
 */
public record OomState(
        String bootId,
        long logPosition,
        List<Account> accounts,
        List<TrackedPod.Saved> pods,
        Map<String, SliceKills.Saved> slices,
        LogClock.@Nullable Saved clock,
        List<Long> partlyRead,
        List<Gap> gaps,
        List<QuietAccount> quiet,
        List<Long> lackingContainers,
        ScrapedOoms.Saved scraped,
        ScrapedOoms.Saved scrapedKills) {

    public OomState {
        accounts = List.copyOf(accounts);
        pods = List.copyOf(pods);
        slices = Map.copyOf(slices);
        if (pods.stream().map(TrackedPod.Saved::uid).distinct().count() < pods.size()) {
            throw new IllegalArgumentException("duplicate pod uid");
        }
    }

    /**
     * Returns the state as if it was saved at the boot. The pods and the containers' series stay. All cgroups and the
     * whole kernel log are new.
     */
    public OomState afterReboot() {
        return new OomState(
                /* bootId= */ "",
                OomLogReader.FROM_THE_BEGINNING,
                /* accounts= */ List.of(),
                pods,
                /* slices= */ Map.of(),
                LogClock.Saved.AT_BOOT,
                /* partlyRead= */ List.of(),
                gaps,
                /* quiet= */ List.of(),
                /* lackingContainers= */ List.of(),
                scraped,
                scrapedKills);
    }

    /** True for the result of {@link #afterReboot}. */
    public boolean hasRebooted() {
        return bootId.isEmpty();
    }
}
