package io.kubepods.diagnosis.alert;

import io.kubepods.diagnosis.problems.Acceptance;
import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.Resources;
import org.jspecify.annotations.Nullable;

/**
 * What the API says about the pod of an alert.
 *
 * @param pod null for an alert of the node, and if the API server does not have the pod
 * @param isDeleted true only if the pod is certainly deleted
 * @param isUnknown true if the needed status is outdated or missing. The alert then neither opens nor closes
 */
record PodStatus(@Nullable Pod pod, boolean isDeleted, boolean isUnknown) {
    static final PodStatus NONE = new PodStatus(null, false, false);

    static PodStatus of(String uid, Alert alert, PodSource pods) {
        if (uid.isEmpty()) {
            return NONE;
        }
        Pod pod = pods.find(uid);
        boolean isOutdated = pods.isOutdated();
        if (pod == null) {
            return new PodStatus(/* pod= */ null, /* isDeleted= */ !isOutdated, /* isUnknown= */ isOutdated);
        }
        boolean isDeleted = pod.lifecycle().isDeleted();
        return new PodStatus(pod, isDeleted, isOutdated && !isDeleted && alert.needsStatus());
    }

    boolean hasOtherLimits(SpecLimits limits) {
        return pod != null && !isDeleted && limits.differFrom(pod.info().spec());
    }

    /** True if the container no longer has the request in these labels. */
    boolean hasOtherRequest(@Nullable AlertLabels labels) {
        if (pod == null || labels == null || labels.fix().request().isEmpty()) {
            return false;
        }
        Resources inSpec = pod.info().spec().container(labels.container()).resources();
        return !labels.fix().request().equals(FixLabels.request(labels.setting(), inSpec));
    }

    boolean accepts(String problem) {
        return pod != null && Acceptance.isAccepted(problem, pod.accepted());
    }

    boolean mayBeBatch() {
        return pod == null || pod.isBatch();
    }

    boolean hasEnded() {
        return isDeleted || (pod != null && pod.info().hasEnded());
    }
}
