package io.kubepods.lab.replay;

import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import io.kubepods.termination.TerminationCount;
import io.kubepods.termination.TerminationLog;
import io.kubepods.termination.Terminations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** The terminations that one agent has recorded and counted in one namespace. A restart must neither lose nor add one. */
final class Records {
    /** A variant may record a termination this much later, because of its delays and downtimes. */
    private static final Duration TIME_TO_RECORD = Duration.ofSeconds(35);

    /** The status has whole seconds, and a tick comes once a second. */
    private static final Duration ROUNDING = Duration.ofSeconds(2);

    private final Map<String, Termination> ever = new TreeMap<>();
    private final Map<String, Instant> foundAt = new HashMap<>();
    /** These have the keys of all terminations that the API still shows. */
    private List<JsonNode> listedPods = List.of();

    private Instant updatedAt = Instant.EPOCH;

    /** Returns the faults since the last call. */
    List<String> update(Variant variant, String namespace, Instant now) {
        TerminationLog log = variant.agent.sampler().terminations(Terminations::log);
        Map<String, Termination> current = new TreeMap<>();
        List<String> faults = new ArrayList<>();
        for (Termination end : log.all()) {
            boolean hasEnded =
                    end.disruption() != null || end.containers().stream().anyMatch(TerminatedContainer::ended);
            if (end.namespace().equals(namespace) && hasEnded && current.put(key(end), end) != null) {
                faults.add("records a termination twice: " + text(end));
            }
        }
        if (current.size() < TerminationLog.MAX_OF_CONTAINER) {
            ever.forEach((key, end) -> {
                if (!current.containsKey(key)) {
                    faults.add("has lost the record " + text(end));
                }
            });
        }
        ever.putAll(current);
        current.keySet().forEach(key -> foundAt.putIfAbsent(key, now));
        long counted = log.counts().containers().stream()
                .filter(each -> each.key().namespace().equals(namespace))
                .mapToLong(TerminationCount::count)
                .sum();
        long recorded = ever.values().stream()
                .filter(end -> !end.isSlowDeletion())
                .mapToLong(end -> end.containers().size())
                .sum();
        if (counted != recorded) {
            faults.add("counts " + counted + " terminations instead of " + recorded);
        }
        List<JsonNode> pods = new ArrayList<>();
        variant.cluster.list("pods", namespace, "", "", pods::add);
        listedPods = pods;
        updatedAt = now;
        return faults;
    }

    List<String> differencesTo(Records plain, Variant variant) {
        List<String> faults = new ArrayList<>();
        ever.forEach((key, end) -> {
            Termination same = plain.ever.get(key);
            if (same == null && plain.hadTimeSince(this, key)) {
                faults.add("records " + text(end) + ", which the plain agent does not");
            } else if (same != null && same.cause() != end.cause() && end.cause() != TerminationCause.UNKNOWN) {
                faults.add(
                        "records " + text(end) + " instead of " + same.cause().label());
            }
        });
        plain.ever.forEach((key, end) -> {
            if (!ever.containsKey(key)
                    && hadTimeSince(plain, key)
                    && (listedPods.toString().contains(key) || !mayHaveMissed(plain, key, variant))) {
                faults.add("never records " + text(end));
            }
        });
        return faults;
    }

    /**
     * True if the termination happened while this agent was down, or if the agent was killed before it could examine it. In a crash loop, a
     * container may also enter and leave the status during one downtime.
     */
    private static boolean mayHaveMissed(Records plain, String key, Variant variant) {
        Termination end = Objects.requireNonNull(plain.ever.get(key));
        Instant time = end.time();
        Instant examined = plain.foundAt.getOrDefault(key, time).plus(TIME_TO_RECORD);
        boolean wasNeverShown = end.disruption() == null && !variant.shownContainers.contains(key);
        return variant.downtimes.stream()
                .anyMatch(each -> each.to().plus(ROUNDING).isAfter(time)
                        && each.from().isBefore(each.isCrash() || wasNeverShown ? examined : time.plus(ROUNDING)));
    }

    /** False if the trouble was removed soon after the other agent had found this termination. */
    private boolean hadTimeSince(Records other, String key) {
        return other.foundAt
                .getOrDefault(key, Instant.EPOCH)
                .plus(TIME_TO_RECORD)
                .isBefore(updatedAt);
    }

    private static String key(Termination end) {
        return end.disruption() != null
                ? end.podUid()
                : end.containers().getFirst().containerId();
    }

    private static String text(Termination end) {
        return end.cause().label() + " of " + end.pod() + " at " + end.time();
    }
}
