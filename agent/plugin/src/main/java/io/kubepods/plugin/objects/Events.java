package io.kubepods.plugin.objects;

import io.kubepods.diagnosis.problems.Quote;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A list of Events, with filters. The last three methods say if the list of one pod may lack an Event.
 *
 * @param all the Events, the newest first
 * @param isReadable false if the Events could not be listed
 */
public record Events(List<Event> all, boolean isReadable) {
    public static final Events UNREADABLE = new Events(List.of(), false);

    /** The entry under "Not checked" if Events cannot be listed. */
    public static final String UNREAD = "Events (they cannot be listed)";

    /** How long the API server keeps an Event by default, from the Event's last update. */
    private static final Duration LIFETIME = Duration.ofHours(1);

    /** A kubelet sends this many Events about a pod, and then one every five minutes (client-go's events_cache.go). */
    private static final int BURST = 25;

    public static Events of(List<Event> events) {
        return new Events(
                events.stream()
                        .sorted(Comparator.comparing(Event::last).reversed())
                        .toList(),
                true);
    }

    public Events where(Predicate<Event> test) {
        return new Events(all.stream().filter(test).toList(), isReadable);
    }

    public Events about(String uid) {
        return where(event -> event.uid().equals(uid));
    }

    /** Keeps all Events of the pods that this node's kubelet has written about. */
    public Events ofPodsOn(String node) {
        Set<String> uids = all.stream()
                .filter(event -> event.node().equals(node))
                .map(Event::uid)
                .collect(Collectors.toSet());
        return where(event -> uids.contains(event.uid()));
    }

    public Events ofContainer(String name) {
        return where(event -> event.container().equals(name));
    }

    public Events withReason(String... reasons) {
        return where(event -> List.of(reasons).contains(event.reason()));
    }

    public Events since(Instant time) {
        return where(event -> !event.last().isBefore(time));
    }

    public Optional<Event> newest() {
        return all.stream().findFirst();
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns a quote of the newest Event, or {@link Quote#NONE}. */
    public Quote quote(Instant now) {
        return newest().map(event -> event.quote(now)).orElse(Quote.NONE);
    }

    public long occurrences() {
        return all.stream().mapToLong(Event::count).sum();
    }

    /** Returns true if the kubelet has sent so many Events about this pod that it may have dropped some. */
    public boolean mayBeRateLimited() {
        return where(event -> !event.node().isEmpty()).occurrences() >= BURST;
    }

    /**
     * Returns true if the kubelet may have dropped a Normal Event of this pod, such as Killing, at this time. Since
     * 1.32, each type has its own rate limit (getSpamKey). A later Normal Event shows that warnings have not used up a
     * shared limit.
     */
    public boolean mayLackNormal(Instant time) {
        Events normal = where(event -> !event.isWarning() && !event.node().isEmpty());
        return normal.mayBeRateLimited()
                || (mayBeRateLimited() && normal.since(time).isEmpty());
    }

    /**
     * Returns true if this pod's Events of this time may have expired. The kubelet writes Events for each start, so a
     * pod without any has lost them.
     */
    public boolean mayHaveExpired(Instant time, Instant now) {
        Events ofKubelet = where(event -> !event.node().isEmpty());
        boolean hasOlder =
                ofKubelet.all.stream().anyMatch(event -> !event.last().isAfter(time));
        return !hasOlder && (ofKubelet.isEmpty() || time.plus(LIFETIME).isBefore(now));
    }
}
