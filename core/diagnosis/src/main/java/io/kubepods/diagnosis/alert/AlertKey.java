package io.kubepods.diagnosis.alert;

import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.problems.Alert;

/**
 * The identity of an alert. Harms with equal keys are one alert, even if the check that finds them changes.
 *
 * <p>A crowded node's alert closes three minutes after its culprit is limited or deleted, because the key changes.
 * After other fixes, and for Jobs, closing takes up to ten minutes, because the earlier waits and use still count.
 *
 * @param detail the cause of a node's OOM, the culprit of a crowded node with its limit and request, or the problem of
 *     an alert that several problems share; otherwise ""
 */
record AlertKey(Alert alert, String namespace, String pod, String container, String detail) {
    static AlertKey of(Harm harm) {
        Alert alert = harm.trigger().alert();
        AlertLabels labels = harm.labels();
        String detail = switch (alert) {
            case PROBLEM, AGENT_IMPAIRED -> labels.problem();
            case NODE_OOM -> labels.cause();
            case NODE_CPU_CONTENTION, NODE_MEMORY_STALL ->
                requireNonNullElse(labels.culprit(), "") + " " + labels.limit()
                        + labels.fix().request();
            default -> "";
        };
        return new AlertKey(alert, labels.namespace(), labels.pod(), labels.container(), detail);
    }

    /** Returns this key without the container, so that it is equal for all containers of the pod. */
    AlertKey ofPod() {
        return new AlertKey(alert, namespace, pod, "", detail);
    }

    boolean hasSamePod(AlertKey other) {
        return pod.equals(other.pod) && namespace.equals(other.namespace);
    }
}
