package io.kubepods.diagnosis.problems.checks.storage;

import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.measure.storage.PodDisk;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.termination.Termination;
import java.time.Duration;
import java.util.List;

/** Adds the pod's last measured disk use to an eviction for disk space. That value is lost when the agent restarts. */
public final class LastDiskUse {
    private LastDiskUse() {}

    /** Returns the problem with the disk use as evidence. The terminations must include the problem's own. */
    public static Problem addTo(Problem problem, List<Termination> terminations, DiskSpace space) {
        for (Termination termination : terminations) {
            Lifecycle.Disruption disruption = termination.disruption();
            PodDisk pod = space.pods()
                    .getOrDefault(termination.podUid(), space.departed().get(termination.podUid()));
            boolean isForDisk = disruption != null && "ephemeral-storage".equals(disruption.resource());
            if (isForDisk
                    && termination.time().equals(problem.time())
                    && pod != null
                    && pod.time().isBefore(termination.time())) {
                return problem.toBuilder()
                        .evidence("It used " + HumanUnits.bytes(pod.bytes()) + " when it was last measured, "
                                + HumanUnits.duration(Duration.between(pod.time(), termination.time())) + " earlier"
                                + DiskWords.listed(pod, _ -> true)
                                        .map(parts -> ": " + parts)
                                        .orElse("") + ".")
                        .evidence(DiskWords.growth(pod.sum(_ -> true), false))
                        .build();
            }
        }
        return problem;
    }
}
