package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.diagnosis.problems.checks.host.CgroupDrivers;
import io.kubepods.termination.Killer;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.TerminationCause;
import java.util.Set;

/**
 * Reports a container that was probably stopped because the cgroup drivers differ. The kubelet stops a pod if its
 * cgroup lacks a controller (SyncPod of kubelet.go, and Validate of cm/cgroup_v2_manager_linux.go, 1.34).
 */
public final class StoppedForCgroupDrivers implements Check {
    public static final String ID = "stopped_for_cgroup_drivers";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "The container was stopped, and the kubelet and the runtime use different cgroup drivers. Containers then run outside their pod's cgroup, which stays empty. systemd may then remove controllers from that cgroup, and the kubelet restarts the pod to restore them.",
                        CgroupDrivers.FIX,
                        Set.of(CgroupDrivers.class))
                .with(Trait.MAY_BE_UNPROVEN)
                .alerts(Trigger.CRASH_LOOP);
    }

    @Override
    public Result run(Facts facts) {
        TerminatedContainer container = ExitEvidence.container(
                facts, TerminationCause.KILLED, TerminationCause.EXITED, TerminationCause.STOPPED);
        Killer killer = container == null ? null : container.killer();
        if (container == null || killer == null || !killer.name().equals(Killer.CGROUP_DRIVERS)) {
            return Result.FINE;
        }
        Problem.Builder problem = Problem.titled(
                        "ended" + ExitEvidence.withCode(container) + ", probably because " + CgroupDrivers.CAUSE)
                .severity(80)
                .evidence(CgroupDrivers.EVIDENCE)
                .suspicion("The kubelet found the pod's empty cgroup incomplete, and stopped the pod to repair it.")
                .fix(CgroupDrivers.FIX)
                .fixedBy(Problem.OPERATOR);
        return Result.of(ExitEvidence.add(problem, facts, container));
    }
}
