package io.kubepods.diagnosis.problems.checks.host;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;

/** Reports containers outside their pod's cgroup, because the kubelet and the runtime use different cgroup drivers. */
public final class CgroupDrivers implements Check {
    public static final String CAUSE = "the cgroup drivers of the kubelet and the container runtime differ";
    public static final String FIX =
            "Set SystemdCgroup = true in the runc options of containerd's config.toml. Then restart containerd and the node's pods.";
    public static final String EVIDENCE =
            "The kubelet uses the driver systemd, and the runtime uses cgroupfs. So containers run outside their pod's cgroup.";

    @Override
    public Kind kind() {
        return new Kind(
                "cgroup_drivers_differ",
                Scope.POD,
                EVIDENCE + " The limits of the pod, and of all pods together, do not apply to them.",
                FIX);
    }

    @Override
    public Result run(Facts facts) {
        if (facts.running().stream().noneMatch(each -> each.onHost().isOutsidePod())) {
            return Result.FINE;
        }
        return Result.of(Problem.titled(CAUSE)
                .severity(40)
                .evidence(EVIDENCE)
                .evidence(
                        "The limits of the pod, and of all pods together, do not apply. The kubelet may restart the pod again and again.")
                .fix(FIX)
                .fixedBy(Problem.OPERATOR));
    }
}
