package io.kubepods.plugin.print;

import io.kubepods.agent.text.SafeText;
import io.kubepods.agent.view.ProblemText;
import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.ProblemLine;
import io.kubepods.diagnosis.problems.checks.termination.Failed;
import io.kubepods.diagnosis.report.AlertReport;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.plugin.answers.NodeSummary;
import io.kubepods.plugin.answers.Overview;
import io.kubepods.plugin.check.log.Excerpt;
import io.kubepods.plugin.fetch.Selection;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.objects.Destination;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The text of {@code explain} for a namespace, a node or the cluster. The first entries are complete, and the others as short as one screen requires. */
public record OverviewText(
        Terminal terminal, Destination destination, boolean isWide, int columns, Selection selection) {
    static final String NOT_COVERED =
            "Not covered: Ingresses, NetworkPolicies, meshes, DNS, RBAC, and wrong answers of programs.";

    private static final String LABEL = "  %-11s";
    private static final int MAX_COLUMNS = 100;

    /** The lines for the entries. They leave room for the first and last lines on a screen of 50. */
    private static final int LINES_OF_ENTRIES = 44;

    private static final int MAX_ENTRIES = 10;
    private static final int MAX_NAMES = 4;
    private static final int MAX_ALERTS = 2;

    public OverviewText {
        columns = Math.min(MAX_COLUMNS, columns);
    }

    public void print(Overview overview) {
        ProblemText text = new ProblemText(columns, overview.time(), List.of());
        NodeSummary node = overview.node();
        List<String> ofNode = node == null ? List.of() : NodeText.of(node, text);
        ofNode.forEach(terminal::line);
        List<String> alerts = alerts(overview, text);
        String pods = HumanUnits.count(overview.pods(), "pod") + selection.words();
        if (overview.causes().isEmpty()) {
            terminal.line(
                    overview.alerts().isEmpty()
                            ? "No problem found in " + pods + "."
                            : "Nothing is wrong in " + pods + " at this moment.");
            terminal.line(NOT_COVERED);
        } else {
            terminal.line(HumanUnits.count(overview.causes().size(), "cause") + " of trouble among " + pods + ".");
            entries(overview.causes(), text, LINES_OF_ENTRIES - ofNode.size() - alerts.size());
        }
        alerts.forEach(terminal::line);
        if (overview.recovered() > 0) {
            terminal.line("Left out: earlier failures of " + HumanUnits.count(overview.recovered(), "pod")
                    + ". The command incidents lists them.");
        }
        if (!overview.notChecked().isEmpty()) {
            text.wrapped("Not checked: ", String.join("; ", overview.notChecked()) + ".")
                    .forEach(terminal::line);
        }
        new ClusterText(terminal, isWide).coverage(overview.coverage());
    }

    /** Lists the open alerts. For one node, its own alert gets its sentence, as no entry has the culprit's value. */
    private List<String> alerts(Overview overview, ProblemText text) {
        List<String> lines = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (Overview.OpenAlert each : overview.alerts()) {
            AlertReport alert = each.alert();
            if (alert.pod() == null && overview.node() != null) {
                lines.addAll(text.wrapped("Alert: ", alert.sentence()));
            } else {
                names.add(alert.name() + " (" + (alert.pod() == null ? "node/" + each.node() : alert.podPath()) + ")");
            }
        }
        if (!names.isEmpty()) {
            lines.addAll(
                    text.wrapped("Open alerts: ", ClusterText.names(names, isWide ? Integer.MAX_VALUE : MAX_ALERTS)));
        }
        return lines;
    }

    /** Prints the entries in full as long as the lines last, and the others in short. Then names the next command. */
    private void entries(List<Overview.Entry> all, ProblemText text, int lines) {
        List<Overview.Entry> shown = all.subList(0, isWide ? all.size() : Math.min(all.size(), MAX_ENTRIES));
        int spareLines = lines
                - shown.stream()
                        .mapToInt(each ->
                                1 + lines(each, text, /* isComplete= */ false).size())
                        .sum();
        for (Overview.Entry entry : shown) {
            spareLines -= lines(entry, text, /* isComplete= */ true).size()
                    - lines(entry, text, /* isComplete= */ false).size();
            terminal.line("");
            terminal.problems(lines(entry, text, isWide || spareLines >= 0), List.of(entry.problem()));
        }
        terminal.line(shown.size() == all.size() ? "" : "… and " + (all.size() - shown.size()) + " more (-o wide)");
        ObjectRef subject = all.getFirst().subject();
        ObjectRef first = subject.kind().equals("ResourceQuota") || subject.equals(ObjectRef.node(selection.node()))
                ? all.getFirst().example()
                : subject;
        terminal.line("Details: "
                + (first.namespace().isEmpty()
                        ? destination.plugin("explain", shortName(first))
                        : destination.plugin("explain", shortName(first), "-n", first.namespace())));
    }

    /** Formats an entry. The short form has at most one line of evidence or log, and no suspicion. */
    private List<String> lines(Overview.Entry entry, ProblemText text, boolean isComplete) {
        Problem problem = entry.problem();
        List<String> lines = new ArrayList<>(text.wrapped("", "  ", title(entry, text.now())));
        BiConsumer<String, List<String>> add = (label, sentences) -> {
            for (int i = 0; i < sentences.size(); i++) {
                String start = LABEL.formatted(i == 0 ? label : "");
                lines.addAll(
                        isComplete
                                ? text.wrapped(start, sentences.get(i))
                                : List.of(Terminal.cut(start + sentences.get(i), columns)));
            }
        };
        if (isComplete) {
            add.accept("Evidence", problem.evidence());
            add.accept(
                    "Log",
                    problem.resource() == null
                            ? problem.log()
                            : List.of()); // a log rarely explains a lack of CPU or memory
            add.accept("Suspicion", Stream.ofNullable(problem.suspicion()).toList());
        } else if (problem.id().equals(Failed.ID) && !problem.log().isEmpty()) {
            add.accept("Log", List.of(Excerpt.headline(problem.log())));
        } else {
            add.accept(
                    "Evidence",
                    problem.evidence().isEmpty() ? List.of() : List.of(String.join(" ", problem.evidence())));
        }
        if (!entry.affected().isEmpty()) {
            lines.addAll(text.wrapped(
                    LABEL.formatted("Affects"),
                    ClusterText.names(
                            entry.affected().stream().map(this::name).toList(),
                            isWide ? Integer.MAX_VALUE : MAX_NAMES)));
        }
        if (!problem.fix().isEmpty()) { // never cut, because its last sentences may be warnings
            lines.addAll(text.wrapped(LABEL.formatted("Fix"), problem.fix()));
        }
        problem.commands().forEach(command -> lines.add(LABEL.formatted("") + SafeText.of(command)));
        return lines;
    }

    private String title(Overview.Entry entry, Instant now) {
        Problem problem = entry.problem();
        boolean isOwnProblem = !entry.subject().equals(problem.cause().object())
                && !entry.subject().kind().equals("Node");
        String state = entry.isOutage() && selection.node().isEmpty() ? " (outage)" : "";
        if (!isOwnProblem && problem.cause().is(Cause.Kind.SERVICE)) {
            return name(entry.subject()) + state + ": reaches no ready pod, so "
                    + entry.example().name() + " fails";
        }
        if (!isOwnProblem) {
            String example = entry.example().isPod()
                    ? HumanUnits.count(entry.pods(), "pod") + ", such as "
                            + entry.example().name() + ": "
                    : "";
            return name(entry.subject()) + state + ": " + example + ProblemLine.title(problem, now);
        }
        return name(entry.subject()) + state + (problem.container() == null ? "" : ", container " + problem.container())
                + ": " + ProblemLine.title(problem, now);
    }

    private String name(ObjectRef object) {
        return shortName(object)
                + (List.of("", selection.namespace()).contains(object.namespace()) ? "" : " in " + object.namespace());
    }

    private static String shortName(ObjectRef object) {
        return switch (object.kind()) {
            case "Pod", "Node" -> object.kind().toLowerCase(Locale.ROOT) + "/" + object.name();
            case "Service" -> "svc/" + object.name();
            case "ResourceQuota" -> "quota/" + object.name();
            default -> Target.shortName(new Workload(object.kind(), object.name()));
        };
    }
}
