package io.kubepods.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Says whose records a full list has dropped. The components are in the state file and in the JSON API.
 *
 * @param namespace null for any; "" for pods that the API had not named
 * @param pod null for any of the namespace
 * @param until the time of the newest dropped record
 */
public record Gap(@Nullable String namespace, @Nullable String pod, Instant until) {
    public boolean includes(String otherNamespace, String otherPod) {
        return (namespace == null || namespace.equals(otherNamespace)) && (pod == null || pod.equals(otherPod));
    }

    /** Returns true if the gap {@link #includes} this pod, or is about unnamed pods, which may be any pod. */
    public boolean mayInclude(String otherNamespace, String otherPod) {
        return "".equals(namespace) || includes(otherNamespace, otherPod);
    }

    public boolean mayInclude(String otherNamespace) {
        return namespace == null || namespace.isEmpty() || namespace.equals(otherNamespace);
    }
}
