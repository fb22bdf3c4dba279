package io.kubepods.diagnosis.checks.cpu;

import static io.kubepods.diagnosis.HumanUnits.cores;

import io.kubepods.diagnosis.Facts;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the pods that used the CPUs for which a container waited. */
final class BusyNeighbours {
    private static final int MAX_NAMED = 3;
    private static final double MIN_EXCESS_CORES = 0.05;

    /** A pod within its request is named only if it used so many cores more than twice its average. */
    private static final double MIN_BURST_CORES = 0.25;

    private static final String NONE =
            "No other pod is known to use much more than it requests. Look at this pod's other containers and at system services.";

    private record Busy(Facts.Neighbour pod, double used) {
        double excess() {
            return used - pod.requestCores();
        }

        String request() {
            return pod.requestCores() == 0 ? "none" : cores(pod.requestCores());
        }
    }

    private BusyNeighbours() {}

    /** By the last minute. */
    static String onAverage(List<Facts.Neighbour> all) {
        String above = aboveRequests(all.stream().map(pod -> new Busy(pod, pod.cores())), " uses ");
        return above.isEmpty() ? NONE : "Furthest above their requests: " + above + ".";
    }

    /** By the seconds in which the node was short of CPU. A pod may use what it requests, so such a pod is only an explanation. */
    static String inShortages(List<Facts.Neighbour> all) {
        List<Busy> busy = all.stream().map(BusyNeighbours::inShortage).toList();
        String above = aboveRequests(busy.stream(), " used ");
        if (!above.isEmpty()) {
            return "Above their requests at those moments: " + above + ".";
        }
        return busy.stream()
                .filter(each -> each.excess() <= 0 && each.used >= 2 * each.pod.cores() + MIN_BURST_CORES)
                .max(Comparator.comparingDouble(Busy::used))
                .map(each -> each.pod.pod() + " was busy at those moments, but it stayed within its request of "
                        + each.request() + ".")
                .orElse(NONE);
    }

    private static Busy inShortage(Facts.Neighbour pod) {
        return new Busy(
                pod,
                pod.running().stream()
                        .flatMap(each -> Stream.ofNullable(each.cpu().coresInShortage()))
                        .mapToDouble(each -> each)
                        .sum());
    }

    private static String aboveRequests(Stream<Busy> pods, String verb) {
        return pods.filter(each -> each.excess() >= MIN_EXCESS_CORES)
                .sorted(Comparator.comparingDouble(Busy::excess).reversed())
                .limit(MAX_NAMED)
                .map(each -> each.pod.pod() + verb + cores(each.used) + " and requests " + each.request())
                .collect(Collectors.joining("; "));
    }
}
