package io.kubepods.oom.series;

import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * The OOMs that wait until the API has named their pod and container. An OOM can never move to another series later,
 * because Prometheus would count it again there. After 60 s, it gets the names that are known by then.
 */
final class WaitingOoms {
    static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final OomUnit unit;
    private final PodSource pods;
    private final List<Waiting> waiting = new ArrayList<>();

    private record Waiting(Uncounted oom, long sinceNanos) {}

    WaitingOoms(OomUnit unit, PodSource pods) {
        this.unit = unit;
        this.pods = pods;
    }

    void add(Uncounted oom, long now) {
        waiting.add(new Waiting(oom, now));
    }

    /** Removes the OOMs that have their names, or have waited long enough. Returns them with their final keys. */
    List<Uncounted> takeNamed(long now) {
        if (waiting.isEmpty()) {
            return List.of(); // a steady tick must not allocate
        }
        List<Uncounted> named = new ArrayList<>();
        for (Iterator<Waiting> each = waiting.iterator(); each.hasNext(); ) {
            Waiting next = each.next();
            Uncounted oom = next.oom;
            Pod pod = pods.find(oom.podUid());
            SeriesKey key = pod == null ? oom.key() : keyFromApi(oom, pod);
            boolean lacksPod = pod == null && !oom.podUid().isEmpty();
            boolean lacksContainer =
                    key.container().isEmpty() && !oom.containerId().isEmpty();
            if ((!lacksPod && !lacksContainer) || now - next.sinceNanos >= MAX_WAIT_NANOS) {
                named.add(oom.withKey(key));
                each.remove();
            }
        }
        return List.copyOf(named);
    }

    private SeriesKey keyFromApi(Uncounted oom, Pod pod) {
        String container = oom.containerId().isEmpty() ? oom.key().container() : pod.nameOf(oom.containerId());
        return unit.key(
                pod, Objects.requireNonNullElse(container, ""), oom.key().cause());
    }

    List<Uncounted> all() {
        return waiting.stream().map(Waiting::oom).toList();
    }
}
