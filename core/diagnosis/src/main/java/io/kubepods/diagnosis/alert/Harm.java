package io.kubepods.diagnosis.alert;

import io.kubepods.diagnosis.problems.ProblemHistory;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.diagnosis.problems.checks.cpu.CpuContention;
import io.kubepods.diagnosis.problems.checks.termination.LargestPart;
import io.kubepods.termination.Shortage;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A lasting problem or a termination that may open an alert. */
public sealed interface Harm {
    Trigger trigger();

    AlertLabels labels();

    /** Returns the uid of the pod; "" for a harm of the node or the agent. */
    String podUid();

    int severity();

    /** Returns the pod's limits that matter for this harm. If they change, the alert closes. */
    SpecLimits limits();

    /** True if the node cannot spare what the fix needs: a higher limit, or the new request. */
    boolean hasNoRoom();

    default ValueToSet valueToSet() {
        return new ValueToSet(
                labels().setting(),
                labels().recommended(),
                hasNoRoom() && labels().recommended().isEmpty());
    }

    /** The current state of a problem that lasts, such as throttling. */
    record Lasting(
            Trigger trigger,
            AlertLabels labels,
            String podUid,
            int severity,
            SpecLimits limits,
            ProblemHistory history,
            boolean hasNoRoom)
            implements Harm {
        /** Creates a harm of the node or the agent. */
        Lasting(Trigger trigger, AlertLabels labels, int severity, ProblemHistory history) {
            this(trigger, labels, /* podUid= */ "", severity, SpecLimits.NONE, history, /* hasNoRoom= */ false);
        }

        /**
         * Returns a copy that opens the pod's own alert for any wait for CPUs. The copy has no history, because the
         * check's history may be from before a culprit's fix.
         */
        Lasting askedToAct() {
            return new Lasting(
                    CpuContention.WHEN_ASKED, labels, podUid, severity, limits, ProblemHistory.UNKNOWN, hasNoRoom);
        }

        /** Returns a copy that keeps an open alert open, but opens none. */
        public Lasting unconfirmed() {
            ProblemHistory neverOpening =
                    new ProblemHistory(history.lasted(), history.value(), false, history.isRare(), history.quietFor());
            return new Lasting(trigger, labels, podUid, severity, limits, neverOpening, hasNoRoom);
        }

        Lasting mutedByNode() {
            return new Lasting(
                    trigger, labels.mutedBy(AlertLabels.NODE_ALERT), podUid, severity, limits, history, hasNoRoom);
        }
    }

    /**
     * One termination of the last hour that is neither accepted nor cured by a higher limit.
     *
     * @param severity 0 if it is over, as after a retry has succeeded
     * @param id the id of the termination's record
     * @param evicted null unless the pod was evicted for memory, and was above its request
     */
    record Terminated(
            Trigger trigger,
            AlertLabels labels,
            String podUid,
            int severity,
            SpecLimits limits,
            long id,
            Instant time,
            boolean hasNoRoom,
            @Nullable LargestPart largestPart,
            Shortage.@Nullable Use evicted)
            implements Harm {}
}
