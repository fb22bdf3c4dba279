package io.kubepods.oom.counters;

/**
 * Marks the kills in a cgroup's first read that must not be counted. Usually the cgroup is new, and there are none.
 * An older cgroup can have two kinds:
 *
 * <ul>
 *   <li>Kills from before the agent's first start. For example, the first read has 4 kills, and a later one 6. Only 2 count.
 *   <li>Kills that are counted already, because the agent saw them in the parent while it did not track this cgroup.
 * </ul>
 */
public final class FirstRead {
    private FirstRead() {}

    /** Evaluates the first read, and returns true. Returns false if that was done before, or must wait for a later tick. */
    public static boolean evaluate(CgroupOomCounters counters) {
        if (counters.origin() == Origin.EVALUATED || !counters.kills.wasEverRead()) {
            return false;
        }
        CgroupOomCounters parent = counters.parent;
        boolean predatesAgent = counters.origin() == Origin.PREDATES_AGENT;
        boolean isContainerFoundLate = !counters.isParent() && !counters.cgroup.isSeenFromBirth();
        if ((predatesAgent || isContainerFoundLate) && parent != null && isCountedByParent(counters, parent)) {
            if (!counters.isQuiet()) {
                return false; // an OOM must not be counted half by the parent
            }
            skipEventsCountedByParent(counters, parent);
        }
        if (predatesAgent) {
            skipEarlierKills(counters);
        }
        counters.markEvaluated();
        return true;
    }

    /**
     * True if the parent was read in an earlier tick, and has counted this cgroup's kills as those of a removed child.
     * There are two signs. The parent has forgotten at least as many kills, which proves nothing for a cgroup that was
     * created while the agent was down. Or the parent's counter is too low to have these kills beside all known ones.
     */
    private static boolean isCountedByParent(CgroupOomCounters counters, CgroupOomCounters parent) {
        long kills = counters.kills.current();
        long knownKills = parent.kills.forgotten();
        for (CgroupOomCounters sibling : parent.children()) {
            knownKills += sibling.origin() == Origin.EVALUATED ? sibling.kills.current() : 0;
        }
        boolean fitsInForgotten = counters.origin() != Origin.NEW_SINCE_SAVE && parent.kills.forgotten() >= kills;
        boolean exceedsParent = knownKills + kills > parent.kills.current();
        return parent.origin() == Origin.EVALUATED && (fitsInForgotten || exceedsParent);
    }

    /** Marks this cgroup's events as recorded. They stay in their old series, because no exported count may fall. */
    private static void skipEventsCountedByParent(CgroupOomCounters counters, CgroupOomCounters parent) {
        for (OomEvent event : OomEvent.ALL) {
            parent.counter(event).giveBackToChild(counters.counter(event).current());
            counters.counter(event).markAllRecorded();
        }
    }

    /** Marks the events from before the agent's reads as recorded. A slice's kills stay unrecorded, so that it counts them. */
    private static void skipEarlierKills(CgroupOomCounters counters) {
        long earlierKills = counters.kills.unrecorded();
        for (OomEvent event : OomEvent.ALL) {
            OomCounter counter = counters.counter(event);
            long ofForgottenChildren = counters.isParent() ? counters.unexplained(event) : 0;
            counter.startAt(counter.current(), ofForgottenChildren);
        }
        counters.localOoms.startAt(counters.localOoms.current(), /* ofForgottenChildren= */ 0);
        if (counters.isSlice()) {
            counters.kills.unrecord(earlierKills);
        }
    }
}
