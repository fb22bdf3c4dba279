package io.kubepods.agent.view;

import io.kubepods.agent.text.SafeText;
import io.kubepods.audit.Audit;
import io.kubepods.kubelet.Resize;
import io.kubepods.report.PodReport;
import io.kubepods.report.Reason;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The explanation of one pod as text.
 *
 * <pre>
 * shop/order-api  uid 5f0c…  Burstable
 * Burstable, because container api has a CPU request of 100m, but a limit of 200m.
 * When memory is short: evicted as number 1 of 12.
 *
 * Container api
 *   FILE        ASKED               EXPECTED       KERNEL SAYS    VERDICT
 *   cpu.max     limits.cpu 200m     20000 100000   20000 100000   as asked
 * </pre>
 */
public final class ExplainText {

    private static final int MAX_TERMINATIONS = 3;

    private final StringBuilder text = new StringBuilder();

    private ExplainText() {}

    public static String of(PodReport pod) {
        ExplainText text = new ExplainText();
        text.title(pod);
        text.trouble(pod);
        if (!pod.hasEnded()) {
            text.spec(pod);
        }
        text.recommended(pod);
        return text.text.toString();
    }

    /** Without what {@link PodPage} shows in another way. */
    static String details(PodReport pod) {
        ExplainText text = new ExplainText();
        text.title(pod);
        text.spec(pod);
        return text.text.toString();
    }

    /** The sentences about what went wrong or holds the pod back. */
    public static List<String> problems(PodReport pod) {
        ExplainText text = new ExplainText();
        text.trouble(pod);
        differences(pod).forEach(text::line);
        return text.text.toString().lines().toList();
    }

    /** The findings, or the whole spec against the kernel's files, and then the recommended resources. */
    public static String background(PodReport pod, boolean withSpec) {
        ExplainText text = new ExplainText();
        if (withSpec) {
            text.line("");
            text.spec(pod);
        } else {
            pod.containers()
                    .forEach(container -> container
                            .findings()
                            .forEach(found -> text.line("Finding in container " + container.container() + ": "
                                    + Sentences.of(found.sentence()))));
        }
        text.recommended(pod);
        return text.text.toString();
    }

    private void title(PodReport pod) {
        PodReport.Qos qos = pod.qos();
        String qosClass = Stream.of(qos.computed(), qos.status(), qos.directory())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
        line(pod.podPath() + "  uid " + pod.uid() + "  " + (pod.hasEnded() ? "not running" : qosClass));
    }

    private void trouble(PodReport pod) {
        limits(pod).forEach(this::line);
        pod.terminations().stream()
                .limit(MAX_TERMINATIONS)
                .forEach(
                        end -> line(end.time().truncatedTo(ChronoUnit.SECONDS) + " " + TerminationSentences.line(end)));
        otherOoms(pod).forEach(oom -> line(oom.time() + " " + Sentences.of(oom.sentence())));
    }

    /** Older agents and their state files have OOMs, but no terminations. */
    static List<PodReport.Oom> otherOoms(PodReport pod) {
        return pod.terminations().stream().anyMatch(end -> end.oomCause() != null) ? List.of() : pod.ooms();
    }

    /** The files that differ from the spec, one in each sentence. */
    static List<String> differences(PodReport pod) {
        return Stream.concat(
                        differences("the pod", pod.files()),
                        pod.containers().stream()
                                .flatMap(each -> differences("container " + each.container(), each.files())))
                .toList();
    }

    private static Stream<String> differences(String owner, List<PodReport.FileCheck> files) {
        return files.stream()
                .filter(ExplainText::isDifferent)
                .map(file -> file.file().fileName() + " of " + owner + " is " + file.kernel() + ", but should be "
                        + dash(file.expected()) + ".");
    }
    /** Says what holds the pod back, and which containers were restarted or are not running. */
    static List<String> limits(PodReport pod) {
        List<String> sentences = new ArrayList<>();
        pod.limits().forEach(limit -> sentences.add(Sentences.of(limit)));
        if (pod.unattributedMemory() != null) {
            sentences.add(Sentences.of(pod.unattributedMemory()));
        }
        if (pod.resize() == Resize.INFEASIBLE) {
            sentences.add(
                    "The kubelet has rejected a resize as infeasible on this node, and will not try again. The old values still apply:"
                            + " undo the resize, or replace the pod.");
        }
        for (PodReport.Restarts container : pod.restarts()) {
            int count = container.restarts();
            boolean isRunning = container.running() == null || container.running();
            sentences.add("Container " + container.container() + (isRunning ? "" : " is not running")
                    + (isRunning || count == 0 ? "" : " and")
                    + (count == 0 ? "" : " was restarted " + (count == 1 ? "once" : count + " times")) + ".");
        }
        if (pod.droppedUntil() != null) {
            sentences.add(dropped(pod.droppedUntil()));
        }
        return sentences;
    }

    static String dropped(Instant until) {
        return "An abnormal end up to " + until.truncatedTo(ChronoUnit.SECONDS)
                + " may be missing: the agent had too many, and dropped some.";
    }

    private void spec(PodReport pod) {
        PodReport.Qos qos = pod.qos();
        if (pod.specUnknown() != null) {
            line(Sentences.of(pod.specUnknown()));
        }
        if (qos.why() != null) {
            line(Sentences.of(qos.why()));
        }
        mismatch(qos.computed(), qos.status(), "The API server reports QoS class");
        mismatch(qos.computed(), qos.directory(), "The pod's cgroup belongs to QoS class");
        pod.refused().forEach(this::line);
        if (pod.resize().isUnderWay() && pod.resize() != Resize.INFEASIBLE) {
            line("A resize is " + (pod.resize() == Resize.PENDING ? "pending" : "in progress")
                    + ": files may differ from the spec until it is done.");
        }
        line(
                pod.evictionRank() != null
                        ? "When memory is short: evicted as number " + pod.evictionRank() + " of " + pod.evictionRanks()
                                + "."
                        : "When memory is short: not evicted, or unknown.");
        line("");
        line("Pod");
        files(pod.files());
        for (PodReport.Container container : pod.containers()) {
            line("");
            line("Container " + container.container());
            files(container.files());
            if (container.oomScoreAdj() != null) {
                line("  oom_score_adj " + Sentences.of(container.oomScoreAdj()));
            }
            if (container.oomRank() != null) {
                line("  When the node is out of memory: killed as number " + container.oomRank() + " of "
                        + container.oomRanks() + ".");
            }
            for (PodReport.Found finding : container.findings()) {
                line("  Finding " + finding.finding().label() + ": " + Sentences.of(finding.sentence()));
            }
        }
    }

    private void recommended(PodReport pod) {
        if (pod.isOfOlderAgent()) {
            line("");
            line(
                    "This older agent knows OOM kills, but no other ends. Its recommended resources may be too low, and are not shown.");
            return;
        }
        if (pod.recommended().isEmpty()
                && !pod.hasEnded()
                && !pod.terminations().isEmpty()) {
            line("");
            line("No recommended resources yet. They take ten minutes without a restart.");
        }
        for (PodReport.Recommended container : pod.recommended()) {
            line("");
            line("Container " + container.container());
            AdviceText.block(container).forEach(this::line);
        }
    }

    private void mismatch(@Nullable String own, @Nullable String other, String words) {
        if (own != null && other != null && !own.equals(other)) {
            line(words + " " + other + ", which does not match the spec.");
        }
    }

    private void files(List<PodReport.FileCheck> files) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("FILE", "ASKED", "EXPECTED", "KERNEL SAYS", "VERDICT"));
        List<PodReport.FileCheck> differencesFirst = new ArrayList<>(files);
        differencesFirst.sort(Comparator.comparing(file -> !isDifferent(file)));
        for (PodReport.FileCheck file : differencesFirst) {
            rows.add(List.of(
                    file.file().fileName(),
                    dash(file.asked()),
                    dash(file.expected()),
                    Objects.toString(file.kernel(), "-"),
                    AuditSentences.verdict(file)));
        }
        StringBuilder format = new StringBuilder();
        for (int i = 0; i < rows.get(0).size(); i++) {
            int column = i;
            int width = rows.stream()
                    .mapToInt(row -> row.get(column).length())
                    .max()
                    .orElse(0);
            format.append("  %-").append(width).append('s');
        }
        rows.forEach(row -> line(String.format(format.toString(), row.toArray()).stripTrailing()));
    }

    private static boolean isDifferent(PodReport.FileCheck file) {
        return file.verdict() == Audit.Verdict.DRIFT || file.verdict() == Audit.Verdict.DIFFERS;
    }

    private static String dash(@Nullable Reason<?> reason) {
        return reason == null ? "-" : Sentences.of(reason);
    }

    private void line(String line) {
        text.append(SafeText.of(line)).append('\n');
    }
}
