package io.kubepods.plugin.check.probe;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.checks.termination.ProbeFailed;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Decides from Events whether the kubelet killed an instance (one run of a container) because of a probe.
 *
 * @param spec the container's spec; a missing node if the pod no longer exists
 * @param events the pod's Events
 * @param endedAt when the instance terminated; the current time if it still runs
 */
public record ProbeKill(String container, JsonNode spec, Events events, Instant startedAt, Instant endedAt) {
    public static final String ID = ProbeFailed.ID;
    public static final int SEVERITY = 80;

    /** "Container c failed liveness probe, will be restarted", or "Init container …" for a sidecar (kuberuntime_manager.go). */
    private static final Pattern KILLING = Pattern.compile("ontainer \\S+ failed (liveness|startup) probe");

    /** How long after the status an Event may arrive, because the kubelet sends Events from a queue. */
    public static final Duration LATE_EVENTS = Duration.ofSeconds(15);

    /** The longest time that is expected between a probe's last failure and the container's exit. */
    private static final Duration TIME_TO_STOP = Duration.ofMinutes(2);

    /** The longest gap between a probe's Events at the rate limit, which allows any one Event in five minutes. */
    private static final Duration RARE_EVENTS = Duration.ofMinutes(15);

    /** From this count on, a probe's failures suggest a kill even if no Event can have been lost. */
    private static final int MANY_EVENTS = 100;

    private Events kills() {
        return events.ofContainer(container)
                .withReason("Killing")
                .where(event -> KILLING.matcher(event.message()).find());
    }

    /** Returns the Killing Event of this instance. The search starts a second late, because the previous instance's kill can be in the same second. */
    public Optional<Event> proof() {
        return kills().where(event -> event.occurred(startedAt.plusSeconds(1), endedAt.plusSeconds(1)))
                .newest();
    }

    /** Returns another instance's Killing Event if this instance's may be missing. The kubelet merges repeated Events, and drops some at its rate limit. */
    public Optional<Event> killOfOtherInstance() {
        return kills().where(event -> event.first().isBefore(endedAt))
                .where(event -> (event.last().isAfter(endedAt) && event.count() > 2) || events.mayLackNormal(endedAt))
                .where(event -> canHaveKilled(probeOf(event)))
                .newest();
    }

    /** Returns the failures of a probe during this run, if they are enough for a kill whose own Event may be lost. */
    public Optional<Event> failuresWithoutKill(Instant now) {
        boolean mayBeLost = events.mayLackNormal(endedAt) || events.mayHaveExpired(endedAt, now);
        return killingProbes()
                .filter(probe -> probe.exists()
                        && canHaveKilled(probe)
                        && probe.failures().occurrences() >= probe.times().failureThreshold())
                .flatMap(probe -> probe.failures().since(endedAt.minus(longestSilence(probe))).all().stream())
                .filter(event -> !event.first().isAfter(endedAt) && (mayBeLost || event.count() >= MANY_EVENTS))
                .findFirst();
    }

    /** Returns how long before the exit the last Event of a failure may be. In a long crash loop, BackOff takes most of the Events that the rate limit allows. */
    private Duration longestSilence(Probe probe) {
        if (probe.failures().occurrences() >= MANY_EVENTS
                && events.withReason("BackOff").occurrences() >= MANY_EVENTS) {
            return Duration.ofHours(1);
        }
        return events.mayBeRateLimited() ? RARE_EVENTS : TIME_TO_STOP;
    }

    private Stream<Probe> killingProbes() {
        return Stream.of("liveness", "startup").map(type -> Probe.of(type, spec, events.ofContainer(container)));
    }

    /** Returns true if the container has a liveness or startup probe that can have killed it at its age. */
    public boolean isPossible() {
        return killingProbes().anyMatch(probe -> probe.exists() && canHaveKilled(probe));
    }

    /** True if the instance's age fits a kill by this probe, or if the spec lacks the probe. The age gets an extra second, because times are rounded down. */
    private boolean canHaveKilled(Probe probe) {
        Duration age = Duration.between(startedAt, endedAt).plusSeconds(1);
        boolean isPastStartup = probe.type().equals("startup")
                && age.minus(TIME_TO_STOP).compareTo(probe.times().latestFirstFailure()) > 0;
        return !probe.exists() || (age.compareTo(probe.times().earliestFailure()) >= 0 && !isPastStartup);
    }

    /** Returns why Events cannot refute a kill; null if they can. */
    public @Nullable String doubt(Instant now) {
        if (!events.isReadable()) {
            return "Events cannot be listed";
        }
        if (events.mayHaveExpired(endedAt, now)) {
            return "the Events of that time may have expired";
        }
        if (endedAt.plus(LATE_EVENTS).isAfter(now)) {
            return "its Events may not have arrived yet";
        }
        // A crash loop reaches the rate limit by itself, but its first rounds would show a failed probe.
        boolean isPlainCrashLoop = events.withReason("Unhealthy")
                        .where(event -> !event.message().startsWith("Readiness"))
                        .isEmpty()
                && !events.ofContainer(container).withReason("BackOff").isEmpty();
        return events.mayLackNormal(endedAt) && !isPlainCrashLoop
                ? "the kubelet may have dropped Events, because the pod had many"
                : null;
    }

    private Probe probeOf(Event kill) {
        return Probe.of(
                kill.message().contains("failed startup") || kill.message().startsWith("Startup")
                        ? "startup"
                        : "liveness",
                spec,
                events.ofContainer(container));
    }

    /**
     * Returns the problem of a kill by the probe that this Event names, with its fix.
     *
     * @param verb the title's first words, such as "killed"
     * @param seen what the agent saw at that time
     */
    public Problem.Builder problem(Event kill, String verb, ProbeFix.Seen seen, Instant now) {
        Probe probe = probeOf(kill);
        Events earlier = probe.failures().where(event -> !event.first().isAfter(endedAt));
        Events ofThisInstance = earlier.where(event -> event.occurred(startedAt, endedAt));
        Event failure =
                (ofThisInstance.isEmpty() ? earlier : ofThisInstance).newest().orElse(null);
        Problem.Builder problem = Problem.titled(verb + " because its " + probe.type() + " probe failed")
                .id(ID)
                .evidence(failure == null ? kill.quote(now) : failure.quote(now))
                .evidence(probe.settings());
        boolean isAtStart = probe.exists()
                && !spec.has("startupProbe")
                && kill.last().isBefore(startedAt.plus(probe.times().latestFirstFailure()));
        return new ProbeFix(probe, spec, failure, seen).addTo(problem, isAtStart);
    }
}
