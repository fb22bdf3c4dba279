package io.kubepods.agent.view;

import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.measure.audit.Audit;
import io.kubepods.model.kubelet.Resize;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A pod's spec against the kernel's files, as text.
 *
 * <pre>
 * Burstable, because container api has a CPU request of 100m, but a limit of 200m.
 * If the node runs short of memory, it is number 1 of 12 to be evicted.
 *
 * Container api
 *   FILE        ASKED               EXPECTED       KERNEL SAYS    VERDICT
 *   cpu.max     limits.cpu 200m     20000 100000   20000 100000   as asked
 * </pre>
 */
public final class SpecText {
    private final List<String> lines = new ArrayList<>();

    private SpecText() {}

    public static List<String> of(PodReport pod) {
        SpecText text = new SpecText();
        text.addSpec(pod);
        return text.lines;
    }

    /** Returns why the spec cannot be compared, and the files that differ. Each part begins with an empty line. */
    static List<String> differences(PodReport pod) {
        SpecText text = new SpecText();
        List<String> reasons = Stream.concat(Stream.ofNullable(pod.specUnknown()), pod.refused().stream())
                .toList();
        if (!reasons.isEmpty()) {
            text.addLine("");
            reasons.forEach(text::addLine);
        }
        text.addDifferentFiles("the pod", pod.files());
        pod.containers().forEach(each -> text.addDifferentFiles("container " + each.container(), each.files()));
        return text.lines;
    }

    private void addDifferentFiles(String owner, List<PodReport.FileCheck> files) {
        List<PodReport.FileCheck> different =
                files.stream().filter(SpecText::isDifferent).toList();
        if (!different.isEmpty()) {
            addLine("");
            addLine("Files of " + owner + " that differ from the spec");
            addFileTable(different);
        }
    }

    private void addSpec(PodReport pod) {
        PodReport.Qos qos = pod.qos();
        if (pod.specUnknown() != null) {
            addLine(pod.specUnknown());
        }
        if (qos.why() != null) {
            addLine(qos.why());
        }
        addQosMismatch(qos.computed(), qos.status(), "The API server reports QoS class");
        addQosMismatch(qos.computed(), qos.directory(), "The pod's cgroup belongs to QoS class");
        pod.refused().forEach(this::addLine);
        if (pod.resize().is(Resize.PENDING) || pod.resize().is(Resize.IN_PROGRESS)) {
            addLine("A resize is " + pod.resize().text().replace('_', ' ')
                    + ": files may differ from the spec until it is done.");
        } else if (pod.resize().in(Resize.class).isEmpty()) {
            addLine("The state of its resize is " + pod.resize() + ".");
        }
        addLine(
                pod.evictionRank() != null
                        ? "If the node runs short of memory, it is number " + pod.evictionRank() + " of "
                                + pod.evictionRanks() + " to be evicted."
                        : "It has no place in the order of evictions: it is critical, has ended, or its spec is unknown.");
        addLine("");
        addLine("Pod " + pod.uid());
        addFileTable(pod.files());
        for (PodReport.Container container : pod.containers()) {
            addLine("");
            addLine("Container " + container.container());
            addFileTable(container.files());
            if (container.oomScoreAdj() != null) {
                addLine("  oom_score_adj " + container.oomScoreAdj());
            }
            if (container.oomRank() != null) {
                addLine("  When the node is out of memory: killed as number " + container.oomRank() + " of "
                        + container.oomRanks() + ".");
            }
        }
    }

    private void addQosMismatch(@Nullable String computed, @Nullable String reported, String words) {
        if (computed != null && reported != null && !computed.equals(reported)) {
            addLine(words + " " + reported + ", which does not match the spec.");
        }
    }

    private void addFileTable(List<PodReport.FileCheck> files) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("FILE", "ASKED", "EXPECTED", "KERNEL SAYS", "VERDICT"));
        List<PodReport.FileCheck> differencesFirst = new ArrayList<>(files);
        differencesFirst.sort(Comparator.comparing(file -> !isDifferent(file)));
        for (PodReport.FileCheck file : differencesFirst) {
            rows.add(List.of(
                    file.file().text(),
                    orDash(file.asked()),
                    orDash(file.expected()),
                    Objects.toString(file.kernel(), "-"),
                    AuditSentences.verdict(file)));
        }
        StringBuilder format = new StringBuilder();
        for (int i = 0; i < rows.getFirst().size(); i++) {
            int column = i;
            int width = rows.stream()
                    .mapToInt(row -> row.get(column).length())
                    .max()
                    .orElse(0);
            format.append("  %-").append(width).append('s');
        }
        rows.forEach(
                row -> addLine(String.format(format.toString(), row.toArray()).stripTrailing()));
    }

    private static boolean isDifferent(PodReport.FileCheck file) {
        return file.verdict().is(Audit.Verdict.DRIFT) || file.verdict().is(Audit.Verdict.DIFFERS);
    }

    private static String orDash(@Nullable String text) {
        return text == null ? "-" : text;
    }

    private void addLine(String line) {
        lines.add(line);
    }
}
