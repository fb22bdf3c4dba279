package io.kubepods.diagnosis.checks.cpu;

import static io.kubepods.diagnosis.HumanUnits.cores;
import static io.kubepods.diagnosis.HumanUnits.percent;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Raise;
import io.kubepods.diagnosis.Trait;
import io.kubepods.diagnosis.checks.IoWait;
import io.kubepods.diagnosis.checks.ListenOverflows;
import io.kubepods.diagnosis.checks.host.CpuStolen;
import io.kubepods.measure.needs.Resource;
import io.kubepods.measure.node.Measurements;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

public final class CpuContention implements Check {
    private static final double MIN_EXCESS_CORES = 0.05;
    private static final int MAX_NEIGHBOURS = 3;

    /** An idle container has no share of waiting. */
    private static final double IDLE_CORES = 0.001;

    @Override
    public Kind kind() {
        return new Kind(
                        "cpu_contention",
                        Scope.RUNNING_CONTAINER,
                        "In at least a quarter of the last minute, the container waited for CPUs that others used. Throttling does not count. If steal time explains it, that is reported instead.",
                        "Raise `requests.cpu`, which decides its share of a busy node, or limit the pods that use more than they request.",
                        Set.of(ListenOverflows.class))
                .with(Trait.SLOWS_PROGRAM, Trait.OF_NODE);
    }

    @Override
    public Result run(Facts facts) {
        Measurements measured = facts.measured();
        Double share = measured.cpu().contention();
        if (share == null) {
            return unknown(measured);
        }
        if (!CpuStolen.waitsForNeighbours(measured)) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("waited " + percent(share) + " of the time for CPUs that others used")
                .severity(60 * share)
                .evidence(facts.end() == null ? neighbours(facts.neighbours()) : "")
                .fix(Raise.request(Resource.CPU))
                .lacks(Problem.CPU));
    }

    private static Result unknown(Measurements measured) {
        Double cores = measured.cpu().cores();
        if (measured.ioWait() == null) {
            return IoWait.NO_PRESSURE;
        }
        return cores != null && cores < IDLE_CORES ? Result.FINE : Result.unknown("waits for CPU", "no value yet");
    }

    private static String neighbours(List<Facts.Neighbour> all) {
        List<String> busiest = all.stream()
                .filter(each -> excess(each) >= MIN_EXCESS_CORES)
                .sorted(Comparator.comparingDouble(CpuContention::excess).reversed())
                .limit(MAX_NEIGHBOURS)
                .map(each -> each.pod() + " uses " + cores(each.cores()) + " and requests "
                        + (each.requestCores() == 0 ? "none" : cores(each.requestCores())))
                .toList();
        return busiest.isEmpty()
                ? "No other pod is known to use much more than it requests. Look at this pod's other containers and at system services."
                : "Furthest above their requests: " + String.join("; ", busiest) + ".";
    }

    private static double excess(Facts.Neighbour pod) {
        return pod.cores() - pod.requestCores();
    }
}
