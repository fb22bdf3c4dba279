package io.kubepods.agent.view;

import io.kubepods.agent.text.SafeText;
import io.kubepods.diagnosis.HumanUnits;
import io.kubepods.report.PodReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The explanation of one pod as text: its problems, its spec against the kernel's files, and recommended resources. */
public final class ExplainText {
    private ExplainText() {}

    public static String of(PodReport pod, int columns) {
        Instant now = Objects.requireNonNullElseGet(pod.time(), Instant::now);
        List<String> lines = new ArrayList<>(List.of("Pod " + pod.podPath() + ": " + status(pod), ""));
        ProblemText text = new ProblemText(columns, now, pod.history());
        lines.addAll(text.of(ReportedProblems.withoutEvents(pod)));
        if (!pod.hasEnded()) {
            lines.addAll(text.reflowed(SpecText.of(pod)));
        }
        lines.addAll(text.reflowed(recommended(pod, "")));
        return lines.stream()
                        .map(SafeText::of)
                        .collect(Collectors.joining("\n"))
                        .stripTrailing() + "\n";
    }

    /** "running, 2 restarts" */
    static String status(PodReport pod) {
        int restarts =
                pod.restarts().stream().mapToInt(PodReport.Restarts::restarts).sum();
        return (pod.containers().isEmpty() ? "not running" : "running")
                + (restarts == 0 ? "" : ", " + HumanUnits.count(restarts, "restart"));
    }

    /**
     * Each container's block starts with an empty line.
     *
     * @param only the name of a container; "" for all
     */
    public static List<String> recommended(PodReport pod, String only) {
        return recommended(pod, only, AdviceText::block);
    }

    public static List<String> recommended(
            PodReport pod, String only, Function<PodReport.Recommended, List<String>> block) {
        if (pod.recommended().isEmpty()
                && !pod.hasEnded()
                && !pod.terminations().isEmpty()) {
            return List.of("", "No recommended resources yet. They take ten minutes without a restart.");
        }
        List<String> lines = new ArrayList<>();
        for (PodReport.Recommended container : pod.recommended()) {
            if (only.isEmpty() || only.equals(container.container())) {
                lines.add("");
                lines.add("Container " + container.container());
                lines.addAll(block.apply(container));
            }
        }
        return lines;
    }
}
