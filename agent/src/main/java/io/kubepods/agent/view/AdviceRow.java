package io.kubepods.agent.view;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.report.AdviceReport.Container;
import io.kubepods.diagnosis.report.AdviceReport.Setting;
import io.kubepods.diagnosis.sizing.ResourceSetting.Change;
import io.kubepods.model.Code;
import io.kubepods.model.kubelet.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A row of the page "Recommended resources". A note about the container has only the last column. */
record AdviceRow(String field, String current, String recommended, String why) {
    /** Returns the rows for one kind of change. A reason that equals the previous row's is not repeated. */
    static List<AdviceRow> of(Container container, Code<Change> change) {
        List<AdviceRow> rows = new ArrayList<>();
        String previousWhy = "";
        for (Setting setting : AdviceText.listed(container, change)) {
            String why = setting.is(Change.LOWER) && setting.need() != null
                    ? setting.need() + " would have been enough so far"
                    : AdviceText.reason(setting);
            rows.add(new AdviceRow(
                    setting.setting(),
                    Objects.toString(setting.now(), "none"),
                    recommended(setting),
                    why.equals(previousWhy) ? "the same reason" : why));
            previousWhy = why;
        }
        AdviceText.notes(container, change).forEach(note -> rows.add(new AdviceRow("", "", "", note)));
        return rows;
    }

    /** Returns the new value, or what to do instead if the node cannot spare more. */
    private static String recommended(Setting setting) {
        if (!AdviceText.isKept(setting)) {
            return Objects.toString(setting.recommended(), "none");
        }
        if (!setting.isBecauseOf(Basis.Kind.NODE_SIZE)) {
            return "no change";
        }
        return setting.setting().endsWith(Resource.CPU.limitName) ? "more replicas" : "a larger node";
    }
}
