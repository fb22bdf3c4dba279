package io.kubepods.diagnosis.problems.checks.storage;

import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.termination.Termination;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.measure.storage.PodDisk;
import io.kubepods.model.kubelet.Lifecycle;
import java.time.Duration;
import java.util.List;

/** Adds the pod's last measured disk use to an eviction for disk space. That value is lost when the agent restarts. */
public final class LastDiskUse {
    private LastDiskUse() {}

    /** @param ends the terminations, including the problem's own */
    public static Problem addTo(Problem problem, List<Termination> ends, DiskSpace space) {
        for (Termination end : ends) {
            Lifecycle.Disruption disruption = end.disruption();
            PodDisk pod =
                    space.pods().getOrDefault(end.podUid(), space.departed().get(end.podUid()));
            boolean isForDisk = disruption != null && "ephemeral-storage".equals(disruption.resource());
            if (isForDisk
                    && end.time().equals(problem.time())
                    && pod != null
                    && pod.time().isBefore(end.time())) {
                return problem.toBuilder()
                        .evidence("It used " + HumanUnits.bytes(pod.bytes()) + " when it was last measured, "
                                + HumanUnits.duration(Duration.between(pod.time(), end.time())) + " earlier"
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
