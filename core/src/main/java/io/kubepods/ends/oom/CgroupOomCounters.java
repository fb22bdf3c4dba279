package io.kubepods.ends.oom;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.MemoryEvents;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.node.ContainerState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * OOM counters of one cgroup (memory.events), and how many of its kills are already recorded. The kernel also counts what happens
 * below a cgroup, and keeps these counts if the child is removed. What a parent has counted and no child has therefore belongs to
 * a child that was created and removed between two reads, or was killed after its last read.
 *
 * <pre>
 * found ──start()──▶ started ──a counter rises──▶ waiting ──a quiet tick, or ten ticks──▶ complete
 *                     ▲   │                                                                  │
 *                     └───┼──────────────────── the ledger records the kills ────────────────┘
 *                         └──removed()──▶ removed ──its parent is complete──▶ complete ──▶ forgotten
 * </pre>
 */
final class CgroupOomCounters {
    /** Kills are recorded after this many ticks even if there are new ones in each tick. */
    private static final int MAX_TICKS_TO_WAIT = 10;

    /** The indexes in {@link #counters}. */
    static final int KILLS = 0;

    static final int GROUP_KILLS = 1;
    static final int OOMS = 2;
    private static final MemoryEvents[] KEYS = {MemoryEvents.OOM_KILL, MemoryEvents.OOM_GROUP_KILL, MemoryEvents.OOM};

    final Cgroup cgroup;
    final @Nullable CgroupOomCounters parent;
    final List<CgroupOomCounters> children = new ArrayList<>();

    /** Processes killed (oom_kill), group kills (oom_group_kill) and OOM events (oom) in the cgroup and below. */
    final OomCounter kills = new OomCounter();

    final OomCounter groupKills = new OomCounter();
    final OomCounter ooms = new OomCounter();
    final OomCounter[] counters = {kills, groupKills, ooms};

    /** OOM events at the cgroup's own limit (memory.events.local). */
    final OomCounter localOoms = new OomCounter();

    /** False if {@link #localOoms} could not be read at the last OOM event. */
    private boolean isLocalKnown;

    /** Where the kills of a slice, or of a container without a name, are counted. */
    OomTotals.Counts counts = new OomTotals.Counts();

    /** The container; null for a pod or a slice, and for a removed container that this agent has never read. */
    @Nullable
    ContainerState container;

    /** The container's name in the API; null if it is not known yet. */
    @Nullable
    String named;

    /** The pod of this pod's or container's cgroup; null for a slice. */
    @Nullable
    PodOoms pod;

    /** The last known memory.max and memory.oom.group. */
    long limit = Value.ABSENT;

    long oomGroup = Value.ABSENT;

    final InnerLimit innerLimit = new InnerLimit();

    /** Only for a pod. */
    final UnattributedMemory unattributedMemory = new UnattributedMemory();

    /** True if the cgroup existed when the agent started without saved state. Kills before the first read are counted without a cause. */
    boolean predatesAgent;

    /** True if the cgroup was created while the agent was down. */
    boolean isNewSinceSave;

    /** True if the first read was evaluated, or the counters continue from a saved state. */
    boolean hasStarted;

    /** True if memory.events was read and has group kills. */
    private boolean hasGroupKills;

    /** True if all kills that the counters show can be recorded now. */
    boolean isComplete;

    private boolean wasRead;
    private long max;
    private int ticksWaiting;
    /** True if kills of one OOM may have been recorded, or are recorded now, before the others have arrived. */
    private boolean mayBeSplit;

    /** Ticks since the cgroup was found. */
    int age;

    boolean isRemoved;
    private int removedAtAge;

    CgroupOomCounters(Cgroup cgroup, @Nullable CgroupOomCounters parent) {
        this.cgroup = cgroup;
        this.parent = parent;
        if (parent != null) {
            parent.children.add(this);
        }
    }

    void removed() {
        updateLimits(); // they may have been read after the last update
        isRemoved = true;
        removedAtAge = age;
    }

    /** Returns true for a sandbox container, whose kills are the pod's. A container with a name is never a sandbox. */
    boolean isSandbox() {
        return container != null && named == null && container.isSandbox();
    }

    /** Returns true for a pod of several containers, of which one that is no init container has no cgroup. */
    boolean lacksContainers() {
        return pod != null
                && isParent()
                && pod.spec.allContainers().count() > 1
                && pod.spec.containers().stream()
                        .anyMatch(each ->
                                children.stream().noneMatch(child -> each.name().equals(child.named)));
    }

    /** Returns the container's id; "" if it is not known, and for a pod or slice. */
    String containerId() {
        return Objects.requireNonNullElse(cgroup.name().containerId(), "");
    }

    /** Returns the container's name, or the start of its id; "" for a sandbox, or if no container is known. */
    String name() {
        if (named != null) {
            return named;
        }
        return isSandbox() ? "" : container != null ? container.name() : CgroupName.shortId(containerId());
    }

    /** Returns where the cgroup's own kills are exported: for a pod, those without a container. */
    OomTotals.Counts exportedCounts() {
        if (pod == null || (named == null && !isParent())) {
            return counts;
        }
        return named == null ? pod.unattributed : pod.container(named);
    }

    /** Takes over memory.events as this tick has read it. */
    void updateEvents() {
        age++;
        updateCounters();
        if (kills.isKnown) {
            exportedCounts().setKnown();
        }
    }

    /** Takes over the limits, and memory.events.local after an OOM. Call after {@link #updateEvents}, when these files are up to date. */
    void updateDetails() {
        long newLocalOoms = Value.ABSENT;
        if (!isRemoved) {
            updateLimits();
        }
        if (!isRemoved && ooms.isRising()) {
            newLocalOoms = container == null
                    ? cgroup.sample().memoryEventsLocal(MemoryEvents.OOM)
                    : container.localEvents(MemoryEvents.OOM);
            isLocalKnown = newLocalOoms != Value.ABSENT;
        }
        localOoms.update(newLocalOoms, isKilling());
        innerLimit.startTick();
    }

    private void updateCounters() {
        CgroupSample sample = cgroup.sample();
        wasRead = !isRemoved && sample.memoryEvents(MemoryEvents.OOM_KILL) != Value.ABSENT;
        if (wasRead) {
            hasGroupKills = sample.memoryEvents(MemoryEvents.OOM_GROUP_KILL) != Value.ABSENT;
            boolean wereReset = sample.memoryEvents(MemoryEvents.MAX) < max;
            for (int i = 0; i < KEYS.length; i++) {
                long value = sample.memoryEvents(KEYS[i]);
                wereReset |= value != Value.ABSENT && value < counters[i].now;
            }
            if (wereReset) {
                restartAtZero();
            }
            max = sample.memoryEvents(MemoryEvents.MAX);
        }
        for (int i = 0; i < KEYS.length; i++) {
            counters[i].update(wasRead ? sample.memoryEvents(KEYS[i]) : Value.ABSENT, isKilling());
            if (isRemoved) { // it cannot have counted less than its children, which were read after it
                counters[i].add(Math.max(0, -unexplained(i)));
            }
        }
    }

    /**
     * True if the kills of an OOM are still arriving, or those of a removed cgroup may wait for its pod's. A group kill can take many ticks, because
     * the kernel writes a line about each process to a console.
     */
    private boolean isKilling() {
        return isRemoved || kills.isRising();
    }

    /** The kernel resets all counters if the memory controller is switched off and on. */
    private void restartAtZero() {
        for (int i = 0; i < counters.length; i++) {
            if (parent != null) {
                parent.counters[i].removed += counters[i].now;
            }
            counters[i].lowerBy(counters[i].now);
        }
        ooms.removed += localOoms.now;
        localOoms.lowerBy(localOoms.now);
    }

    private void updateLimits() {
        long newLimit = container == null
                ? cgroup.sample().single(CgroupFile.MEMORY_MAX)
                : container.limit(CgroupFile.MEMORY_MAX);
        limit = newLimit == Value.ABSENT ? limit : newLimit;
        long group = container == null ? cgroup.sample().single(CgroupFile.MEMORY_OOM_GROUP) : container.oomGroup();
        oomGroup = group == Value.ABSENT ? oomGroup : group;
    }

    /** The OOM events of this tick that were not at the cgroup's own limit, but below it; 0 if that is unknown. */
    long newOomsBelow() {
        return isLocalKnown ? ooms.now - ooms.before - (localOoms.now - localOoms.before) : 0;
    }

    /** Returns true if the last OOM events were at the limit of a cgroup inside the container, and not at the container's own. */
    boolean isLimitHitBelow() {
        // memory.events.local is read later, and may have counted the event one tick before memory.events.
        return ooms.hasRisen() && isLocalKnown && localOoms.ticksSinceRise > ooms.ticksSinceRise + 1;
    }

    /**
     * Evaluates the first read of a cgroup that existed before. Call in each tick after all updates, children first.
     *
     * <p>If its parent was read in an earlier tick, the parent has counted the kills as those of a removed child. They stay there, because no
     * exported count may fall.
     */
    void start() {
        if (hasStarted || !kills.isKnown) {
            return;
        }
        boolean existedBefore = predatesAgent || !(isParent() || cgroup.isSeenFromBirth());
        CgroupOomCounters countedBy = existedBefore && parent != null && parent.hasCounted(this) ? parent : null;
        if (countedBy != null && !isQuiet()) {
            return; // an OOM must not be counted half by the parent
        }
        hasStarted = true;
        if (countedBy != null) {
            for (int i = 0; i < counters.length; i++) {
                countedBy.counters[i].removed -= counters[i].now;
                counters[i].recorded = counters[i].now;
            }
        }
        if (predatesAgent) {
            predatesAgent = false;
            long earlierKills = kills.now - kills.recorded;
            for (int i = 0; i < counters.length; i++) {
                counters[i].startAt(counters[i].now, isParent() ? unexplained(i) : 0);
            }
            localOoms.startAt(localOoms.now, 0);
            exportedCounts()
                    .addKills(
                            pod == null
                                    ? earlierKills
                                    : pod.deductCounted(isParent() ? Math.max(0, kills.removed) : earlierKills));
        }
    }

    /**
     * Returns true if this cgroup has counted kills of a new child as those of removed children. It has not if the child was created while the
     * agent was down: then there is room for all of them.
     */
    private boolean hasCounted(CgroupOomCounters child) {
        long known = kills.removed;
        for (CgroupOomCounters other : children) {
            known += other.hasStarted ? other.kills.now : 0;
        }
        boolean fitsInRemoved = !child.isNewSinceSave && kills.removed >= child.kills.now;
        return hasStarted && (fitsInRemoved || known + child.kills.now > kills.now);
    }

    /** Returns true for a pod or a slice. */
    boolean isParent() {
        return switch (cgroup.role()) {
            case KUBEPODS, QOS, POD -> true;
            default -> false;
        };
    }

    /** Returns the events of this cgroup and its children that are not recorded yet. */
    long unrecorded(int counter) {
        if (!isParent()) {
            return counters[counter].now - counters[counter].recorded;
        }
        long unrecorded = unexplained(counter);
        for (CgroupOomCounters child : children) {
            unrecorded += child.unrecorded(counter);
        }
        return unrecorded;
    }

    /** Returns the events of a pod or slice that neither a child nor a limit of its own explains. */
    long unexplained(int counter) {
        long unexplained = counters[counter].now - counters[counter].removed;
        for (int i = 0; i < children.size(); i++) {
            unexplained -= children.get(i).counters[counter].now;
        }
        return counters[counter] == ooms ? unexplained - localOoms.now : unexplained;
    }

    /**
     * Returns the unexplained events that must belong to removed children. Those that a pod has counted since the previous tick may belong to a
     * container that was created after the last listing.
     */
    long ofRemovedChildren(int counter) {
        long earlier = counters[counter].before - counters[counter].removed - (counter == OOMS ? localOoms.before : 0);
        for (int i = 0; i < children.size(); i++) {
            CgroupOomCounters child = children.get(i);
            earlier -= child.age > 1 ? child.counters[counter].before : child.counters[counter].now;
        }
        return Math.max(0, pod == null ? unexplained(counter) : Math.min(earlier, unexplained(counter)));
    }

    /** Returns how many group kills have caused the unrecorded kills: at least one in each container. */
    long leastGroupKills() {
        long inChildren = 0;
        for (CgroupOomCounters child : children) {
            inChildren += child.leastGroupKills();
        }
        long least = Math.max(inChildren, unrecorded(KILLS) > 0 ? 1 : 0);
        return Math.max(least, unrecorded(GROUP_KILLS));
    }

    /**
     * Finds out if all kills of an OOM have arrived: one OOM may kill many processes, and the counters of a pod and its containers are
     * not read at the same moment. If they have not risen since the previous tick, they are complete and fit together. Call for parents
     * first.
     */
    void updateComplete() {
        if (!isRemoved || parent == null) {
            isComplete = hasSettled();
            return;
        }
        // Its last kills may be among those that its pod has counted in this tick, which wait for the next listing.
        boolean mayGetMore = age == removedAtAge + 1 && parent.pod != null && parent.kills.isRising();
        isComplete = parent.isComplete && !mayGetMore;
    }

    private boolean hasSettled() {
        // In a pod, a new container may be killed before it is found. A slice has no such children, because a pod's
        // first container starts long after the pod's cgroup was created.
        boolean isQuiet = pod == null ? wasRead || !kills.isKnown : isQuiet();
        for (int i = 0; i < children.size(); i++) {
            CgroupOomCounters child = children.get(i);
            if (child.isUnreadable()) {
                return false; // it may have counted them
            }
            isQuiet &= child.isQuiet();
        }
        mayBeSplit = ticksWaiting >= MAX_TICKS_TO_WAIT;
        ticksWaiting = isQuiet ? 0 : ticksWaiting + 1;
        return isQuiet || ticksWaiting > MAX_TICKS_TO_WAIT;
    }

    private boolean isUnreadable() {
        return !isRemoved && cgroup.sample().isUnread(CgroupFile.MEMORY_EVENTS);
    }

    private boolean isQuiet() {
        boolean isUpToDate = wasRead || isRemoved || !kills.isKnown;
        // A pod's saved state has its newest kills, but not their OOM events. Those rise in the first tick after a
        // restart.
        boolean isCauseArriving = age == 1 && hasStarted && ooms.isRising();
        return isUpToDate && !kills.isRising() && !groupKills.isRising() && !isCauseArriving;
    }

    /** Returns true if the last OOMs have killed single processes, so that nothing more belongs to them. */
    boolean isEachKillAnOom() {
        return hasStarted && (oomGroup == 0 || isLimitHitBelow());
    }

    /**
     * Returns true if the last OOM has killed the whole pod, because its memory.oom.group is 1. The kernel then counts the group kill only there
     * (mem_cgroup_get_oom_group of mm/memcontrol.c, Linux 6.12). An OOM at the container's own limit never does that.
     */
    private boolean isKilledWithPod() {
        return pod != null && parent != null && parent.oomGroup == 1 && !ooms.hasRisen();
    }

    /** Returns true if this kernel counts group kills (since Linux 5.17). A removed cgroup may never have been read, but a parent has. */
    private boolean countsGroupKills() {
        return (kills.isKnown || parent == null) ? hasGroupKills : parent.countsGroupKills();
    }

    /**
     * Returns how many OOM events caused the kills. oom_kill counts processes. In a group kill the kernel counts the first victim twice, and
     * the event in oom_group_kill (mm/oom_kill.c, oom_kill_process, Linux 6.12).
     */
    long incidents(long newKills, long newGroupKills) {
        if (newGroupKills > 0 || newKills <= 0) {
            return Math.max(0, newGroupKills);
        }
        if (isKilledWithPod()) {
            return 0; // the pod has counted the event
        }
        if (isEachKillAnOom()) {
            return newKills;
        }
        boolean isRest = mayBeSplit || (parent != null && parent.mayBeSplit);
        return !countsGroupKills() ? 1 : isRest ? 0 : newKills;
    }

    /** Call when a removed cgroup is forgotten. Its parent remembers what it has counted. */
    void close() {
        if (parent != null) {
            for (int i = 0; i < counters.length; i++) {
                parent.counters[i].removed += counters[i].now;
            }
            parent.children.remove(this);
        }
    }
}
