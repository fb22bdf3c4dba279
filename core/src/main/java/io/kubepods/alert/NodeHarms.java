package io.kubepods.alert;

import io.kubepods.diagnosis.Alert;
import io.kubepods.diagnosis.Course;
import io.kubepods.diagnosis.EndProblems;
import io.kubepods.diagnosis.Trigger;
import io.kubepods.ends.oom.OomIncident;
import io.kubepods.ends.termination.Termination;
import io.kubepods.ends.termination.TerminationCause;
import io.kubepods.measure.node.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** The harms of the node and of the agent itself. */
public final class NodeHarms {
    private static final Trigger OOM = Trigger.at(Alert.NODE_OOM, 1);
    private static final Trigger OOM_IN_UNKNOWN_POD = Trigger.at(Alert.OOM_IN_UNKNOWN_POD, 1);
    private static final Trigger NEAR_EVICTION = Trigger.after(Alert.NODE_NEAR_EVICTION, 4);
    private static final Trigger IMPAIRED = Trigger.after(Alert.AGENT_IMPAIRED, 14);

    /** Of the node's memory. */
    private static final double LEFT_UNTIL_EVICTION = 0.03;

    /** The time in which the API may name the pod, or its status may show the kill. */
    private static final Duration NAMING = Duration.ofSeconds(30);

    private NodeHarms() {}

    /**
     * @param downtime how long no agent ran before this one
     * @param impairments the values of the label {@code problem}
     */
    public static List<Harm> of(
            NodeState node,
            List<OomIncident> ooms,
            List<Termination> ends,
            Duration downtime,
            Collection<String> impairments,
            Instant now) {
        List<Harm> harms = new ArrayList<>();
        List<Termination> withoutIncident = ends.stream()
                .filter(end -> end.isSuspectedOom() || (end.cause() == TerminationCause.OOM && end.oom() == null))
                .collect(Collectors.toCollection(ArrayList::new));
        for (OomIncident oom : ooms) {
            if (oom.time().plus(AlertHistory.LONGEST_HOLD).isBefore(now)) {
                continue;
            }
            if (oom.cause().isOfNode()) {
                harms.add(harm(OOM, "", oom.cause().label(), List.of(oom.time())));
            } else if (oom.namespace().isEmpty()
                    && oom.time().plus(NAMING).isBefore(now)
                    && !claim(oom, withoutIncident, downtime)) {
                harms.add(harm(OOM_IN_UNKNOWN_POD, "", "", List.of(oom.time())));
            }
        }
        long left = node.memory().untilEviction();
        if (left >= 0 && left < LEFT_UNTIL_EVICTION * node.status().capacity().memoryBytes()) {
            harms.add(harm(NEAR_EVICTION, "", "", List.of()));
        }
        impairments.forEach(each -> harms.add(harm(IMPAIRED, each, "", List.of())));
        return harms;
    }

    /** Removes a termination that can be this kill, and so has the alert about it. Returns false if there is none. */
    private static boolean claim(OomIncident oom, List<Termination> candidates, Duration downtime) {
        return candidates.stream()
                .filter(end -> oom.podUid().isEmpty()
                        && end.time().isBefore(oom.time().plus(NAMING))
                        && end.time().plus(downtime).plus(NAMING).isAfter(oom.time())
                        && end.time()
                                .plus(EndProblems.JUST_NOW)
                                .isAfter(oom.time().plus(NAMING)))
                .findFirst()
                .map(candidates::remove)
                .orElse(false);
    }

    private static Harm harm(Trigger trigger, String problem, String cause, List<Instant> times) {
        AlertLabels labels = AlertLabels.ofNode(trigger.alert(), problem, cause);
        return new Harm(trigger, labels, "", trigger.leastSeverity(), Course.UNKNOWN, SpecLimits.NONE, times);
    }
}
