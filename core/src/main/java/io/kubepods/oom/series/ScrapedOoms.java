package io.kubepods.oom.series;

import io.kubepods.measure.node.PodState;
import io.kubepods.model.FairShare;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The series of one counter of OOMs or of killed processes, as its {@link OomUnit} says. Each added OOM takes three steps:
 *
 * <ol>
 *   <li>It waits in {@link WaitingOoms} for the names of its pod and container.
 *   <li>It is counted in the {@link DelayedCount} with these names.
 *   <li>That series shows it, once the scrapers have a sample of its earlier value.
 * </ol>
 *
 * <p>Containers have a series at 0 from their start, so that a first kill usually shows at once.
 */
public final class ScrapedOoms {
    /** The most series that have an OOM. Series at 0 do not count. */
    static final int MAX_SERIES = 500;

    private static final FairShare<DelayedCount> FAIR =
            FairShare.byNamespace(each -> each.key().namespace());

    private final OomUnit unit;
    private final Predicate<String> podExists;

    private final WaitingOoms waiting;

    private final Map<SeriesKey, DelayedCount> byKey = new HashMap<>();

    /** The values of {@link #byKey}, as a list that a tick can walk without allocating an iterator. */
    private final List<DelayedCount> all = new ArrayList<>();

    /** The series that have an OOM. The one with the newest OOM comes first. */
    private final List<DelayedCount> withOoms = new ArrayList<>();

    /** The series that each pod's containers have from their start, by the pod's uid. */
    private final Map<String, List<DelayedCount>> byPod = new HashMap<>();

    /** Copies for scrapes; null after a change. */
    private @Nullable Exported exported;

    private long droppedSeries;

    /** The part of the state file for these series. */
    public record Saved(List<DelayedCount.Saved> series, List<Uncounted> uncounted) {}

    private record Exported(List<DelayedCount> all, List<DelayedCount> withOoms) {}

    /** Creates a counter without series. {@code podExists} tests by its uid whether a pod still has a cgroup. */
    public ScrapedOoms(OomUnit unit, PodSource pods, Predicate<String> podExists) {
        this.unit = unit;
        waiting = new WaitingOoms(unit, pods);
        this.podExists = podExists;
    }

    /** Gives the pod's containers their series at 0. Call also after the pod's last cgroup was deleted. */
    public void podChanged(PodState state) {
        List<DelayedCount> oldZeros = Objects.requireNonNullElse(byPod.remove(state.uid()), List.of());
        oldZeros.forEach(DelayedCount::removePod);
        Pod pod = state.fromApi();
        if (state.isSandboxed()) {
            // In gVisor and Kata, the kernel counts no kills for single containers.
            // These zeros are from before the sandbox was recognised.
            oldZeros.stream().filter(DelayedCount::isZero).forEach(this::remove);
        } else if (pod != null && !state.isEmpty()) {
            List<DelayedCount> newZeros = pod.info()
                    .spec()
                    .allContainers()
                    .filter(container -> needsSeriesAtZero(pod, container))
                    .map(container -> findOrAddSeries(unit.key(pod, container.name(), unit.causeOfZero())))
                    .toList();
            newZeros.forEach(DelayedCount::addPod);
            byPod.put(state.uid(), newZeros);
            retireSeriesOfFormerWorkload(pod, oldZeros);
        }
    }

    /** Retires the series that have the former workload of an orphaned or adopted pod. New series begin at 0. */
    private void retireSeriesOfFormerWorkload(Pod pod, List<DelayedCount> zeros) {
        Workload workload = unit.workloadOf(pod);
        List<DelayedCount> former = Stream.concat(
                        zeros.stream(), withOoms.stream().filter(each -> each.isOf(pod)))
                .filter(each -> !each.key().workload().equals(workload))
                .toList();
        former.forEach(DelayedCount::markFormerWorkload);
        former.stream().filter(DelayedCount::isReplaced).forEach(this::remove);
    }

    /** Removes a series, and returns true if it had an OOM. */
    private boolean remove(DelayedCount series) {
        byKey.remove(series.key());
        all.remove(series);
        exported = null;
        boolean hadOoms = withOoms.remove(series);
        if (hadOoms) {
            passOn(series, all);
        }
        return hadOoms;
    }

    /**
     * Leaves an ending series' value to a candidate of the same container, if there is one. container_oom_events_total is
     * the sum of a container's series. If that sum fell from 5 to 3, Prometheus would count the 3 again.
     */
    private void passOn(DelayedCount ended, List<DelayedCount> candidates) {
        SeriesKey container = ended.key().ofContainer();
        for (DelayedCount heir : candidates) {
            if (heir.key().ofContainer().equals(container)) {
                heir.inherit(ended);
                if (!withOoms.contains(heir)) {
                    withOoms.add(heir);
                }
                return;
            }
        }
    }

    private boolean needsSeriesAtZero(Pod pod, ContainerSpec container) {
        boolean runsOnce = pod.info().spec().runsOnce(container.name());
        return unit.hasZero(container) && !(runsOnce && pod.hasSucceeded(container.name()));
    }

    /** Lets an OOM wait for its names. If the API has them, the next {@link #tick} counts it. */
    public void add(Uncounted oom, long now) {
        waiting.add(oom, now);
    }

    /** Counts the OOMs that have their names, and lets the series rise. Returns true if the state must be saved. */
    public boolean tick(long now) {
        List<Uncounted> named = waiting.takeNamed(now);
        if (!named.isEmpty()) {
            named.forEach(this::count);
            resetSurplusSeries();
        }
        return tickSeries(now) || !named.isEmpty();
    }

    private void count(Uncounted oom) {
        DelayedCount series = findOrAddSeries(oom.key());
        series.add(oom.podUid(), oom.amount(), oom.time());
        withOoms.remove(series);
        withOoms.addFirst(series);
        exported = null;
    }

    /** Sets the oldest series back to 0 if more than {@link #MAX_SERIES} have an OOM. */
    private void resetSurplusSeries() {
        List<DelayedCount> surplus = FAIR.trim(withOoms, MAX_SERIES);
        surplus.forEach(series -> passOn(series, withOoms));
        surplus.forEach(DelayedCount::reset);
        droppedSeries += surplus.size();
    }

    /** Lets the series rise, and removes expired ones. Returns true if one with OOMs has changed. */
    private boolean tickSeries(long now) {
        boolean hasChanged = false;
        for (int i = all.size() - 1; i >= 0; i--) {
            DelayedCount series = all.get(i);
            hasChanged |= series.tick(podExists, now);
            if (series.hasExpired(now)) {
                hasChanged |= remove(series);
            }
        }
        return hasChanged;
    }

    /** Returns the series with these labels, a new one if there is none. */
    private DelayedCount findOrAddSeries(SeriesKey key) {
        DelayedCount known = byKey.get(key);
        return known != null ? known : addSeries(new DelayedCount(key));
    }

    private DelayedCount addSeries(DelayedCount series) {
        byKey.put(series.key(), series);
        all.add(series);
        exported = null;
        return series;
    }

    /**
     * Returns the series for a scrape, and notes that it has seen them. The list stays the same object until a series comes or goes.
     *
     * @param withZeros false to leave out the series that have no OOM
     */
    public List<DelayedCount> scrape(boolean withZeros) {
        List<DelayedCount> seen = withZeros ? exported().all : withOoms();
        seen.forEach(DelayedCount::markScraped);
        return seen;
    }

    /** Returns the series that have an OOM. Unlike {@link #scrape}, it does not note a scrape. */
    public List<DelayedCount> withOoms() {
        return exported().withOoms;
    }

    private Exported exported() {
        if (exported == null) {
            exported = new Exported(List.copyOf(all), List.copyOf(withOoms));
        }
        return exported;
    }

    /** The number of series that were dropped because there were too many. */
    public long dropped() {
        return droppedSeries;
    }

    public Saved save() {
        return new Saved(withOoms.stream().map(DelayedCount::save).toList(), waiting.all());
    }

    public void restore(Saved saved, long now) {
        for (DelayedCount.Saved each : saved.series) {
            if (!byKey.containsKey(each.key())) {
                withOoms.add(addSeries(new DelayedCount(each)));
            }
        }
        saved.uncounted.forEach(oom -> waiting.add(oom, now));
    }
}
