package io.kubepods.diagnosis.report.reporter;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.report.AdviceReport.Setting;
import io.kubepods.diagnosis.sizing.ResourceSetting.Change;
import io.kubepods.model.Code;
import java.util.List;

/** Marks a recommended raise as optional if the fixes change only other settings of the same resource. */
final class OptionalRaises {
    private OptionalRaises() {}

    /** Returns a container's setting, marked as optional if the fixes change only other settings of its resource. */
    static Setting ofContainer(Setting setting, List<Problem> problems) {
        List<String> fixed = fixedFields(setting, problems);
        boolean isBesideFix = !fixed.isEmpty() && !fixed.contains(setting.setting());
        return setting.is(Change.RAISE) && isBesideFix ? optional(setting) : setting;
    }

    /**
     * Returns a setting of spec.resources, marked as optional if it only makes room for optional requests.
     *
     * @param ofContainers the settings of all containers, as {@link #ofContainer} returns them
     */
    static Setting ofPod(Setting setting, List<Setting> ofContainers, List<Problem> problems) {
        List<Setting> raisedRequests = ofContainers.stream()
                .filter(each -> each.is(Change.RAISE) && each.setting().equals("requests" + resource(setting)))
                .toList();
        boolean followsOptionalRequests = setting.isBecauseOf(Basis.Kind.SUM_OF_REQUESTS)
                && !raisedRequests.isEmpty()
                && raisedRequests.stream().allMatch(each -> each.isBecauseOf(Basis.Kind.BESIDE_FIX));
        boolean isInFix = fixedFields(setting, problems).contains(setting.setting());
        return followsOptionalRequests && !isInFix ? optional(setting) : setting;
    }

    /** Returns the fields of the setting's resource that the problems' fixes change. */
    private static List<String> fixedFields(Setting setting, List<Problem> problems) {
        return problems.stream()
                .flatMap(problem -> problem.edits().stream())
                .map(Edit::field)
                .filter(field -> field.endsWith(resource(setting)))
                .toList();
    }

    /** Returns ".cpu" or ".memory". */
    private static String resource(Setting setting) {
        return setting.setting().substring(setting.setting().lastIndexOf('.'));
    }

    private static Setting optional(Setting setting) {
        Basis reason = new Basis(Basis.Kind.BESIDE_FIX);
        return new Setting(
                setting.setting(),
                setting.now(),
                setting.recommended(),
                setting.need(),
                setting.change(),
                AdviceSentences.of(reason),
                Code.of(reason.kind()));
    }
}
