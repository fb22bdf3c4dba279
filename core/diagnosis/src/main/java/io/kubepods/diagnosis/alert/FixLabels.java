package io.kubepods.diagnosis.alert;

import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.Resources;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a fix that follow from the pod's spec. They are equal for all replicas, so they can be labels of an alert. "" stands for a missing label. The
 * components are stored in the state file.
 *
 * @param request the container's current request, if the fix raises that request
 * @param also the other fields that must rise to the same value as the setting, such as the request of a Guaranteed pod
 * @param toOldLimit the field that rises to the limit of an OOM kill
 * @param option the whole option of a runtime, such as {@code GOMAXPROCS=2}
 * @param hasNoRoom true if the node is too small for a higher memory limit. For CPU, {@link ValueToSet} says this instead
 * @param hasExecProbe true if an exec probe uses the CPU limit that must rise; otherwise null
 */
public record FixLabels(
        String request,
        String also,
        String toOldLimit,
        String option,
        boolean hasNoRoom,
        @Nullable Boolean hasExecProbe) {
    public static final FixLabels NONE = new FixLabels("", "", "", "", false, null);

    /** Returns the labels for a problem's fix. {@code oomLimit} is the limit that an OOM kill has hit, or "". */
    static FixLabels of(Problem withValues, String setting, Resources inSpec, String oomLimit, boolean hasExecProbe) {
        List<Edit> edits = withValues.edits();
        Edit first = edits.isEmpty() ? null : edits.getFirst();
        return new FixLabels(
                request(setting, inSpec),
                first == null ? "" : laterFieldsSetTo(edits, first.to()),
                laterFieldsSetTo(edits, oomLimit),
                first != null && first.isOption()
                        ? first.to()
                        : withValues.addedOption().map(Edit::to).orElse(""),
                withValues.steps().contains(new Step.NoRoom(Resource.MEMORY)),
                (hasExecProbe && setting.equals(Resource.CPU.limitName)) ? true : null);
    }

    static FixLabels ofCulprit(String setting, Resources inSpec) {
        return new FixLabels(request(setting, inSpec), "", "", "", false, null);
    }

    /** Returns the current value of the setting if that is a request, and otherwise "". Kubernetes treats a missing request as 0. */
    static String request(String setting, Resources inSpec) {
        return Stream.of(Resource.values())
                .filter(resource -> resource.requestName.equals(setting))
                .map(resource -> resource.request(inSpec) > 0 ? resource.text(resource.request(inSpec)) : "0")
                .findFirst()
                .orElse("");
    }

    private static String laterFieldsSetTo(List<Edit> edits, String value) {
        return edits.stream()
                .skip(1)
                .filter(each -> each.to().equals(value))
                .map(Edit::field)
                .collect(Collectors.joining(", "));
    }
}
