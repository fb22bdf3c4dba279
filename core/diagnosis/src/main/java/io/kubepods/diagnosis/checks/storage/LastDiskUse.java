package io.kubepods.diagnosis.checks.storage;

import io.kubepods.diagnosis.HumanUnits;
import io.kubepods.diagnosis.Problem;
import io.kubepods.ends.termination.Termination;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.measure.storage.PodDisk;
import io.kubepods.model.kubelet.Lifecycle;
import java.time.Duration;
import java.util.List;

/** Adds the last measurement to an eviction for disk space. The state file does not have it. */
public final class LastDiskUse {
    private LastDiskUse() {}

    /** @param ends among them the one that the problem is about */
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
                                + DiskWords.listed(pod, part -> true)
                                        .map(parts -> ": " + parts)
                                        .orElse("") + ".")
                        .evidence(DiskWords.growth(pod.sum(part -> true), false))
                        .build();
            }
        }
        return problem;
    }
}
