package io.kubepods.diagnosis.checks.host;

import static io.kubepods.diagnosis.HumanUnits.cores;

import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Trait;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.kubelet.PodResources;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

public final class CpuHog implements Check {
    public static final String ID = "cpu_hog";

    private static final double MIN_EXCESS_CORES = 0.25;
    private static final Duration START = Duration.ofMinutes(1);

    /** Of the CPU time that the whole node uses. */
    private static final double MIN_SHARE = 0.25;

    private static final String FIX =
            "If its work can wait, give it a CPU limit. Otherwise raise its requests.cpu to what it uses, so that the scheduler leaves room for it.";

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.POD,
                        "Other pods wait for CPUs, and this pod uses at least twice its request. The excess over its request must be at least 250m, and at least a"
                                + " quarter of the node's CPU use. A waiting pod can exceed its own request too. It does not count as a victim if its excess is at least half of this pod's excess."
                                + " A container does not count in its first minute.",
                        FIX)
                .with(Trait.HARMS_NODE);
    }

    @Override
    public Result run(Facts facts) {
        if (!facts.spec().isKnown()) {
            return Result.FINE;
        }
        double used = usedBy(facts.running().stream());
        double usedAfterStart = usedBy(facts.running().stream().filter(each -> isPastItsStart(each, facts)));
        double request = Math.max(0, PodResources.of(facts.spec()).requests().cpuMillis()) / 1e3;
        double excess = usedAfterStart - request;
        if (excess < Math.max(MIN_EXCESS_CORES, request) || excess < MIN_SHARE * usedByNode(facts, used)) {
            return Result.FINE;
        }
        List<String> victims = facts.neighbours().stream()
                .filter(pod -> pod.cores() - pod.requestCores() < excess / 2)
                .filter(pod -> pod.running().stream().anyMatch(CpuStolen::waitsForNeighbours))
                .map(Facts.Neighbour::pod)
                .toList();
        if (victims.isEmpty()) {
            return Result.FINE;
        }
        return Result.of(Problem.titled("uses far more CPU than it requests, while other pods wait")
                .severity(20)
                .evidence("It uses " + cores(used) + " and requests " + (request == 0 ? "none" : cores(request)) + ".")
                .evidence("Waiting for CPUs: " + Victims.listed(victims) + ".")
                .fix(FIX));
    }

    private static double usedBy(Stream<Measurements> containers) {
        return containers
                .flatMap(each -> Stream.ofNullable(each.cpu().cores()))
                .mapToDouble(each -> each)
                .sum();
    }

    /** Many programs need much more CPU for their start than afterwards. A container that the status does not show yet has just started. */
    private static boolean isPastItsStart(Measurements measured, Facts facts) {
        Instant since = facts.time().minus(START);
        return Stream.ofNullable(facts.pod())
                .flatMap(pod -> pod.containers().values().stream())
                .filter(each -> each.name().equals(measured.container()) && each.current() && each.exit() == null)
                .anyMatch(each -> each.startedAt() == null || !each.startedAt().isAfter(since));
    }

    private static double usedByNode(Facts facts, double own) {
        double ofPods = own
                + facts.neighbours().stream()
                        .mapToDouble(Facts.Neighbour::cores)
                        .sum();
        return facts.running().stream()
                .flatMap(each -> Stream.ofNullable(each.onHost().steal()))
                .map(machine -> Math.max(ofPods, machine.usedCores()))
                .findFirst()
                .orElse(ofPods);
    }
}
