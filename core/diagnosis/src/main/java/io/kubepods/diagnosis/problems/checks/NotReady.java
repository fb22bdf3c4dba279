package io.kubepods.diagnosis.problems.checks;

import static io.kubepods.diagnosis.problems.HumanUnits.duration;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.model.kubelet.Unready;
import java.time.Duration;

/** Reports a running container, or a readiness gate, that keeps its pod from being ready for too long. */
public final class NotReady implements Check {
    public static final String ID = "not_ready";
    public static final int SEVERITY = 60;

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.POD_AND_CONTAINERS,
                        "A running container is not ready, so Services send the pod no traffic. A new container first gets the time that its probes"
                                + " allow, and at least 30 s. A readiness gate gets two minutes.",
                        "The plugin shows the probe's answer or the gate.")
                .with(Trait.OF_STATUS, Trait.IN_CURRENT_LOG);
    }

    @Override
    public Result run(Facts facts) {
        Unready unready = facts.overdue();
        if (unready == null || unready.waiting() != null) {
            return Result.FINE;
        }
        String why = facts.container() == null ? ": a readiness gate is closed" : "";
        return Result.of(
                Problem.titled("not ready for " + duration(Duration.between(unready.since(), facts.time())) + why)
                        .severity(SEVERITY)
                        .fix("kubectl kubepods explain and the pod's Events say why."));
    }
}
