package io.kubepods.ends.oom;

import io.kubepods.ends.oom.OomHistory.Report;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.procfs.InitProcess;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.node.SliceState;
import io.kubepods.model.kubelet.PodSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records the OOM kills in this node's pods: how many, in which container, and which limit caused them.
 *
 * <p>All counts come from memory.events. The kernel also counts a kill in each parent cgroup. So a pod's file still has the kills of a removed
 * container, and a slice's file those of a removed pod. The kernel log only adds the container, the cause and the killed process.
 *
 * <p>One OOM raises several counters, and they do not rise at the same moment. So a rise is recorded one tick later, if the counters have not
 * risen again. By then the agent has also read the kernel log, and has noticed removed cgroups.
 */
public final class OomLedger {
    /** The id for a cgroup that was removed before the agent read it. The ids of real cgroups are lower. */
    private static final long NEVER_READ = Long.MAX_VALUE;

    /** A pod stays awake for this many ticks after a counter rises, or after one of its cgroups is created or removed. By then all its kills are recorded. */
    private static final int TICKS_TO_REST = 9;

    /** A new container may be mistaken for a sandbox for this many ticks. */
    private static final int TICKS_TO_START = 3;

    /** If the agent was down for longer, a kill that is missing from the kernel log gets no time. That kill may be too old for an alert. */
    private static final long LONG_DOWNTIME_NANOS = 3_600_000_000_000L;

    /** If the agent was down for at most this long, it is unlikely to have missed a whole pod. This is also the longest interval between ticks. */
    private static final long SHORT_DOWNTIME_NANOS = 10_000_000_000L;

    private final IdentityHashMap<Cgroup, CgroupOomCounters> countersOf = new IdentityHashMap<>();
    /** The counters of all slices, pods and containers, parents first. */
    private final List<CgroupOomCounters> all = new ArrayList<>();

    /** The counters that this tick updates, parents first. A slice is awake if any pod is, and a pod for {@link #TICKS_TO_REST} ticks after a change. */
    private final List<CgroupOomCounters> awake = new ArrayList<>();

    private final OomTotals totals = new OomTotals();
    private final OomChanges changes = new OomChanges();
    private final ScrapedOoms scraped;
    private final OomNames names;
    private final OomHistory history;
    private final OomAttribution attribution;
    private final PodSource source;

    /** The cgroups in the state file; null if no state was restored. */
    private @Nullable SavedCgroups saved;

    /** The number of completed ticks. */
    private long ticks;

    /** The last tick in which any cgroup is awake. */
    private long awakeUntil = TICKS_TO_REST;

    private long now;

    public OomLedger(OomHistory history, PodSource source) {
        this.history = history;
        this.source = source;
        scraped = new ScrapedOoms(source, totals::hasCgroup);
        names = new OomNames(source, changes);
        attribution = new OomAttribution(history, this::addNeverRead);
    }

    /** Returns the counts to export. */
    public OomTotals totals(List<SliceState> shownSlices) {
        if (changes.seriesChanged) {
            changes.seriesChanged = false;
            totals.updateSeries(shownSlices, all);
        }
        return totals;
    }

    public ScrapedOoms scraped() {
        return scraped;
    }

    /** Call if memory.events of a cgroup has risen, or could not be read. */
    void eventsChanged(Cgroup cgroup) {
        CgroupOomCounters counters = countersOf.get(cgroup.role() == CgroupName.Role.INNER ? cgroup.parent() : cgroup);
        if (counters != null) {
            wake(counters);
        }
    }

    private void wake(CgroupOomCounters counters) {
        awakeUntil = ticks + TICKS_TO_REST;
        if (counters.pod != null) {
            counters.pod.awakeUntil = awakeUntil;
        }
    }

    /** @param container null for a pod or a slice */
    public void added(Cgroup cgroup, @Nullable ContainerState container) {
        Cgroup parent = cgroup.parent();
        CgroupOomCounters above = parent == null ? null : countersOf.get(parent);
        CgroupOomCounters counters = add(cgroup, above);
        countersOf.put(cgroup, counters);
        counters.container = container;
        // The agent may have stopped reading an empty pod, and now reads it again. Its slice has already counted its
        // kills.
        boolean hasReturned = hasStarted()
                && (cgroup.role() == CgroupName.Role.POD
                        ? !cgroup.isSeenFromBirth()
                        : above != null && above.predatesAgent);
        counters.predatesAgent = hasReturned || (!hasStarted() && saved == null);
        if (hasReturned && counters.isParent() && counters.pod != null) {
            counters.pod.cgroupReturned();
        }
        if (saved != null) {
            saved.restore(counters, hasStarted());
        }
    }

    /** True if the saved state has this pod, and the first tick has not found it yet. Its cgroups must be read even if they are empty. */
    public boolean awaits(String podUid) {
        return saved != null && saved.hasPod(podUid);
    }

    private CgroupOomCounters add(Cgroup cgroup, @Nullable CgroupOomCounters above) {
        CgroupOomCounters counters = new CgroupOomCounters(cgroup, above);
        String uid = cgroup.name().podUid();
        if (uid != null) {
            counters.pod = totals.cgroupAdded(uid);
        } else if (counters.isParent()) {
            counters.counts = totals.sliceAdded(cgroup.path());
        }
        all.add(counters);
        changes.isUnsaved |= counters.pod == null && counters.isParent();
        changes.seriesChanged = true;
        wake(counters);
        return counters;
    }

    private CgroupOomCounters addNeverRead(CgroupOomCounters parent, String name) {
        CgroupOomCounters counters = addRemoved(parent, name, NEVER_READ);
        PodOoms pod = counters.pod;
        if (counters.isParent() && pod != null) {
            totals.updateName(pod.uid, source);
        }
        awake.add(counters);
        return counters;
    }

    /** Adds a cgroup that was removed before this agent could read it. */
    private CgroupOomCounters addRemoved(CgroupOomCounters parent, String name, long id) {
        CgroupOomCounters counters = add(parent.cgroup.child(name, id), parent);
        if (counters.pod == null && parent.pod != null) { // an unknown container
            counters.pod = totals.cgroupAdded(parent.pod.uid);
            wake(counters);
        }
        counters.removed();
        return counters;
    }

    public void removed(Cgroup cgroup) {
        CgroupOomCounters counters = countersOf.remove(cgroup);
        if (counters != null) {
            counters.removed();
            changes.seriesChanged = true;
            wake(counters);
        }
    }

    /** Continues the counts of a saved state. Call before the first tick. */
    public void restore(OomState state, long nanos) {
        saved = state.knowsCgroups() ? new SavedCgroups(state) : null;
        totals.restore(state, nanos);
        history.restore(state, nanos);
        if (state.scraped() != null) {
            scraped.restore(state.scraped(), nanos);
        }
    }

    /** Returns the state to save, or null if it has not changed since the last call. */
    @Nullable
    public OomState save(String bootId) {
        if (!changes.isUnsaved || !hasStarted()) {
            return null;
        }
        changes.isUnsaved = false;
        List<OomState.Account> accounts = new ArrayList<>();
        List<OomState.Quiet> quiet = new ArrayList<>();
        for (CgroupOomCounters counters : all) {
            OomState.Account account = OomState.Account.of(counters);
            if (counters.pod == null || !account.isZero()) {
                accounts.add(account);
            } else if (!counters.isSandbox()) {
                quiet.add(OomState.Quiet.of(account));
            }
        }

        return new OomState(
                bootId,
                history.logPosition(),
                accounts,
                totals.savePods(),
                totals.saveSlices(),
                history.incidents(),
                history.saveClock(),
                idsOf(each -> each.cgroup.hasLeftOutChildren()),
                history.gaps().all(),
                quiet,
                idsOf(CgroupOomCounters::lacksContainers),
                scraped.save());
    }

    private List<Long> idsOf(Predicate<CgroupOomCounters> which) {
        return all.stream().filter(which).map(each -> each.cgroup.id()).toList();
    }

    public boolean isUnsaved() {
        return changes.isUnsaved;
    }

    /** Makes the next {@link #save} return the state. Call it after a failed write, and after {@link OomTotals.Counts#setFirst}. */
    public void markUnsaved() {
        changes.isUnsaved = true;
    }

    /** Returns true after the first tick. That tick must find all cgroups. A cgroup that it misses would count as removed, and later as new. */
    public boolean hasStarted() {
        return ticks > 0;
    }

    /** Returns the counters that this tick must update, parents first. */
    List<CgroupOomCounters> beginTick(long nanos) {
        now = nanos;
        if (!hasStarted()) {
            changes.isUnsaved = true;
            if (saved != null) {
                saved.addRemoved(all, this::addRemoved);
            }
        }
        awake.clear();
        for (int i = 0; ticks <= awakeUntil && i < all.size(); i++) {
            CgroupOomCounters counters = all.get(i);
            if (counters.pod == null || ticks <= counters.pod.awakeUntil || counters.isRemoved) {
                awake.add(counters);
            }
        }
        return awake;
    }

    /** Records the kills. Call after the counters were updated. */
    void endTick() {
        startNewCounters();
        recordKills();
        forgetRemoved();
        history.endTick();
        int pods = totals.podCount();
        boolean changed = totals.endTick(source, now);
        changes.seriesChanged |= changed || totals.podCount() != pods;
        changes.isUnsaved |= changed;
        changes.isUnsaved |= scraped.tick(now);
        ticks++;
    }

    private void startNewCounters() {
        for (int i = awake.size() - 1; i >= 0; i--) {
            CgroupOomCounters counters = awake.get(i);
            boolean hadStarted = counters.hasStarted;
            boolean predatesAgent = counters.predatesAgent && ticks <= TICKS_TO_REST;
            counters.start();
            if (predatesAgent && counters.hasStarted) {
                history.earlierKills().add(counters);
            }
            changes.isUnsaved |= counters.hasStarted != hadStarted && counters.kills.now > 0;
        }
    }

    private void recordKills() {
        for (int i = 0; i < awake.size(); i++) { // the list can grow, if a kill belongs to a removed container
            CgroupOomCounters counters = awake.get(i);
            counters.updateComplete();
            if (!counters.isParent()) {
                if (counters.isComplete || counters.isEachKillAnOom()) {
                    recordKills(counters);
                }
                if (counters.age > TICKS_TO_START) {
                    names.moveSandboxCountsToPod(counters);
                }
                continue;
            }
            if (counters.pod == null) {
                counters.counts.addKills(counters.kills.now - counters.kills.recorded);
                counters.kills.recorded = counters.kills.now;
            }
            if (counters.isComplete) {
                attribution.assignToRemoved(counters, source, mayHaveUnseenChildren(counters));
            }
        }
    }

    /** True in the first two ticks after a restart, which record the kills from while the agent was down. */
    private boolean isAfterRestart() {
        return saved != null && ticks <= 1;
    }

    /** True if a child cgroup may have been created and removed while the agent was down. */
    private boolean mayHaveUnseenChildren(CgroupOomCounters parent) {
        if (!isAfterRestart()) {
            return false;
        }
        boolean isLong = history.downtimeNanos() > SHORT_DOWNTIME_NANOS;
        return parent.pod == null
                ? isLong || parent.cgroup.hasAbandonedChildren()
                : isLong && Objects.requireNonNull(saved).lackedContainers(parent);
    }

    private void recordKills(CgroupOomCounters container) {
        long kills = container.kills.before - container.kills.recorded;
        long groupKills = container.groupKills.before - container.groupKills.recorded;
        if (kills <= 0 && groupKills <= 0) {
            return;
        }
        container.kills.recorded += kills;
        container.groupKills.recorded += groupKills;
        changes.isUnsaved = true;
        changes.seriesChanged = true; // there may be a new container name
        PodOoms pod = container.pod;
        OomTotals.Counts counts = new OomTotals.Counts();
        if (pod != null) {
            names.update(container);
            pod.unattributed.setKnown(); // dashboards find a pod by this series, even if its cgroup was never read
            counts = pod.countsFor(container, now);
        }
        counts.addKills(kills);
        long incidents = container.incidents(kills, groupKills);
        for (long i = 0; i < incidents; i++) {
            Report report = pod == null ? null : history.takeReport(pod.uid, container.containerId());
            boolean afterRestart = isAfterRestart();
            OomLimit limit = OomLimit.of(container, report, afterRestart);
            long ofReport = report == null ? Value.ABSENT : report.kills().size();
            OomIncident incident =
                    history.add(container, limit, incidents == 1 && kills > 0 ? kills : ofReport, report);
            Instant time = report == null && afterRestart && history.downtimeNanos() > LONG_DOWNTIME_NANOS
                    ? null
                    : incident.time();
            scraped.add(incident, now);
            counts.addIncident(limit, time);
            for (CgroupOomCounters at = container.parent; at != null; at = at.parent) {
                if (at.pod == null) {
                    at.counts.addIncident(limit, time);
                }
            }
        }
    }

    /** Returns the container whose first process has, or had, this pid; null if there is none. */
    @Nullable
    public ContainerState containerOf(int pid) {
        for (CgroupOomCounters counters : all) {
            InitProcess init = counters.container == null ? null : counters.container.init();
            if (init != null && init.pid() == pid) {
                return counters.container;
            }
        }
        return null;
    }

    /** Looks up the names of the changed pods. Counts that were kept under a container's id move to its name. */
    public void updateNames(List<PodState> changed) {
        changes.seriesChanged = true;
        for (PodState pod : changed) {
            totals.updateName(pod.uid(), source);
            for (ContainerState container : pod.containers()) {
                CgroupOomCounters counters = countersOf.get(container.cgroup());
                if (counters != null) {
                    names.update(counters);
                }
            }
        }
        totals.updateNamesOfDeleted(source);
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).isRemoved) {
                names.update(all.get(i));
            }
        }
    }

    /** Forgets each removed cgroup once all its kills are recorded. */
    private void forgetRemoved() {
        for (int i = awake.size() - 1; i >= 0; i--) {
            CgroupOomCounters counters = awake.get(i);
            if (counters.isRemoved && counters.isComplete) {
                all.remove(counters);
                counters.close();
                changes.isUnsaved |= counters.kills.now > 0;
                PodOoms pod = counters.pod;
                if (pod == null) {
                    if (counters.isParent()) {
                        totals.sliceRemoved(counters.cgroup.path(), now);
                    }
                    continue;
                }
                if (!counters.containerId().isEmpty() && !counters.counts.isZero()) {
                    pod.nameless(counters.containerId(), now).add(counters.counts);
                }
                pod.cgroups--;
                pod.deletedAt = now;
            }
        }
    }
}
