package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import java.util.Objects;

/** Reports a pod or container that Kubernetes stopped for a reason without a check of its own, such as a taint. */
public final class Stopped implements Check {
    public static final String ID = "stopped";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "Kubernetes stopped the pod or a container for another reason: a taint, a deadline, the node's shutdown or restart, a failed admission, a"
                                + " lost sandbox or a failed postStart hook.",
                        "Read the pod's Events. For a lost sandbox or a restart of the node, look at the node and not at the pod.")
                .with(Trait.SHARED_BY_NODE)
                .alerts(Trigger.CRASH_LOOP);
    }

    @Override
    public Result run(Facts facts) {
        Termination termination = Objects.requireNonNull(facts.end());
        Lifecycle.Disruption disruption = termination.disruption();
        if (disruption != null) {
            Problem.Builder problem = disruption.isRejection() ? rejected(disruption) : ofPod(disruption);
            return Result.of(GracePeriodExceeded.addTo(problem.severity(30).evidence(quote(disruption)), termination));
        }
        for (TerminatedContainer container : termination.containers()) {
            if (container.stoppedFor() != null) {
                return Result.of(ExitEvidence.add(ofContainer(container.stoppedFor()), facts, container));
            }
        }
        return Result.FINE;
    }

    private static Problem.Builder rejected(Lifecycle.Disruption disruption) {
        String fix = switch (disruption.reason()) {
            case "SysctlForbidden" ->
                "Remove the sysctl from its securityContext, or add it to the kubelet's allowedUnsafeSysctls.";
            case "AppArmor" -> "Remove its AppArmor profile, or run it on a node that has AppArmor.";
            case "UnexpectedAdmissionError" -> "Look at the node's device plugins, and at the kubelet's log.";
            case "TopologyAffinityError", "SMTAlignmentError" ->
                "Compare its requests with the kubelet's policies for topology and CPUs.";
            default -> "Compare its requests and node selector with the node's resources, labels and conditions.";
        };
        return byOperator(
                "rejected by the kubelet: " + disruption.reason(),
                "This pod will never run, and must be replaced. " + fix);
    }

    private static Problem.Builder ofPod(Lifecycle.Disruption disruption) {
        return switch (disruption.reason()) {
            case "DeadlineExceeded" ->
                Problem.titled("stopped at its deadline")
                        .fix("Raise the pod's activeDeadlineSeconds, or find out why it takes so long.");
            case "Terminated" ->
                byOperator(
                        "stopped because its node shut down",
                        "Drain a node before it shuts down. For spot machines, run replicas on other nodes.");
            case "DeletionByTaintManager" ->
                byOperator(
                        "deleted because its node has a NoExecute taint",
                        "Look at the node's taints. A node that is not ready or unreachable gets one. A toleration lets the pod stay.");
            case "DeletionByDeviceTaintManager" ->
                byOperator(
                        "deleted because its device has a NoExecute taint",
                        "Look at the device's ResourceSlice, and at the DeviceTaintRules.");
            case "DeletionByPodGC" ->
                byOperator("deleted because its node is gone from the API", "Find out who deleted the Node object.");
            default ->
                byOperator(
                        "stopped by Kubernetes: " + disruption.reason(),
                        "Look at the Events of the pod and of its node.");
        };
    }

    public static Problem.Builder sandboxLost() {
        return byOperator(
                        "stopped because the pod's sandbox was lost",
                        "If the node has not restarted, look at the logs of its container runtime and network plugin.")
                .evidence("The kubelet stops all containers if the sandbox ends or loses its address.")
                .severity(30);
    }

    public static Problem.Builder nodeRestarted() {
        return byOperator(
                        "stopped because its node restarted",
                        "Nothing in the pod. If the restart was not planned, read the end of the node's last journal: journalctl -b -1 -e.")
                .evidence("The container runtime has made up the exit code after the boot.")
                .severity(30);
    }

    private static Problem.Builder ofContainer(String stoppedFor) {
        return switch (stoppedFor) {
            case TerminatedContainer.SANDBOX -> sandboxLost();
            case TerminatedContainer.NODE_RESTART -> nodeRestarted();
            case TerminatedContainer.POST_START_HOOK ->
                Problem.titled("stopped because its postStart hook failed")
                        .fix(
                                "Fix lifecycle.postStart. It starts together with the program, which may not be ready yet.")
                        .severity(80);
            default ->
                byOperator("stopped by the kubelet: " + stoppedFor, "Look at the pod's Events.")
                        .severity(30);
        };
    }

    private static Problem.Builder byOperator(String title, String fix) {
        return Problem.titled(title).fix(fix).fixedBy(Problem.OPERATOR);
    }

    /** Quotes Kubernetes' message as a sentence; "" if there is no message. */
    static String quote(Lifecycle.Disruption disruption) {
        return disruption.message().isEmpty()
                ? ""
                : "Kubernetes says: " + disruption.message().replaceFirst("\\.?$", ".");
    }
}
