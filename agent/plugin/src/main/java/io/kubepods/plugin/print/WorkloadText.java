package io.kubepods.plugin.print;

import static io.kubepods.diagnosis.problems.HumanUnits.count;

import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.plugin.advise.WorkloadAdvice;
import io.kubepods.plugin.advise.WorkloadAdvice.Container;
import io.kubepods.plugin.advise.WorkloadAdvice.Setting;
import io.kubepods.plugin.objects.Destination;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Prints the text of {@code advise}.
 *
 * @param showsAll false to show only what should change
 */
public record WorkloadText(Terminal terminal, Destination destination, boolean showsAll) {
    public void print(WorkloadAdvice.Report report, String scope) {
        List<WorkloadAdvice> all = report.workloads();
        all.stream()
                .filter(each -> showsAll || each.containers().stream().anyMatch(this::isShown))
                .forEach(this::printWorkload);
        long unobserved = all.stream()
                .filter(each -> each.risk() == 0
                        && each.containers().stream().allMatch(container -> container.observedMinutes() == 0))
                .count();
        terminal.line(count(all.size(), "workload") + scope + ": "
                + all.stream().filter(each -> each.risk() > 0).count() + " too small"
                + (report.hasHistory()
                        ? ", "
                                + all.stream()
                                        .filter(each -> each.freedCores() > 0 || each.freedBytes() > 0)
                                        .count() + " with savings"
                        : "")
                + (unobserved == 0 ? "" : ", " + unobserved + " not observed yet") + "."
                + (showsAll ? "" : " -o wide shows all values."));
        if (!report.hasHistory()) {
            terminal.line("Values only rise, because lower ones need days of history from a store (--prometheus).");
        }
        all.stream()
                .filter(each -> each.patch() != null && !each.patch().isEmpty())
                .findFirst()
                .ifPresent(first -> terminal.line("For kubectl patch, add -o patch to: "
                        + destination.plugin("advise", name(first), "-n", first.namespace())));
    }

    /** Returns what {@code -o patch} cannot say: why the patch is empty, the notes, and the blocked values. */
    public static Stream<String> remarks(WorkloadAdvice workload) {
        boolean isObserved = workload.containers().stream().anyMatch(each -> each.observedMinutes() > 0);
        Stream<String> empty = Stream.ofNullable(workload.patch())
                .filter(patch -> patch.isEmpty())
                .map(_ -> isObserved || workload.risk() > 0
                        ? "Nothing to change. Leave out -o patch to see why."
                        : "No advice yet. It takes ten minutes without a restart.");
        return Stream.concat(
                Stream.concat(empty, workload.notes().stream()),
                workload.containers().stream()
                        .flatMap(container -> container.settings().stream()
                                .filter(each -> each.blocked() != null)
                                .map(each -> name(container) + ", " + each.setting() + ": " + reason(each) + ".")));
    }

    private void printWorkload(WorkloadAdvice workload) {
        terminal.heading(workload.namespace() + "/" + name(workload) + ", " + count(workload.pods(), "pod")
                + effect(workload.freedCores(), HumanUnits.cores(Math.abs(workload.freedCores())) + " CPU")
                + effect((double) workload.freedBytes(), HumanUnits.bytes(Math.abs(workload.freedBytes()))));
        workload.containers().stream().filter(this::isShown).forEach(container -> {
            long minutes = container.observedMinutes();
            terminal.line("  " + name(container)
                    + (minutes == 0 ? "" : ", observed for " + HumanUnits.duration(Duration.ofMinutes(minutes))));
            Terminal.table(container.settings().stream()
                            .filter(this::isShown)
                            .map(each -> List.of(
                                    each.setting(),
                                    Objects.toString(each.now(), "none")
                                            + (each.isChanged() ? " → " + each.recommended() : ""),
                                    reason(each)))
                            .toList())
                    .forEach(line -> terminal.line("    " + line));
            container.notes().stream().filter(_ -> showsAll).forEach(note -> terminal.line("    " + note));
        });
        workload.notes().forEach(note -> terminal.line("  " + note));
        terminal.line("");
    }

    private boolean isShown(Container container) {
        return showsAll || container.settings().stream().anyMatch(this::isShown);
    }

    private boolean isShown(Setting setting) {
        return showsAll || setting.isChanged() || setting.blocked() != null;
    }

    static String reason(Setting setting) {
        return (setting.blocked() == null ? "" : "it needs " + setting.blocked() + ", but ") + setting.reason();
    }

    private static String effect(double freed, String amount) {
        if (freed == 0) {
            return "";
        }
        return freed > 0 ? ", frees " + amount : ", needs " + amount + " more";
    }

    public static String name(WorkloadAdvice workload) {
        return workload.kind() + "/" + workload.name();
    }

    public static String name(Container container) {
        return container.container().isEmpty() ? "The pod's spec.resources" : "Container " + container.container();
    }
}
