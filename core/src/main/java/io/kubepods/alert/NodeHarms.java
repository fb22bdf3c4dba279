package io.kubepods.alert;

import io.kubepods.diagnosis.Alert;
import io.kubepods.diagnosis.Course;
import io.kubepods.diagnosis.Trigger;
import io.kubepods.ends.oom.OomIncident;
import io.kubepods.measure.node.NodeState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The harms of the node and of the agent itself. */
public final class NodeHarms {
    private static final Trigger OOM = Trigger.at(Alert.NODE_OOM, 1);
    private static final Trigger OOM_IN_UNKNOWN_POD = Trigger.at(Alert.OOM_IN_UNKNOWN_POD, 1);
    private static final Trigger NEAR_EVICTION = Trigger.after(Alert.NODE_NEAR_EVICTION, 4);
    private static final Trigger IMPAIRED = Trigger.after(Alert.AGENT_IMPAIRED, 14);

    /** Of the node's memory. */
    private static final double LEFT_UNTIL_EVICTION = 0.03;

    private NodeHarms() {}

    /** @param impairments the values of the label {@code problem} */
    public static List<Harm> of(NodeState node, List<OomIncident> ooms, Collection<String> impairments, Instant now) {
        List<Harm> harms = new ArrayList<>();
        for (OomIncident oom : ooms) {
            if (oom.time().plus(AlertHistory.LONGEST_HOLD).isBefore(now)) {
                continue;
            }
            if (oom.cause().isOfNode()) {
                harms.add(harm(OOM, "", oom.cause().label(), List.of(oom.time())));
            } else if (oom.podUid().isEmpty()) {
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

    private static Harm harm(Trigger trigger, String problem, String cause, List<Instant> times) {
        AlertLabels labels = AlertLabels.ofNode(trigger.alert(), problem, cause);
        return new Harm(trigger, labels, "", trigger.leastSeverity(), Course.UNKNOWN, SpecLimits.NONE, times);
    }
}
