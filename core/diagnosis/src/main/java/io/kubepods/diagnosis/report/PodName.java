package io.kubepods.diagnosis.report;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A report that belongs to a pod. Until the API has named the pod, the namespace is empty or null and the name is the uid. */
public interface PodName {
    @Nullable
    String namespace();

    @Nullable
    String pod();

    /** The pod's name as users type it. */
    default String podPath() {
        String namespace = namespace();
        return (namespace == null || namespace.isEmpty() ? "" : namespace + "/") + Objects.toString(pod(), "");
    }
}
