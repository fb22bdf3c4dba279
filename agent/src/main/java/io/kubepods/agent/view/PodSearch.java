package io.kubepods.agent.view;

import io.kubepods.node.ContainerState;
import io.kubepods.node.NodeModel;
import io.kubepods.node.PodState;
import io.kubepods.oom.OomIncident;
import io.kubepods.report.PodReport;
import io.kubepods.report.PodReporter;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the pod that a user means by {@code [NAMESPACE/]NAME} or {@code NAMESPACE/NAME/CONTAINER}. */
public final class PodSearch {
    private static final int MAX_NAMES = 3;

    public static final class NotFoundException extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        final transient ApiError body;

        NotFoundException(String message, @Nullable List<String> nearest) {
            super(message);
            body = new ApiError(message, nearest);
        }
    }

    private PodSearch() {}

    /**
     * Explains a pod or one of its containers. Throws {@link NotFoundException} unless exactly one matches.
     *
     * @param ooms of all pods, the newest first
     */
    public static PodReport explain(NodeModel model, List<OomIncident> ooms, String asked) {
        String[] parts = asked.split("/", -1);
        List<PodState> pods = parts.length > 3 ? List.of() : matching(model, parts);
        if (pods.size() > 1) {
            throw new NotFoundException(
                    "There are " + pods.size() + " pods " + asked + " on this node; name one of them: "
                            + pods.stream()
                                    .limit(MAX_NAMES)
                                    .map(PodState::toString)
                                    .collect(Collectors.joining(", "))
                            + (pods.size() > MAX_NAMES ? ", …" : "."),
                    null);
        }
        if (pods.isEmpty()) {
            List<String> names =
                    model.shownPods().stream().map(PodState::toString).toList();
            throw notFound("pod " + asked, asked, names, model.podsProblem());
        }
        PodState pod = pods.get(0);
        PodReport report = PodReporter.report(model, pod, parts.length == 3 ? parts[2] : null, ooms);
        if (parts.length == 3
                && report.containers().isEmpty()
                && report.restarts().isEmpty()) {
            List<String> names = model.shownContainersOf(pod).stream()
                    .map(ContainerState::toString)
                    .toList();
            throw notFound("container " + parts[2] + " of " + pod, asked, names, "");
        }
        return report;
    }

    /**
     * Finds pods by name. The namespace is optional. So is the end that a Deployment or StatefulSet adds to its pods' names,
     * because a node usually has only one such pod.
     */
    private static List<PodState> matching(NodeModel model, String[] parts) {
        String name = parts.length == 1 ? parts[0] : parts[1];
        List<PodState> there = model.shownPods().stream()
                .filter(pod -> parts.length == 1 || pod.namespace().equals(parts[0]))
                .toList();
        List<PodState> named =
                there.stream().filter(pod -> pod.name().equals(name)).toList();
        return named.isEmpty() && !name.isEmpty()
                ? there.stream()
                        .filter(pod -> pod.name().startsWith(name + "-"))
                        .toList()
                : named;
    }

    /** @param problem why pods may be missing; "" if there is no known reason */
    private static NotFoundException notFound(String what, String asked, List<String> names, String problem) {
        List<String> nearest = NearestNames.of(asked, names);
        return new NotFoundException(
                "There is no " + (problem.isEmpty() ? "" : "known ") + what + " on this node"
                        + (nearest.isEmpty() ? "." : "; did you mean " + String.join(", ", nearest) + "?")
                        + (problem.isEmpty() ? "" : " " + problem),
                nearest);
    }
}
