package io.kubepods.alert;

import io.kubepods.diagnosis.Alert;
import io.kubepods.model.kubelet.Workload;
import java.util.Map;

/**
 * The labels of an alert, which are fixed when it opens. "" stands for a missing label. The components are stored in the state file.
 *
 * @param alert the label of an {@link Alert}
 * @param problem the id of a pod's problem, or what impairs the agent
 * @param cause the limit that an OOM kill has hit, or the resource for which a pod was evicted
 * @param limit the limit that was hit or is near, as in a spec
 * @param setting the field or option for which a value is {@code recommended}
 * @param isLeak true if steady growth has led to an OOM kill
 * @param podLabels by their key
 */
public record AlertLabels(
        String alert,
        String namespace,
        String pod,
        String container,
        String problem,
        String cause,
        String limit,
        String setting,
        String recommended,
        boolean isLeak,
        Workload workload,
        Map<String, String> podLabels) {

    static AlertLabels ofNode(Alert alert, String problem, String cause) {
        return new AlertLabels(alert.label(), "", "", "", problem, cause, "", "", "", false, Workload.NONE, Map.of());
    }
}
