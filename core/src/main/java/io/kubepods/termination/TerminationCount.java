package io.kubepods.termination;

import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.model.kubelet.Workload;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One exported counter, and the time of its last termination.
 *
 * @param workload null if the API has not named the pod
 * @param shown the value to export, which follows the count once scrapers have the old value
 */
public record TerminationCount(
        Key key, String podUid, @Nullable Workload workload, long count, long shown, Instant last) {
    public TerminationCount {
        if (shown < 0 || count < shown) {
            throw new IllegalArgumentException(shown + " of " + count + " terminations are shown");
        }
    }

    /**
     * The labels. They have no uid, so a count continues in the next pod of a StatefulSet.
     *
     * @param container "" for the evictions of a pod
     * @param cause for the evictions of a pod: the resource that was short
     */
    public record Key(String namespace, String pod, String container, String cause, boolean throttled) {
        boolean isEviction() {
            return container.isEmpty();
        }
    }

    public Workload workloadOrNone() {
        return workload == null ? Workload.NONE : workload;
    }

    /**
     * Returns the counters that a termination raises. A container that has survived an OOM kill raises none. Neither
     * does a kill after a deleted pod's grace period, because each rollout would add series and look like a crash.
     */
    static List<Key> keys(Termination termination) {
        if (termination.isSlowDeletion()) {
            return List.of();
        }
        String namespace = termination.namespace();
        String pod = termination.pod();
        String cause = termination.cause().label();
        Lifecycle.Disruption disruption = termination.disruption();
        Stream<Key> containers = termination.containers().stream()
                .filter(TerminatedContainer::ended)
                .map(each -> new Key(namespace, pod, each.container(), cause, each.wasThrottled()));
        Stream<Key> eviction = Stream.ofNullable(disruption == null ? null : disruption.resource())
                .map(resource -> new Key(namespace, pod, /* container= */ "", resource, /* throttled= */ false));
        return Stream.concat(containers, eviction).toList();
    }
}
