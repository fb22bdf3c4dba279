package io.kubepods.agent.view;

import io.kubepods.diagnosis.report.NodeReport;
import io.kubepods.diagnosis.report.PodName;
import io.kubepods.diagnosis.report.TerminationReport;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the names of this node's pods and workloads in a text, so that a page can link to them. */
final class PodLinks {
    private static final Pattern NAME = Pattern.compile("(?<![\\w./-])[a-z0-9-]+/[a-z0-9.-]*[a-z0-9]");

    /** The node's pods, as NAMESPACE/NAME. */
    private final NavigableSet<String> pods;

    private final String ownPod;

    record Part(String text, boolean isPod) {}

    private PodLinks(NavigableSet<String> pods, String ownPod) {
        this.pods = pods;
        this.ownPod = ownPod;
    }

    /** Collects the pods of both reports. {@code ownPod} is the page's pod, which gets no link. */
    static PodLinks of(NodeReport node, TerminationReport terminations, String ownPod) {
        return new PodLinks(
                Stream.concat(node.containers().stream(), terminations.terminations().stream())
                        .map(PodName::podPath)
                        .collect(Collectors.toCollection(TreeSet::new)),
                ownPod);
    }

    List<Part> split(String text) {
        List<Part> parts = new ArrayList<>();
        int from = 0;
        for (MatchResult name : NAME.matcher(text)
                .results()
                .filter(each -> isLinked(each.group()))
                .toList()) {
            parts.add(new Part(text.substring(from, name.start()), false));
            parts.add(new Part(name.group(), true));
            from = name.end();
        }
        parts.add(new Part(text.substring(from), false));
        return parts;
    }

    /** Returns true for another pod, or a workload whose name starts a pod's name, as {@link PodSearch} accepts. */
    private boolean isLinked(String name) {
        String replica = pods.ceiling(name + "-");
        return !name.equals(ownPod) && (pods.contains(name) || (replica != null && replica.startsWith(name + "-")));
    }
}
