package io.kubepods.diagnosis.problems.checks.termination;

import static io.kubepods.diagnosis.problems.HumanUnits.bytes;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.termination.Shortage;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.util.Objects;

/** Reports a pod that the kubelet has evicted, with the resource that was short. */
public final class Evicted implements Check {
    public static final String ID = "evicted";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "The kubelet ended the pod, because the node was short of memory, disk space or process ids, or the pod used more storage than its limit.",
                        "Give each pod requests that cover its use. For memory, `explain` names the pods that grew.")
                .with(Trait.SHARED_BY_NODE)
                .alerts(Trigger.at(Alert.EVICTED, 1));
    }

    @Override
    public Result run(Facts facts) {
        Termination termination = Objects.requireNonNull(facts.end());
        Lifecycle.Disruption disruption = termination.disruption();
        if (termination.cause() != TerminationCause.EVICTED || disruption == null) {
            return Result.FINE;
        }
        Problem.Builder problem = switch (Objects.requireNonNullElse(disruption.resource(), "")) {
            case "memory" -> forMemory(termination, disruption);
            case "ephemeral-storage", "inodes" -> forStorage(disruption);
            case "pids" ->
                Problem.titled("evicted because the node was short of process ids")
                        .evidence(Stopped.quote(disruption))
                        .fix("Find the pod that leaks threads, and set the kubelet's podPidsLimit.")
                        .fixedBy(Problem.OPERATOR);
            default ->
                Problem.titled("evicted by the kubelet")
                        .evidence(Stopped.quote(disruption))
                        .fix("Look at the node's conditions and Events.")
                        .fixedBy(Problem.OPERATOR);
        };
        return Result.of(problem.severity(100));
    }

    private static Problem.Builder forStorage(Lifecycle.Disruption disruption) {
        String writeLess = "Let it write less to its own files, logs and emptyDir volumes";
        if (disruption.message().isEmpty()) {
            return Problem.titled("evicted by the kubelet")
                    .evidence(
                            "Its containers should keep running, but the pod has ended, and its status gives no reason.")
                    .suspicion(
                            "It used more storage than its limit. Only that eviction leaves no reason if the containers exit with 0.")
                    .cause(Cause.of(Cause.Kind.OWN_STORAGE_LIMIT))
                    .fix(writeLess + ", or raise the limit. The pod's Events say which.");
        }
        if (disruption.isForShortage()) {
            return Problem.titled("evicted because the node was short of "
                            + ("inodes".equals(disruption.resource()) ? "inodes" : "disk space"))
                    .evidence(Stopped.quote(disruption))
                    .fix(
                            "Find what fills the node's disk. A requests.ephemeral-storage that covers this pod's use protects it.")
                    .fixedBy(Problem.OPERATOR);
        }
        return Problem.titled("evicted because it used more storage than its limit")
                .evidence(Stopped.quote(disruption))
                .cause(Cause.of(Cause.Kind.OWN_STORAGE_LIMIT))
                .fix(writeLess + ", or raise its limits.ephemeral-storage or the volume's sizeLimit.");
    }

    private static Problem.Builder forMemory(Termination termination, Lifecycle.Disruption disruption) {
        Shortage shortage = termination.shortage();
        String signal = shortage == null || shortage.signal() == null ? "Available memory" : shortage.signal();
        Problem.Builder problem = Problem.titled("evicted because the node was short of memory")
                .fix(
                        "Give it a requests.memory that covers its use. The kubelet evicts pods above their request first.")
                .chart(Problem.MEMORY);
        if (shortage == null || disruption.available() == null || disruption.threshold() == null) {
            problem.evidence(Stopped.quote(disruption));
        } else {
            problem.evidence(signal + " was " + bytes(disruption.available()) + ", below the threshold of "
                    + bytes(disruption.threshold()) + ".");
        }
        if (shortage != null && termination.containers().isEmpty()) {
            problem.evidence("None of its containers was running, and the kubelet evicts such pods first.");
        }
        boolean hasSeveral = termination.containers().size() > 1;
        for (TerminatedContainer each : termination.containers()) {
            problem.evidence(GrowthEvidence.sentence(termination, each, hasSeveral));
        }
        return ShortageEvidence.add(problem, termination);
    }
}
