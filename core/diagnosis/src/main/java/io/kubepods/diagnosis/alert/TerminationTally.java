package io.kubepods.diagnosis.alert;

import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.diagnosis.problems.Trigger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Counts the terminations of one alert. The count continues when the log drops their records. For example, kills at 0
 * s, 0.5 s and 60 s give a count of 3 in 2 rounds, which have lasted 60 s.
 */
final class TerminationTally {
    /** The ids of the counted terminations that still have a record. */
    private final Set<Long> ids = new TreeSet<>();

    private Recurrence times = Recurrence.first(Instant.EPOCH);
    private int count;

    /** The number of separate occasions. Workers that are killed together count as one. */
    private int rounds;

    boolean has(Harm.Terminated harm) {
        return ids.contains(harm.id());
    }

    /** Returns true only at the first call for a termination. */
    boolean markSeen(Harm.Terminated harm) {
        return ids.add(harm.id());
    }

    void add(Harm.Terminated harm) {
        Instant last = Recurrence.max(times.last(), harm.time());
        Duration gap = times.until(last);
        boolean isNewRound = count == 0 || times.until(harm.time()).abs().compareTo(TerminationProblems.TOGETHER) >= 0;
        times = count == 0 ? Recurrence.first(last) : times.next(last, gap, gap);
        rounds += isNewRound ? 1 : 0;
        count++;
    }

    void resetCount() {
        count = 0;
        rounds = 0;
    }

    void keepOnly(Set<Long> recordedIds) {
        ids.retainAll(recordedIds);
    }

    boolean hasRecords() {
        return !ids.isEmpty();
    }

    /** Caps the last termination's time at now, for a clock that was set back. Returns by how much it moved. */
    Duration moveBefore(Instant now) {
        Instant last = times.last();
        times = times.notAfter(now);
        return times.until(last);
    }

    void moveBy(Duration step) {
        times = times.movedBy(step);
    }

    int count() {
        return count;
    }

    Recurrence times() {
        return times;
    }

    boolean meets(Trigger trigger) {
        return rounds >= trigger.terminations() && times.lasted().compareTo(trigger.duration()) >= 0;
    }

    Instant goneAt() {
        return times.goneAt(TerminationProblems.JUST_NOW);
    }

    /** Returns true if the last termination was at least an hour ago. */
    boolean isOld(Instant now) {
        return !OpenAlerts.isRecent(times.last(), now);
    }

    SavedAlert.Counted save(String state) {
        return new SavedAlert.Counted(List.copyOf(ids), rounds, state);
    }

    static TerminationTally restore(SavedAlert saved) {
        TerminationTally tally = new TerminationTally();
        tally.times = saved.recurrence();
        tally.count = (int) saved.value();
        SavedAlert.Counted counted = saved.counted();
        if (counted != null) {
            tally.ids.addAll(counted.ids());
            tally.rounds = counted.rounds();
        }
        return tally;
    }
}
