package io.kubepods.plugin.check.probe;

import io.kubepods.agent.kubernetes.pods.LifecycleReader;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * One probe of a container, and the Events about its failures (the kubelet's prober.go).
 *
 * @param type liveness, startup or readiness
 * @param spec the probe's spec; a missing node if the container has no such probe, or the pod no longer exists
 */
public record Probe(String type, JsonNode spec, Events failures, Events ofContainer) {
    /** How Go's HTTP client, a TCP dial, the container runtimes and gRPC report a timeout. */
    private static final Pattern TIMEOUT =
            Pattern.compile("context deadline exceeded|Client\\.Timeout|i/o timeout|command .*timed out|^timeout: ");

    /**
     * Matches a closed port. gRPC's prober dials one again until its time is over, and calls that a timeout. Only
     * "health rpc did not complete" is a slow answer (pkg/probe/grpc/grpc.go, 1.34). An exec probe's text is its
     * command's.
     */
    private static final Pattern CLOSED =
            Pattern.compile("(?i)connection refused|^timeout: failed to connect service|curl: \\(7\\)");

    /** Returns the probe of this type, from the container's spec and the container's Events. */
    public static Probe of(String type, JsonNode container, Events events) {
        // A probe that "errored" does not count towards failureThreshold.
        String prefix = type + " probe failed:";
        return new Probe(
                type,
                container.path(type + "Probe"),
                events.withReason("Unhealthy")
                        .where(event -> event.message().regionMatches(true, 0, prefix, 0, prefix.length())),
                events);
    }

    static boolean timedOut(Event failure) {
        return !wasRefused(failure) && TIMEOUT.matcher(output(failure)).find();
    }

    public static boolean wasRefused(Event failure) {
        return CLOSED.matcher(output(failure)).find();
    }

    /** Returns the fix if the answer shows that the probe asks in the wrong way. */
    static Optional<String> mismatch(Event failure) {
        String output = output(failure);
        if (output.contains("HTTP response to HTTPS client") || output.contains("malformed HTTP")) {
            return Optional.of("The port speaks another protocol. Correct the probe's scheme, port or type.");
        }
        if (output.contains("does not implement the grpc health protocol")) {
            return Optional.of("Add gRPC's health service to the program, or use a tcpSocket probe.");
        }
        if (output.matches(".*statuscode: 40[13]")) {
            return Optional.of("The kubelet does not log in. Give the probe a path that needs no authentication.");
        }
        return output.endsWith("statuscode: 404")
                ? Optional.of("The program does not serve the probe's path. Correct the path.")
                : Optional.empty();
    }

    private static String output(Event failure) {
        return failure.message().substring(failure.message().indexOf(':') + 1).strip();
    }

    /**
     * Returns true if this probe seems to pass while the other one fails. It must be a startup probe, or have run and
     * have failed less than half as long. Each restart makes any probe fail briefly.
     */
    boolean passesBeside(Probe failing) {
        if (!exists() || failing.times().isStartup()) {
            return false;
        }
        boolean hasRun = failing.type.equals("readiness")
                ? failing.secondsOfFailure() > times().earliestFailure().toSeconds()
                : spec.path("initialDelaySeconds").asInt(0)
                        < failing.times().earliestFailure().toSeconds();
        return times().isStartup() || (hasRun && 2 * secondsOfFailure() < failing.secondsOfFailure());
    }

    private long secondsOfFailure() {
        return failures.occurrences() * spec.path("periodSeconds").asInt(10);
    }

    public boolean exists() {
        return !spec.isMissingNode();
    }

    /** Returns the probe's delay, period, timeout and threshold; Kubernetes' defaults if the probe does not exist. */
    public Lifecycle.Probe times() {
        return LifecycleReader.probe("", type, spec);
    }

    /** Returns a sentence with the probe's times; "" if they are unknown. */
    public String settings() {
        if (!exists()) {
            return "";
        }
        return "The " + type + " probe allows " + times().allowance() + ", with a timeout of "
                + times().timeoutSeconds() + " s.";
    }
}
