package io.kubepods.oom.counters;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.MemoryEvents;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.oom.names.KillOwner;
import io.kubepods.oom.names.TrackedPod;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The OOM counters (memory.events) of one slice, pod or container, and whether all kills of an OOM have arrived in them.
 *
 * <p>The kernel counts each event in all cgroups above too, and keeps it there if the child is removed. So if a pod has 5 kills and its
 * containers have 3, then 2 are {@link #unexplained}. They happened in a container that was removed before the agent could read them.
 *
 * <p>Each tick has two passes. {@link #update} takes the new values, children first. Then {@link #updateState} decides, parents first, whether
 * they can be recorded.
 *
 * <p>A kill is <i>recorded</i> once the {@code OomLedger} has added it to the exported counts. A removed cgroup is <i>forgotten</i> after its last kill is
 * recorded. A counter is <i>stale</i> if its last read has failed.
 */
public final class CgroupOomCounters {
    /** The longest wait for more kills. After it, kills are recorded even if each tick brings new ones. */
    private static final int MAX_TICKS_TO_WAIT = 10;

    /**
     * Says whether all kills have arrived in the counters.
     *
     * <pre>
     * WAITING ◀──▶ COMPLETE
     *    └─────┬──────┘
     *          ▼
     *       REMOVED ──▶ FINISHED
     * </pre>
     */
    private enum State {
        /** Kills may still be arriving. The next state is COMPLETE, after a tick without new kills. */
        WAITING,
        /** All kills have arrived, and can be recorded. A new kill leads back to WAITING. */
        COMPLETE,
        /** The cgroup is removed, but its parent may still get kills for it. It is FINISHED when the parent is complete. */
        REMOVED,
        /** The cgroup is removed, and can get no more kills after this tick. The ledger records its kills, and forgets it. */
        FINISHED
    }

    public final Cgroup cgroup;

    /** The path of a slice; "" for other cgroups. It is kept, because a steady tick must not allocate it. */
    public final String slicePath;

    public final @Nullable CgroupOomCounters parent;

    /** The pod of this pod's or container's cgroup; null for a slice. */
    public final @Nullable TrackedPod pod;

    public final OomCounter kills = new OomCounter();
    public final OomCounter groupKills = new OomCounter();
    public final OomCounter ooms = new OomCounter();

    /** The part of {@link #ooms} at the cgroup's own limit (memory.events.local). It is only read when {@link #ooms} rises. */
    public final OomCounter localOoms = new OomCounter();

    /** The name under which the kills are counted. */
    public final KillOwner owner;

    /** The memory settings, which show the limit that has caused a kill. */
    public final CgroupLimits limits;

    private final List<CgroupOomCounters> children = new ArrayList<>();
    private State state = State.WAITING;
    private Origin origin;

    private int ageTicks; // since the cgroup was found

    /** The number of the current tick, which is the same in all cgroups. */
    private long tick;

    /** The last tick in which memory.events had a value. */
    private long lastReadTick = Long.MIN_VALUE;

    private int ticksSinceRemoval;
    private int ticksWaiting;
    private boolean hasWaitedTooLong;
    private boolean hasRecordedBefore;

    /** The last value of {@code max} in memory.events. It only serves to notice a reset. */
    private long limitHits;

    CgroupOomCounters(Cgroup cgroup, @Nullable CgroupOomCounters parent, KillOwner owner, Origin origin) {
        this.cgroup = cgroup;
        this.parent = parent;
        this.owner = owner;
        this.origin = origin;
        pod = owner.pod();
        slicePath = isSlice() ? cgroup.path() : "";
        limits = new CgroupLimits(cgroup, owner.container());
        if (parent != null) {
            parent.children.add(this);
        }
    }

    /** Starts a tick, and takes the values that the tick has read from memory.events. Update the children first. */
    void update(long tickNumber) {
        tick = tickNumber;
        ageTicks++;
        hasRecordedBefore |= canRecord();
        boolean wasRead = !isRemoved() && OomEvent.KILL.valueIn(cgroup) != Value.ABSENT;
        if (wasRead) {
            lastReadTick = tick;
            followReset();
        }
        updateKills(wasRead);
        updateCauseCounters(wasRead);
        if (isRemoved()) {
            ticksSinceRemoval++;
            catchUpWithChildren();
        }
    }

    private void updateKills(boolean wasRead) {
        kills.startTick();
        kills.ageLastRise();
        kills.update(wasRead ? OomEvent.KILL.valueIn(cgroup) : Value.ABSENT);
    }

    private void updateCauseCounters(boolean wasRead) {
        startCauseTick(groupKills);
        startCauseTick(ooms);
        startCauseTick(localOoms);
        if (wasRead) {
            groupKills.update(OomEvent.GROUP_KILL.valueIn(cgroup));
            ooms.update(OomEvent.OOM.valueIn(cgroup));
        }
    }

    /** Starts a tick of a counter that shows the cause of kills. Its last rise does not age while kills are to come. */
    private void startCauseTick(OomCounter events) {
        // A group kill can take many ticks, because the kernel writes a line about each process to a console. The kills
        // of a removed cgroup may have to wait for those of its pod.
        events.startTick();
        if (!kills.isRising() && !isRemoved()) {
            events.ageLastRise();
        }
    }

    /** Decides whether the kills can be recorded in this tick. The parent's state must be updated already. */
    public void updateState() {
        if (!isRemoved()) {
            state = advanceWait() ? State.COMPLETE : State.WAITING;
        } else if (parent == null) { // kubepods itself was removed
            state = advanceWait() ? State.FINISHED : State.REMOVED;
        } else {
            state = parent.canRecord() && !mayOwnNewKillsOf(parent) ? State.FINISHED : State.REMOVED;
        }
    }

    /** True if this container was just removed, and its pod has new kills. Those are assigned in the next tick. */
    private boolean mayOwnNewKillsOf(CgroupOomCounters above) {
        return ticksSinceRemoval == 1 && above.isPod() && above.kills.isRising();
    }

    /**
     * Counts one more tick of waiting, and returns true if the wait for more kills is over. One OOM may kill many
     * processes, and a pod and its containers are not read at the same moment. So their counters only fit together
     * after a tick in which none has risen.
     */
    private boolean advanceWait() {
        // In a pod, a new container may be killed before it is found. A slice need not wait for its own counters,
        // because a pod's first container starts long after the pod's cgroup was created.
        boolean allQuiet = isSlice() ? !kills.isStale() : isQuiet();
        for (int i = 0; i < children.size(); i++) {
            CgroupOomCounters child = children.get(i);
            if (child.isUnreadable()) {
                return false; // the kills may be in this child
            }
            allQuiet &= child.isQuiet();
        }
        hasWaitedTooLong = ticksWaiting >= MAX_TICKS_TO_WAIT;
        ticksWaiting = allQuiet ? 0 : ticksWaiting + 1;
        return allQuiet || hasWaitedTooLong;
    }

    /** True if this tick has shown that there are no new kills. */
    boolean isQuiet() {
        boolean isUpToDate = isRemoved() || !kills.isStale();
        return isUpToDate && !kills.isRising() && !groupKills.isRising() && !hasNewOomsSinceRestart();
    }

    /** True if the first tick after the agent's restart has new OOM events. A saved kill can lack its OOM event. */
    private boolean hasNewOomsSinceRestart() {
        return isInFirstTick() && origin == Origin.EVALUATED && ooms.isRising();
    }

    private boolean isUnreadable() {
        return !isRemoved() && cgroup.sample().isUnread(CgroupFile.MEMORY_EVENTS);
    }

    /** Returns the events that no child, tracked or forgotten, has counted. Leaves out OOMs at this cgroup's limit. */
    public long unexplained(OomEvent event) {
        long unexplained = counter(event).current() - counter(event).forgotten();
        for (int i = 0; i < children.size(); i++) {
            unexplained -= children.get(i).counter(event).current();
        }
        return event == OomEvent.OOM ? unexplained - localOoms.current() : unexplained;
    }

    /** Returns the events in this cgroup and below that are not recorded yet. */
    public long unrecorded(OomEvent event) {
        if (!isParent()) {
            return counter(event).unrecorded();
        }
        long unrecorded = unexplained(event);
        for (CgroupOomCounters child : children) {
            unrecorded += child.unrecorded(event);
        }
        return unrecorded;
    }

    /** True if this cgroup was still read after the parent's last kill, so that its own counter lacks no kill. */
    public boolean hasOutlivedKillsOf(CgroupOomCounters above) {
        return lastReadTick >= above.lastKillTick();
    }

    private long lastKillTick() {
        return tick - kills.ticksSinceRise();
    }

    /** Returns the unexplained events of this pod or slice that must have happened in removed children. */
    public long ofRemovedChildren(OomEvent event) {
        // A pod's newest events may belong to a container that was created after the last listing.
        long oldEnough = isPod() ? unexplainedInPreviousTick(event) : unexplained(event);
        return Math.max(0, Math.min(unexplained(event), oldEnough));
    }

    private long unexplainedInPreviousTick(OomEvent event) {
        long unexplained = counter(event).previous() - counter(event).forgotten();
        for (CgroupOomCounters child : children) {
            OomCounter counter = child.counter(event);
            unexplained -= child.ageTicks > 1 ? counter.previous() : counter.current();
        }
        return event == OomEvent.OOM ? unexplained - localOoms.previous() : unexplained;
    }

    /** Adds events to a removed cgroup, as if they had been read there. A container's OOMs count as at its own limit. */
    public void addUnread(OomEvent event, long count) {
        counter(event).addUnread(count);
        if (event == OomEvent.OOM && !isParent()) {
            localOoms.addUnread(count);
        }
    }

    /** Writes off old OOM events that no kill has followed, so that they do not become the cause of a later kill. */
    public void forgetOomsWithoutKill() {
        if (!ooms.hasRisenRecently()) {
            ooms.addForgotten(Math.max(0, unexplained(OomEvent.OOM)));
        }
    }

    /** Returns a slice's new kills, and marks them as recorded. They need no container, so they do not wait. */
    public long takeKillsOfSlice() {
        long newKills = kills.unrecorded();
        kills.markAllRecorded();
        return newKills;
    }

    /** True if the last OOM events were at the limit of a cgroup inside this container, and not at its own. */
    public boolean hasHitInnerLimit() {
        // memory.events.local is read later, and may have counted the event one tick before memory.events.
        return ooms.hasRisenRecently()
                && localOoms.hasValue()
                && localOoms.ticksSinceRise() > ooms.ticksSinceRise() + 1;
    }

    /** Returns the limit inside this container that was hit before this tick. */
    public InnerLimit.Found innerLimit() {
        return limits.inner.foundBefore(ageTicks);
    }

    public Origin origin() {
        return origin;
    }

    void markEvaluated() {
        origin = Origin.EVALUATED;
    }

    /** Looks up the container's name, if that is still missing. */
    void lookUpName() {
        owner.lookUpName(isRemoved());
    }

    void markRemoved() {
        limits.takeLastRead(); // they may have been read after the last tick
        state = State.REMOVED;
    }

    /** Leaves the tree. The parent remembers the events, so that they do not become unexplained again. */
    void forget() {
        leaveEventsToParent();
        if (parent != null) {
            parent.children.remove(this);
        }
    }

    private void leaveEventsToParent() {
        if (parent != null) {
            for (OomEvent event : OomEvent.ALL) {
                parent.counter(event).addForgotten(counter(event).current());
            }
        }
    }

    /** Raises a removed cgroup's counters to the sums of its children, which were read after it. */
    private void catchUpWithChildren() {
        for (OomEvent event : OomEvent.ALL) {
            long onlyInChildren = Math.max(0, -unexplained(event));
            counter(event).addUnread(onlyInChildren);
        }
    }

    /** Restarts the counters at 0 if one has fallen, as when the memory controller is switched off and on. */
    private void followReset() {
        long newLimitHits = cgroup.sample().memoryEvents(MemoryEvents.MAX);
        boolean hasFallen = newLimitHits < limitHits;
        limitHits = newLimitHits;
        for (OomEvent event : OomEvent.ALL) {
            long value = event.valueIn(cgroup);
            hasFallen |= value != Value.ABSENT && value < counter(event).current();
        }
        if (hasFallen) {
            leaveEventsToParent();
            for (OomEvent event : OomEvent.ALL) {
                counter(event).restartAtZero();
            }
            ooms.addForgotten(localOoms.current());
            localOoms.restartAtZero();
        }
    }

    OomCounter counter(OomEvent event) {
        return switch (event) {
            case KILL -> kills;
            case GROUP_KILL -> groupKills;
            case OOM -> ooms;
        };
    }

    /** Returns the children, including removed ones that are not forgotten yet. */
    public List<CgroupOomCounters> children() {
        return children;
    }

    /** True if all kills that the counters show can be recorded now. */
    public boolean canRecord() {
        return state == State.COMPLETE || state == State.FINISHED;
    }

    /** True if {@link #canRecord} was true in an earlier tick. */
    public boolean hasRecordedBefore() {
        return hasRecordedBefore;
    }

    public boolean isRemoved() {
        return state == State.REMOVED || state == State.FINISHED;
    }

    boolean isFinished() {
        return state == State.FINISHED;
    }

    /** True if the wait for more kills has timed out, so that an OOM may be recorded before all its kills arrive. */
    boolean hasWaitedTooLong() {
        return hasWaitedTooLong;
    }

    int ageTicks() {
        return ageTicks;
    }

    boolean isInFirstTick() {
        return ageTicks == 1;
    }

    /** True for a pod or a slice. */
    public boolean isParent() {
        return switch (cgroup.role()) {
            case KUBEPODS, QOS, POD -> true;
            default -> false;
        };
    }

    boolean isPod() {
        return pod != null && isParent();
    }

    public boolean isSlice() {
        return pod == null && isParent();
    }
}
