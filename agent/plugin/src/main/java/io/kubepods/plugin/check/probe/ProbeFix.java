package io.kubepods.plugin.check.probe;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.find;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.checks.termination.ProbeFailed;
import io.kubepods.plugin.objects.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Chooses the fix for a failing probe. The cause comes first: a higher timeout does not help a program that hangs or is held back.
 *
 * @param container its spec; a missing node if the pod no longer exists
 * @param failure null if no Event has the probe's output
 */
public record ProbeFix(
        Probe probe, JsonNode container, @Nullable Event failure, Seen seen) {
    /** A startup probe costs nothing once it has succeeded, so it can be generous. */
    private static final int LEAST_START_SECONDS = 300;

    private static final int LEAST_TIMEOUT_SECONDS = 5;
    private static final int STEP = 3;
    private static final List<String> PROBES = List.of("startupProbe", "livenessProbe", "readinessProbe");
    private static final List<String> HANDLERS = List.of("httpGet", "tcpSocket", "grpc");

    /**
     * What the agent saw of the container.
     *
     * @param listening the addresses of the whole pod; empty if they are not known
     * @param containers the specs of the pod's containers and sidecars; empty if the pod no longer exists
     */
    public record Seen(
            List<Problem> problems,
            boolean isIdle,
            boolean isMeasured,
            List<String> listening,
            List<JsonNode> containers) {
        public String listeners() {
            return listening.isEmpty() ? "" : "The pod listens only on " + HumanUnits.listed(listening) + ".";
        }
    }

    /** @param isAtStart true if a liveness probe has never succeeded */
    public Problem.Builder addTo(Problem.Builder problem, boolean isAtStart) {
        boolean timedOut = failure != null && Probe.timedOut(failure);
        boolean wasRefused = failure != null && Probe.wasRefused(failure);
        boolean isStarting = probe.times().isStartup() || (isAtStart && wasRefused);
        Optional<String> mismatch = Optional.ofNullable(failure).flatMap(Probe::mismatch);
        Optional<Problem> slow = slowness(isStarting);
        if (wasRefused && listensOnlyOnLoopback()) {
            return problem.evidence(seen.listeners())
                    .fix("Let the program listen on 0.0.0.0. The kubelet and Services use the pod's address.");
        }
        String sidecar = wasRefused ? SidecarProbes.target(probe.spec(), container, seen.containers) : null;
        if (sidecar != null) {
            return problem.evidence("The probe goes to the container " + sidecar + ", which refused the connection.")
                    .fix("Find out why " + sidecar + " did not listen.");
        }
        Probe passing = wasRefused && hasUndeclaredPort() ? passingProbe().orElse(null) : null;
        if (passing != null) {
            return changePort(
                    problem.evidence(declaration())
                            .evidence("Its " + passing.type() + " probe uses " + port(passing.spec())
                                    + ", and Events show few or no failures of it."),
                    port(passing.spec()));
        }
        if (slow.isPresent()) {
            return ofSlowness(problem, slow.get(), isStarting);
        }
        if (wasRefused && !otherPorts().isEmpty()) {
            return ofOtherPort(problem.evidence(seen.listeners()));
        }
        if (wasRefused && hasUndeclaredPort()) {
            return problem.evidence(declaration())
                    .fix("Check the probe's port."
                            + (isStarting
                                    ? " If it is right, and the program needs longer to start, " + moreTime()
                                    : ""));
        }
        if (mismatch.isPresent()) {
            return problem.fix(mismatch.get());
        }
        if (timedOut && (!isStarting || probe.spec().has("exec"))) {
            return ofTimeout(problem);
        }
        if (isStarting) {
            return problem.fix(
                    "If it needs longer to start, " + moreTime()
                            + (wasRefused
                                    ? " Otherwise check the probe's port, and that the program listens on 0.0.0.0."
                                    : ""),
                    longerStart());
        }
        return problem.fix(
                wasRefused
                        ? "Nothing accepts the probe's connection. Check its port, and that the program listens on 0.0.0.0 and not only on 127.0.0.1."
                        : "Read its log to see why it fails the probe, and check the probe's port, path or command.");
    }

    /** Returns the problem that has made the container too slow for this failure. */
    public Optional<Problem> slowness(boolean isStarting) {
        boolean wasRefused = failure != null && Probe.wasRefused(failure);
        // The command of an exec probe may have a timeout of its own, and then reports it in any words.
        boolean mayHaveGivenUp = probe.spec().has("exec") && !wasRefused;
        return ProbeFailed.slowness(seen.problems)
                .filter(each -> failure == null
                        || Probe.timedOut(failure)
                        || (mayHaveGivenUp && each.severity() >= Problem.WARNING)
                        || ((isStarting || wasRefused) && each.has(Trait.STEADY_THROTTLING)));
    }

    private Problem.Builder ofSlowness(Problem.Builder problem, Problem cause, boolean isStarting) {
        problem.fix(cause.steps());
        morePatience(isStarting).ifPresent(problem::then);
        return problem.fixedBy(cause.fixedBy()).lacks(cause.resource()).chart(cause.chart());
    }

    /** Returns the setting that lets a slow program pass. A timeout does not help while nothing listens. */
    private Optional<String> morePatience(boolean isStarting) {
        boolean wasRefused = failure != null && Probe.wasRefused(failure);
        boolean isLiveness = probe.type().equals("liveness");
        if (isStarting || (wasRefused && isLiveness && !container.has("startupProbe"))) {
            return Optional.of("If it still starts too slowly, " + moreTime());
        }
        if (wasRefused) {
            return isLiveness ? Optional.of("A higher failureThreshold of the probe also helps.") : Optional.empty();
        }
        return Optional.of(
                failure == null ? ProbeFailed.MORE_PATIENCE : "A higher timeoutSeconds of the probe also helps.");
    }

    /** The command of an exec probe may be slow by itself. */
    private Problem.Builder ofTimeout(Problem.Builder problem) {
        if (seen.isIdle && !probe.spec().has("exec")) {
            return problem.evidence("It used almost no CPU, so it hangs, or waits for something.")
                    .fix("Take a dump of its threads, and check what its health check calls, such as a database.");
        }
        if (!probe.exists() || !(seen.isMeasured || probe.spec().has("exec"))) {
            return problem.fix("Find out why the program answers late, or raise the probe's timeoutSeconds.");
        }
        long timeout = probe.times().timeoutSeconds();
        Edit edit = Edit.of(
                probe.type() + "Probe.timeoutSeconds", timeout, Math.max(LEAST_TIMEOUT_SECONDS, STEP * timeout));
        return problem.fix(
                "Raise " + edit.words() + ". If it still times out, find out why the program answers late.", edit);
    }

    private List<Edit> longerStart() {
        int period = Math.max(1, probe.spec().path("periodSeconds").asInt(10));
        long seconds = Math.max(
                LEAST_START_SECONDS,
                STEP * probe.times().earliestFailure().plusSeconds(period).toSeconds());
        Integer threshold = probe.times().isStartup() ? probe.times().failureThreshold() : null;
        return probe.exists()
                ? List.of(Edit.of("startupProbe.failureThreshold", threshold, seconds / period))
                : List.of();
    }

    private String moreTime() {
        return longerStart().stream()
                .map(edit -> edit.from() == null
                        ? "copy the probe to a startupProbe with a failureThreshold of " + edit.to() + "."
                        : "raise " + edit.words() + ".")
                .findFirst()
                .orElse("raise the startup probe's failureThreshold.");
    }

    /** A busy program may still be starting, and have opened only a port for metrics or a debugger. */
    private Problem.Builder ofOtherPort(Problem.Builder problem) {
        return otherPorts().size() == 1 && seen.isIdle
                ? changePort(problem, otherPorts().getFirst())
                : problem.fix(
                        "Give the probe a port on which the program listens. If it is still starting, " + moreTime());
    }

    private Problem.Builder changePort(Problem.Builder problem, String right) {
        List<Edit> edits = new ArrayList<>();
        for (String name : PROBES) {
            handler(container.path(name))
                    .filter(_ -> port(container.path(name)).equals(port(probe.spec())))
                    .ifPresent(
                            handler -> edits.add(Edit.of(name + "." + handler + ".port", port(probe.spec()), right)));
        }
        return problem.fix(
                "Change the probe's port" + edits.getFirst().range()
                        + ", or the program's. Check the Service's targetPort too.",
                edits);
    }

    private List<String> declaredPorts() {
        return objects(container, "ports")
                .map(each -> text(each, "containerPort"))
                .toList();
    }

    /** A program may listen on a port that its spec does not declare, so this alone proves nothing. */
    private boolean hasUndeclaredPort() {
        String port = port(probe.spec());
        return !port.isEmpty()
                && !declaredPorts().isEmpty()
                && !declaredPorts().contains(port)
                && atProbesPort().isEmpty();
    }

    private String declaration() {
        return "The probe uses port " + port(probe.spec()) + ", but the container declares only "
                + HumanUnits.listed(declaredPorts()) + ".";
    }

    private Optional<Probe> passingProbe() {
        return Stream.of("readiness", "liveness", "startup")
                .map(type -> Probe.of(type, container, probe.ofContainer()))
                .filter(other -> declaredPorts().contains(port(other.spec())) && other.passesBeside(probe))
                .findFirst();
    }

    private List<String> atProbesPort() {
        return seen.listening.stream()
                .filter(each -> each.endsWith(":" + port(probe.spec())))
                .toList();
    }

    private boolean listensOnlyOnLoopback() {
        return !atProbesPort().isEmpty() && atProbesPort().stream().allMatch(ProbeFix::isLoopback);
    }

    /** Is empty unless the container listens, but not on the probe's port. */
    private List<String> otherPorts() {
        if (seen.containers.size() != 1
                || port(probe.spec()).isEmpty()
                || !atProbesPort().isEmpty()) {
            return List.of();
        }
        return seen.listening.stream()
                .filter(each -> !isLoopback(each))
                .map(each -> each.substring(each.lastIndexOf(':') + 1))
                .distinct()
                .toList();
    }

    public static boolean isLoopback(String address) {
        return address.startsWith("127.") || address.startsWith("[::1]");
    }

    /** Is empty also for a probe with a host of its own, which does not use the pod's address. */
    private static Optional<String> handler(JsonNode probe) {
        return HANDLERS.stream()
                .filter(each -> probe.has(each) && !probe.path(each).has("host"))
                .findFirst();
    }

    /** Resolves the name of a port. Returns "" without one. */
    private String port(JsonNode anyProbe) {
        return handler(anyProbe)
                .map(handler -> text(anyProbe.path(handler), "port"))
                .map(port -> find(container, "ports", "name", port)
                        .path("containerPort")
                        .asString(port))
                .orElse("");
    }
}
