package io.kubepods.diagnosis.alert;

import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.model.kubelet.Workload;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The labels of an alert, which are fixed when it opens. "" stands for a missing label. The components are stored in the state file.
 *
 * @param alert the label of an {@link Alert}
 * @param problem the id of a pod's problem, or what impairs the agent
 * @param cause the limit that an OOM kill has hit, the resource for which a pod was evicted, why a node is crowded, {@link #OVERLOADED},
 *     or the status of a pod that is down
 * @param limit the limit that was hit or is near, as in a spec
 * @param setting the field or option for which a value is {@code recommended}
 * @param isLeak true if steady growth has led to an OOM kill
 * @param podLabels the pod's Kubernetes labels, by key
 * @param culprit the workload, pod or system service that has taken what the node lacks; null for other alerts
 * @param mutedBy {@link #BATCH}, {@link #NODE_ALERT} or {@link #POD_ALERTS} if the rules by workload leave the alert out; otherwise null
 * @param outsidePods {@code system_service} or {@code unknown} if the pods have not taken the memory that the node ran out of; otherwise null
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
        Map<String, String> podLabels,
        @Nullable String culprit,
        @Nullable String mutedBy,
        @Nullable String outsidePods,
        FixLabels fix) {
    public static final String BATCH = "batch";
    public static final String NODE_ALERT = "node_alert";

    public static final String POD_ALERTS = "pod_alerts";

    /** The cause of an OOM kill at a limit that a resize should have raised. */
    public static final String FAILED_RESIZE = "failed_resize";

    /** The cause of an alert about a CPU limit, if the container was overloaded when the alert opened. */
    public static final String OVERLOADED = "overloaded";

    static AlertLabels ofNode(Alert alert, String problem, String cause) {
        return ofNode(alert, problem, cause, /* culprit= */ null);
    }

    static AlertLabels ofNode(Alert alert, String problem, String cause, @Nullable String culprit) {
        return ofNode(alert, problem, cause, culprit, /* outsidePods= */ null);
    }

    static AlertLabels ofNode(
            Alert alert, String problem, String cause, @Nullable String culprit, @Nullable String outsidePods) {
        return new AlertLabels(
                alert.label(),
                /* namespace= */ "",
                /* pod= */ "",
                /* container= */ "",
                problem,
                cause,
                /* limit= */ "",
                /* setting= */ "",
                /* recommended= */ "",
                /* isLeak= */ false,
                Workload.NONE,
                Map.of(),
                culprit,
                /* mutedBy= */ null,
                outsidePods,
                FixLabels.NONE);
    }

    /** Returns these labels with a reason to mute the alert. An earlier reason is kept. */
    AlertLabels mutedBy(String reason) {
        return with(recommended, requireNonNullElse(mutedBy, reason), fix());
    }

    /**
     * Returns these labels, with the fix of newer labels if their own is incomplete. An alert can open before the pod's
     * spec is known, and then has no value. With an incomplete fix, its message would raise only the limit of a
     * Guaranteed pod.
     */
    AlertLabels completedBy(AlertLabels newer) {
        boolean isIncomplete = recommended.isEmpty() || fix.equals(FixLabels.NONE);
        boolean isSameFix = newer.setting.equals(setting) && newer.limit.equals(limit);
        boolean hasNewFix = !newer.recommended.isEmpty() && !newer.fix().equals(fix);
        return isIncomplete && isSameFix && hasNewFix ? with(newer.recommended, mutedBy, newer.fix()) : this;
    }

    /** True if these labels have neither a container nor a value, and the other ones have both for the same limit. */
    boolean isNamedBy(AlertLabels other) {
        return container.isEmpty()
                && recommended.isEmpty()
                && !other.container.isEmpty()
                && !other.recommended.isEmpty()
                && other.setting.equals(setting)
                && other.limit.equals(limit);
    }

    private AlertLabels with(String newRecommended, @Nullable String newMutedBy, FixLabels newFix) {
        return new AlertLabels(
                alert,
                namespace,
                pod,
                container,
                problem,
                cause,
                limit,
                setting,
                newRecommended,
                isLeak,
                workload,
                podLabels,
                culprit,
                newMutedBy,
                outsidePods,
                newFix);
    }
}
