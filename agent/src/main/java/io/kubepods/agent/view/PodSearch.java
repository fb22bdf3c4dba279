package io.kubepods.agent.view;

import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.diagnosis.report.reporter.PodReporter;
import io.kubepods.diagnosis.wiring.Diagnostics;
import io.kubepods.diagnosis.wiring.Reports;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.readers.Extra;
import io.kubepods.sampler.NodeSampler;
import io.kubepods.termination.Termination;
import io.kubepods.termination.Terminations;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the pod that a user means by {@code [NAMESPACE/]NAME} or {@code NAMESPACE/NAME/CONTAINER}. */
public final class PodSearch {
    private static final int MAX_NAMES = 3;

    public static final class NotFoundException extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        final transient ApiError body;

        /** True if the agent may have dropped the pod's records. */
        final boolean isInDoubt;

        NotFoundException(String message, @Nullable List<String> nearest, boolean isInDoubt) {
            super(message);
            this.isInDoubt = isInDoubt;
            body = new ApiError(message, nearest);
        }
    }

    private PodSearch() {}

    /** Explains a pod or one of its containers. Throws {@link NotFoundException} unless exactly one matches. */
    public static PodReport explain(Diagnostics diagnostics, String asked) {
        NodeSampler sampler = diagnostics.sampler();
        return sampler.sample(
                Extra.OF_DIAGNOSIS,
                model -> sampler.terminations(ends -> explain(model, ends, diagnostics.reports(), asked)));
    }

    private static PodReport explain(NodeModel model, Terminations terminations, Reports reports, String asked) {
        String[] parts = asked.strip().replaceFirst("/$", "").split("/", -1);
        Map<String, PodState> running = new LinkedHashMap<>();
        model.shownPods().forEach(pod -> running.put(pod.toString(), pod));
        Map<String, List<Termination>> terminated = terminations.log().detailed().stream()
                .filter(termination -> !termination.pod().isEmpty())
                .collect(Collectors.groupingBy(
                        termination -> termination.namespace() + "/" + termination.pod(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        List<String> pods = parts.length > 3 ? List.of() : matching(running.keySet(), terminated.keySet(), parts);
        if (pods.size() > 1) {
            throw ambiguous(asked, pods);
        }
        if (pods.isEmpty()) {
            List<String> names = Stream.concat(running.keySet().stream(), terminated.keySet().stream())
                    .distinct()
                    .toList();
            Instant dropped = parts.length < 2 ? null : PodReporter.droppedUntil(parts[0], parts[1], terminations);
            throw dropped != null
                    ? perhapsDropped(asked, dropped)
                    : notFound("pod " + asked, asked, names, model.podsProblem());
        }
        String onlyContainer = parts.length == 3 ? parts[2] : null;
        PodState pod = running.get(pods.getFirst());
        if (pod == null) {
            List<Termination> ends = terminated.getOrDefault(pods.getFirst(), List.of()).stream()
                    .filter(termination -> onlyContainer == null || termination.concerns(onlyContainer))
                    .toList();
            if (ends.isEmpty()) {
                throw notFound("container " + onlyContainer + " of " + pods.getFirst(), asked, pods, "");
            }
            return reports.withAlerts(
                    node -> PodReporter.ended(node, ends, onlyContainer, terminations), onlyContainer);
        }
        PodReport report = reports.withAlerts(
                node -> PodReporter.report(node, pod, onlyContainer, terminations)
                        .listening(reports.listeners(pod)),
                onlyContainer);
        boolean isUnknownContainer = onlyContainer != null
                && report.containers().isEmpty()
                && report.restarts().isEmpty()
                && report.terminations().stream()
                        .allMatch(termination -> termination.containers().isEmpty());
        if (isUnknownContainer) {
            List<String> names = model.shownContainersOf(pod).stream()
                    .map(ContainerState::toString)
                    .toList();
            throw notFound("container " + parts[2] + " of " + pod, asked, names, "");
        }
        return report;
    }

    private static NotFoundException ambiguous(String asked, List<String> pods) {
        String message = "There are " + pods.size() + " pods " + asked + " on this node; name one of them: "
                + pods.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (pods.size() > MAX_NAMES ? ", …" : ".");
        return new NotFoundException(message, /* nearest= */ null, /* isInDoubt= */ false);
    }

    private static NotFoundException perhapsDropped(String asked, Instant droppedUntil) {
        String message = "There is no known pod " + asked + " on this node. An abnormal termination up to "
                + droppedUntil.truncatedTo(ChronoUnit.SECONDS)
                + " may be missing: the agent had too many, and dropped some.";
        return new NotFoundException(message, /* nearest= */ null, /* isInDoubt= */ true);
    }

    /**
     * Finds pods by name. The namespace is optional. So is the suffix that a Deployment or StatefulSet adds, because a
     * node usually has only one such pod. Exact names win over prefixes, and then running pods over terminated ones.
     */
    private static List<String> matching(Set<String> running, Set<String> terminated, String[] parts) {
        String name = parts.length == 1 ? "[^/]*/" + Pattern.quote(parts[0]) : Pattern.quote(parts[0] + "/" + parts[1]);
        return Stream.of(name, name + "-.*")
                .map(pattern -> Pattern.compile(pattern).asMatchPredicate())
                .flatMap(matches -> Stream.of(running, terminated)
                        .map(pods -> pods.stream().filter(matches).toList()))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** Returns the error with similar names. {@code problem} says why pods may be missing, or is "". */
    private static NotFoundException notFound(String what, String asked, List<String> names, String problem) {
        List<String> nearest = NearestNames.of(asked, names);
        return new NotFoundException(
                "There is no " + (problem.isEmpty() ? "" : "known ") + what + " on this node"
                        + (nearest.isEmpty() ? "." : "; did you mean " + String.join(", ", nearest) + "?")
                        + (problem.isEmpty() ? "" : " " + problem),
                nearest,
                /* isInDoubt= */ false);
    }
}
