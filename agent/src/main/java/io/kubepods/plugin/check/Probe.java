package io.kubepods.plugin.check;

import io.kubepods.agent.kubernetes.pods.LifecycleReader;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.checks.ends.ProbeFailed;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * One probe of a container, and the Events about its failures (the kubelet's prober.go).
 *
 * @param type liveness, startup or readiness
 * @param spec a missing node if the container has no such probe, or the pod no longer exists
 */
record Probe(String type, JsonNode spec, Events failures) {
    /** How Go's HTTP client, a TCP dial, the container runtimes and gRPC report a timeout. */
    private static final Pattern TIMEOUT =
            Pattern.compile("context deadline exceeded|Client\\.Timeout|i/o timeout|command .*timed out|^timeout: ");

    /** @param events of the container */
    static Probe of(String type, JsonNode container, Events events) {
        // A probe that "errored" does not count towards failureThreshold.
        String prefix = type + " probe failed:";
        return new Probe(
                type,
                container.path(type + "Probe"),
                events.withReason("Unhealthy")
                        .where(event -> event.message().regionMatches(true, 0, prefix, 0, prefix.length())));
    }

    static boolean timedOut(Event failure) {
        return TIMEOUT.matcher(output(failure)).find();
    }

    static boolean wasRefused(Event failure) {
        return output(failure).contains("connection refused");
    }

    private static String output(Event failure) {
        return failure.message().substring(failure.message().indexOf(':') + 1).strip();
    }

    boolean exists() {
        return !spec.isMissingNode();
    }

    /** Has Kubernetes' defaults if the probe does not exist. */
    Lifecycle.Probe times() {
        return LifecycleReader.probe("", type, spec);
    }

    /** Returns "" if they are unknown. */
    String settings() {
        if (!exists()) {
            return "";
        }
        return "The " + type + " probe allows " + times().allowance() + ", with a timeout of "
                + times().timeoutSeconds() + " s.";
    }

    /** Sets the fix for a probe that timed out. If the container was slow, that is the fix for its slowness. */
    static Problem.Builder fixTimeout(Problem.Builder problem, List<Problem> slow) {
        Problem cause = ProbeFailed.slowness(slow).orElse(null);
        if (cause == null) {
            return problem.fix("Find out why the program answers late, or raise the probe's timeoutSeconds.");
        }
        return problem.fix(cause.fix() + " A higher timeoutSeconds of the probe also helps.")
                .fixedBy(cause.fixedBy())
                .lacks(cause.resource())
                .chart(cause.chart());
    }
}
