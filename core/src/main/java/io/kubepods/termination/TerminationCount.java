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
 * @param shown the value to export, which follows the count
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
     * The counters that a termination raises. A container that has survived an OOM kill raises none. Neither does a slow end of a deleted pod,
     * because each rollout would add series and look like a crash.
     */
    static List<Key> keys(Termination end) {
        if (end.isSlowDeletion()) {
            return List.of();
        }
        Lifecycle.Disruption disruption = end.disruption();
        Stream<Key> containers = end.containers().stream()
                .filter(TerminatedContainer::ended)
                .map(each -> new Key(
                        end.namespace(),
                        end.pod(),
                        each.container(),
                        end.cause().label(),
                        each.wasThrottled()));
        Stream<Key> eviction = Stream.ofNullable(disruption == null ? null : disruption.resource())
                .map(resource -> new Key(end.namespace(), end.pod(), "", resource, false));
        return Stream.concat(containers, eviction).toList();
    }
}
