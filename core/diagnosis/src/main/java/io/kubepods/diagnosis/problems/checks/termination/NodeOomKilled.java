package io.kubepods.diagnosis.problems.checks.termination;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.util.Objects;

/** Reports an OOM kill because the node, all pods together, or the pod's QoS class ran out of memory. */
public final class NodeOomKilled implements Check {
    public static final String ID = "node_oom_killed";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "The kernel killed a process of a pod that was within its own limits. Memory ran out before the kubelet could evict a pod: on the node, at the limit of all pods together, or in the pod's QoS class.",
                        "Raise the pods' `requests.memory` to what they use, and limit those that grew.",
                        OomEvidence.EXPLAINS)
                .with(Trait.SHARED_BY_NODE, Trait.OF_NODE)
                .alerts(Trigger.at(Alert.NODE_OOM_VICTIM, 1));
    }

    @Override
    public Result run(Facts facts) {
        Termination termination = Objects.requireNonNull(facts.end());
        OomIncident oom = termination.oom();
        if (termination.cause() != TerminationCause.OOM
                || oom == null
                || !oom.cause().isOfNode()) {
            return Result.FINE;
        }
        String limit = Value.isNumber(oom.limitBytes()) ? " of " + bytes(oom.limitBytes()) : "";
        String title = switch (oom.cause()) {
            case QOS_LIMIT -> "OOM-killed at the memory limit" + limit + " that its QoS class shares";
            case NODE_ALLOCATABLE -> "OOM-killed at the memory limit" + limit + " that all pods share";
            default -> "OOM-killed because the node ran out of memory";
        };
        Problem.Builder problem = Problem.titled(title)
                .fix("Raise the pods' requests.memory to what they use, so that fewer pods are scheduled to the node.")
                .fixedBy(Problem.OPERATOR);
        return Result.of(ShortageEvidence.add(OomEvidence.add(problem, termination), termination));
    }
}
