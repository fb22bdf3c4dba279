package io.kubepods.ends.oom;

import io.kubepods.model.FairShare;
import io.kubepods.model.kubelet.Owner;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.Workload;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The series of kubepods_ooms_total. Each OOM that the ledger records takes three steps:
 *
 * <ol>
 *   <li>It waits until the API has named its pod and container, for at most 60 s. It can never move to another series later, because
 *       Prometheus would count it again there.
 *   <li>It is counted in the {@link DelayedCount} with these names.
 *   <li>That series shows it. A new series first stays at 0 for 70 s and at least one scrape, so that Prometheus sees the increase.
 * </ol>
 */
public final class ScrapedOoms {
    static final int MAX_SERIES = 500;

    private static final FairShare<DelayedCount> FAIR =
            FairShare.byNamespace(each -> each.key().namespace());

    private final PodSource pods;
    private final Predicate<String> podExists;

    /** The OOMs that wait for their names. */
    private final List<Waiting> waiting = new ArrayList<>();

    /** The series with the newest OOM comes first. */
    private final List<DelayedCount> series = new ArrayList<>();

    /** A copy of {@link #series} for scrapes. */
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

    /** The part of the state file for these series. */
    public record Saved(List<DelayedCount.Saved> series, List<Uncounted> uncounted) {}

    private record Waiting(Uncounted oom, long since) {}

    /** @param podExists tests by its uid whether a pod still has a cgroup */
    ScrapedOoms(PodSource pods, Predicate<String> podExists) {
        this.pods = pods;
        this.podExists = podExists;
    }

    /** Lets an OOM wait for its names. If the API has them, the same tick counts it. */
    void add(OomIncident oom, long now) {
        boolean lacksName = oom.hasIdForName();
        String container = lacksName ? "" : oom.container();
        Key key = new Key(
                oom.namespace(),
                Workload.NONE,
                oom.pod(),
                container,
                oom.cause().label());
        waiting.add(new Waiting(new Uncounted(key, oom.podUid(), lacksName ? oom.containerId() : ""), now));
    }

    /** Returns true if the state has changed, and must be saved. */
    boolean tick(long now) {
        boolean hasChanged = countNamedOoms(now);
        hasChanged |= tickSeries(now);
        if (hasChanged) {
            dropped += FAIR.trim(series, MAX_SERIES).size();
            exported = List.copyOf(series);
        }
        return hasChanged;
    }

    /** Counts each OOM that has its names, or has waited long enough. Returns true if there was one. */
    private boolean countNamedOoms(long now) {
        if (waiting.isEmpty()) {
            return false; // a steady tick must not allocate an iterator
        }
        boolean hasCounted = false;
        for (Iterator<Waiting> all = waiting.iterator(); all.hasNext(); ) {
            Waiting next = all.next();
            Uncounted oom = next.oom;
            Pod pod = pods.find(oom.podUid);
            Key key = pod == null ? oom.key : keyFromApi(oom, pod);
            boolean lacksPod = pod == null && !oom.podUid.isEmpty();
            boolean lacksContainer = key.container.isEmpty() && !oom.containerId.isEmpty();
            if ((!lacksPod && !lacksContainer) || now - next.since >= PodOoms.NAMEABLE_NANOS) {
                count(key, oom.podUid);
                all.remove();
                hasCounted = true;
            }
        }
        return hasCounted;
    }

    private void count(Key key, String podUid) {
        DelayedCount count = Objects.requireNonNullElseGet(find(key), () -> new DelayedCount(key));
        count.increment(podUid);
        series.remove(count);
        series.add(0, count);
    }

    /** Lets the series rise, and removes expired ones. Returns true if one has risen or expired. */
    private boolean tickSeries(long now) {
        boolean hasChanged = false;
        for (int i = series.size() - 1; i >= 0; i--) {
            DelayedCount count = series.get(i);
            hasChanged |= count.tick(podExists.test(count.podUid()), now);
            if (count.hasExpired(now)) {
                series.remove(i);
                hasChanged = true;
            }
        }
        return hasChanged;
    }

    private static Key keyFromApi(Uncounted oom, Pod pod) {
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
