package io.kubepods.ends.oom;

import io.kubepods.model.FairShare;
import io.kubepods.model.kubelet.Owner;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The series of kubepods_ooms_total. An OOM first waits for its names, and is then counted in one {@link DelayedCount}. It never moves to another
 * series, because Prometheus would count it again there.
 */
public final class ScrapedOoms {
    static final int MAX_SERIES = 500;

    private static final FairShare<DelayedCount> FAIR =
            FairShare.byNamespace(each -> each.key().namespace());

    private final PodSource pods;
    private final Predicate<String> hasCgroup;
    private final List<Waiting> waiting = new ArrayList<>();

    /** The series with the newest OOM comes first. */
    private final List<DelayedCount> series = new ArrayList<>();

    private List<DelayedCount> exported = List.of();
    private long dropped;

    /**
     * The labels of a series. Each is "" if it is not known.
     *
     * @param pod the pod's name, or else its uid
     */
    public record Key(String namespace, Workload workload, String pod, String container, String cause) {}

    /**
     * An OOM that is not counted yet.
     *
     * @param key has the names that the ledger knew
     * @param containerId "" unless the container's name is still missing
     */
    public record Uncounted(Key key, String podUid, String containerId) {}

    public record Saved(List<DelayedCount.Saved> series, List<Uncounted> uncounted) {}

    private record Waiting(Uncounted oom, long since) {}

    /** @param hasCgroup takes the uid of a pod */
    ScrapedOoms(PodSource pods, Predicate<String> hasCgroup) {
        this.pods = pods;
        this.hasCgroup = hasCgroup;
    }

    void add(OomIncident oom, long now) {
        String container = oom.hasIdForName() ? "" : oom.container();
        Key key = new Key(
                oom.namespace(),
                Workload.NONE,
                oom.pod(),
                container,
                oom.cause().label());
        String idToName = oom.hasIdForName() ? oom.containerId() : "";
        waiting.add(new Waiting(new Uncounted(key, oom.podUid(), idToName), now));
    }

    /** Returns true if the state has changed, and must be saved. */
    boolean tick(long now) {
        boolean hasChanged = !waiting.isEmpty() && waiting.removeIf(each -> countIfNamed(each, now));
        for (int i = series.size() - 1; i >= 0; i--) {
            DelayedCount count = series.get(i);
            hasChanged |= count.tick(hasCgroup.test(count.podUid()), now);
            if (count.hasExpired(now)) {
                series.remove(i);
                hasChanged = true;
            }
        }
        if (hasChanged) {
            dropped += FAIR.trim(series, MAX_SERIES).size();
            exported = List.copyOf(series);
        }
        return hasChanged;
    }

    /** Returns false if the OOM must wait longer. */
    private boolean countIfNamed(Waiting each, long now) {
        Uncounted oom = each.oom;
        Pod pod = pods.find(oom.podUid);
        Key key = pod == null ? oom.key : named(oom, pod);
        boolean lacksPod = pod == null && !oom.podUid.isEmpty();
        boolean lacksContainer = key.container.isEmpty() && !oom.containerId.isEmpty();
        if ((lacksPod || lacksContainer) && now - each.since < PodOoms.NAMEABLE_NANOS) {
            return false;
        }
        DelayedCount count = Objects.requireNonNullElseGet(find(key), () -> new DelayedCount(key));
        count.increment(oom.podUid);
        series.remove(count);
        series.add(0, count);
        return true;
    }

    private static Key named(Uncounted oom, Pod pod) {
        String container = oom.containerId.isEmpty() ? oom.key.container : pod.nameOf(oom.containerId);
        return new Key(
                pod.namespace(),
                Owner.of(pod).workload(),
                pod.name(),
                Objects.requireNonNullElse(container, ""),
                oom.key.cause);
    }

    private @Nullable DelayedCount find(Key key) {
        return series.stream()
                .filter(each -> each.key().equals(key))
                .findFirst()
                .orElse(null);
    }

    /** Returns the series for a scrape, and notes that it has seen them. The list stays the same object until a series changes. */
    public List<DelayedCount> scrape() {
        exported.forEach(DelayedCount::markScraped);
        return exported;
    }

    /** The number of series that were dropped because there were too many. */
    public long dropped() {
        return dropped;
    }

    /** Returns null if there is nothing to save. */
    @Nullable
    Saved save() {
        if (series.isEmpty() && waiting.isEmpty()) {
            return null;
        }
        return new Saved(
                series.stream().map(DelayedCount::save).toList(),
                waiting.stream().map(Waiting::oom).toList());
    }

    void restore(Saved saved, long now) {
        for (DelayedCount.Saved each : saved.series) {
            if (find(each.key()) == null) {
                series.add(new DelayedCount(each));
            }
        }
        saved.uncounted.forEach(oom -> waiting.add(new Waiting(oom, now)));
        exported = List.copyOf(series);
    }
}
