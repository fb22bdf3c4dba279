package io.kubepods.diagnosis.alert;

import static java.util.Objects.requireNonNull;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.ProblemHistory;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.measure.node.NodeState;
import io.kubepods.oom.incident.OomCause;
import io.kubepods.termination.Shortage;
import io.kubepods.termination.Termination;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the harms of the node and of the agent itself. A harm is a problem or a kill that may open an alert. */
public final class NodeHarms {
    private static final Trigger OOM = Trigger.at(Alert.NODE_OOM, 1);
    private static final Trigger OOM_IN_UNKNOWN_POD = Trigger.at(Alert.OOM_IN_UNKNOWN_POD, 1);
    private static final Trigger NEAR_EVICTION = Trigger.afterMinutes(Alert.NODE_NEAR_EVICTION, 4);
    private static final Trigger IMPAIRED = Trigger.afterMinutes(Alert.AGENT_IMPAIRED, 14);

    /** The node is near an eviction if less than this share of its memory is left. */
    public static final double LEFT_UNTIL_EVICTION = 0.03;

    private NodeHarms() {}

    /** The alert about a bug in the diagnosis. It needs no state machine, because the bug may be in one. */
    public static final OpenAlert DIAGNOSIS_FAILED = new OpenAlert(
            AlertLabels.ofNode(Alert.AGENT_IMPAIRED, "diagnosis_failed", ""), 1, ValueToSet.NONE, null, null);

    /** Returns the current harms. Each impairment of the agent is a value of the label {@code problem}. */
    public static List<Harm> of(NodeState node, List<Termination> kills, Collection<String> impairments) {
        List<Harm> harms = new ArrayList<>();
        for (Termination kill : kills) {
            OomCause cause = requireNonNull(kill.oom()).cause();
            if (cause.isOfNode()) {
                harms.add(killHarm(OOM, cause.label(), kill));
            } else if (kill.hasNoPod()) {
                harms.add(killHarm(OOM_IN_UNKNOWN_POD, /* cause= */ "", kill));
            }
        }
        long leftBytes = node.memory().untilEviction();
        if (leftBytes >= 0
                && leftBytes < LEFT_UNTIL_EVICTION * node.status().capacity().memoryBytes()) {
            harms.add(lastingHarm(NEAR_EVICTION, /* problem= */ ""));
        }
        impairments.forEach(each -> harms.add(lastingHarm(IMPAIRED, each)));
        return harms;
    }

    private static Harm lastingHarm(Trigger trigger, String problem) {
        return new Harm.Lasting(
                trigger,
                AlertLabels.ofNode(trigger.alert(), problem, ""),
                trigger.leastSeverity(),
                ProblemHistory.UNKNOWN);
    }

    private static Harm killHarm(Trigger trigger, String cause, Termination kill) {
        return new Harm.Terminated(
                trigger,
                AlertLabels.ofNode(trigger.alert(), "", cause, culprit(kill), outsidePods(kill)),
                /* podUid= */ "",
                trigger.leastSeverity(),
                SpecLimits.NONE,
                requireNonNull(kill.id()),
                kill.time(),
                /* hasNoRoom= */ false,
                /* largestPart= */ null,
                /* evicted= */ null);
    }

    /**
     * Returns the label for memory that was taken outside the pods; null unless the whole node ran out of memory. A
     * limit that pods share can only be filled by pods.
     */
    private static @Nullable String outsidePods(Termination kill) {
        Shortage shortage = kill.shortage();
        if (shortage == null || requireNonNull(kill.oom()).cause() != OomCause.NODE) {
            return null;
        }
        if (shortage.unexplainedBytes() != null) {
            return "unknown";
        }
        Shortage.Use culprit = shortage.culprit();
        return culprit != null && culprit.namesService() ? "system_service" : null;
    }

    /** Returns the pod, workload or service that has clearly taken the node's memory; null if there is none. */
    static @Nullable String culprit(Termination termination) {
        Shortage shortage = termination.shortage();
        Shortage.Use culprit = shortage == null ? null : shortage.culprit();
        return culprit == null ? null : culprit.name();
    }
}
