package io.kubepods.agent.support;

import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.model.kubelet.QuantityText;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the value to set from the places that show it. */
public final class PlacesOfValue {
    private PlacesOfValue() {}

    /** Returns the values of all fixes on a pod's page, and that of its block of resources. */
    public static Set<String> onPage(PodReport page, String container, String setting) {
        Stream<String> ofFixes = page.problems().stream()
                .filter(problem -> container.equals(problem.container()))
                .flatMap(problem -> problem.edits().stream())
                .filter(edit -> edit.field().equals(setting))
                .map(Edit::to);
        Stream<String> ofBlock = page.recommended().stream()
                .filter(block -> block.container().equals(container))
                .flatMap(block -> block.settings().stream())
                .filter(each -> each.setting().equals(setting))
                .flatMap(each -> Stream.ofNullable(each.recommended()));
        return Stream.concat(ofFixes, ofBlock).collect(Collectors.toSet());
    }

    /** Returns the value of a gauge kubepods_alert_recommended_* as in a spec, or +Inf. */
    public static String text(Sample gauge) {
        if (Double.isInfinite(gauge.value())) {
            return "+Inf";
        }
        return gauge.name().endsWith("cores")
                ? QuantityText.milliCpu(Math.round(1_000 * gauge.value()))
                : QuantityText.bytes(Math.round(gauge.value()));
    }
}
