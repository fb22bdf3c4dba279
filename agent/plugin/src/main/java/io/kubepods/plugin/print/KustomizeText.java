package io.kubepods.plugin.print;

import io.kubepods.plugin.advise.WorkloadAdvice;
import io.kubepods.plugin.advise.WorkloadAdvice.Container;
import io.kubepods.plugin.advise.WorkloadAdvice.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/** The output of {@code advise -o kustomize}: one file with a Kustomize component. {@link Terminal} keeps each comment on its line. */
public record KustomizeText(Terminal terminal) {
    private static final YAMLMapper YAML = YAMLMapper.builder()
            .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER, YAMLWriteFeature.SPLIT_LINES)
            .build();

    /** Prints the component. The notes and the gaps, which name nodes without an answer, also go to stderr. */
    public void print(WorkloadAdvice.Report report, List<String> gaps) {
        List<String> remarks = new ArrayList<>(report.coverage().notes());
        remarks.addAll(gaps);
        remarks.forEach(terminal::error);
        comment("Written by kubectl kubepods advise -o kustomize. List this directory under components in an overlay.");
        comment("These values replace those of the base. The next run keeps them, unless it recommends other ones.");
        remarks.forEach(this::comment);
        terminal.line("apiVersion: kustomize.config.k8s.io/v1alpha1");
        terminal.line("kind: Component");
        terminal.line(report.workloads().stream().anyMatch(KustomizeText::hasPatch) ? "patches:" : "patches: []");
        report.workloads().stream()
                .sorted(Comparator.comparing(WorkloadText::name)) // a stable order keeps the differences in git small
                .forEach(this::printWorkload);
    }

    private static boolean hasPatch(WorkloadAdvice workload) {
        return workload.patch() != null && !workload.patch().isEmpty();
    }

    private void printWorkload(WorkloadAdvice workload) {
        List<String> reasons = reasons(workload);
        if (reasons.isEmpty() && !hasPatch(workload)) {
            return;
        }
        terminal.line("");
        comment(WorkloadText.name(workload)
                + (workload.patch() == null ? " cannot be patched. Change it by hand." : ""));
        reasons.forEach(reason -> comment("  " + reason));
        workload.notes().forEach(note -> comment("  " + note));
        if (reasons.isEmpty()) {
            comment("  Unchanged since an earlier run.");
        }
        if (hasPatch(workload)) {
            printPatch(workload, Objects.requireNonNull(workload.patch()));
        }
    }

    private static List<String> reasons(WorkloadAdvice workload) {
        List<String> reasons = new ArrayList<>();
        for (Container container : workload.containers()) {
            for (Setting setting : container.settings()) {
                String change = setting.isChanged()
                        ? " from " + Objects.toString(setting.now(), "none") + " to " + setting.recommended()
                        : " stays";
                if (setting.isChanged() || setting.blocked() != null) {
                    reasons.add(WorkloadText.name(container) + ", " + setting.setting() + change + ": "
                            + WorkloadText.reason(setting) + ".");
                }
            }
        }
        return reasons;
    }

    /**
     * Prints a patch with a target, which does not fail if the overlay lacks the workload. The target's name and
     * namespace are regular expressions. A base often has no namespace yet, which counts as default.
     */
    private void printPatch(WorkloadAdvice workload, JsonNode patch) {
        terminal.line("- target:");
        terminal.line("    kind: " + workload.kind());
        terminal.line("    name: " + quoted(workload.name().replace(".", "[.]")));
        terminal.line("    namespace: " + quoted(workload.namespace() + "|default"));
        terminal.line("  patch: |");
        YAML.writeValueAsString(patch).lines().forEach(line -> terminal.line("    " + line));
    }

    private static String quoted(String text) {
        return JsonMapper.shared().writeValueAsString(text);
    }

    /** Prints a comment. Replaces U+FFFE and U+FFFF, which YAML forbids even there. */
    private void comment(String text) {
        terminal.line("# " + text.replaceAll("[\\x{FFFE}\\x{FFFF}]", "?"));
    }
}
