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
 * @param container the container's spec; a missing node if the pod no longer exists
 * @param failure the Event of the failure; null if no Event has the probe's output
 */
public record ProbeFix(
        Probe probe, JsonNode container, @Nullable Event failure, Seen seen) {
    /** The shortest start that a fix allows. A startup probe costs nothing once it has succeeded. */
    private static final int MIN_START_SECONDS = 300;

    private static final int MIN_TIMEOUT_SECONDS = 5;
    private static final int RAISE_FACTOR = 3;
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

    /** Adds the fix of the first case that applies. {@code isAtStart} means that a liveness probe never succeeded. */
    public Problem.Builder addTo(Problem.Builder problem, boolean isAtStart) {
        boolean wasRefused = wasRefused();
        boolean isStarting = probe.times().isStartup() || (isAtStart && wasRefused);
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
                    problem.evidence(undeclaredPortSentence())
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
            return problem.evidence(undeclaredPortSentence())
                    .fix("Check the probe's port."
                            + (isStarting
                                    ? " If it is right, and the program needs longer to start, " + startAdvice()
                                    : ""));
        }
        return ofProbeOutput(problem, isStarting);
    }

    private boolean wasRefused() {
        return failure != null && Probe.wasRefused(failure);
    }

    /** Adds the fix that follows from the probe's output, if neither an address nor slowness explains the failure. */
    private Problem.Builder ofProbeOutput(Problem.Builder problem, boolean isStarting) {
        boolean timedOut = failure != null && Probe.timedOut(failure);
        boolean wasRefused = wasRefused();
        Optional<String> mismatch = Optional.ofNullable(failure).flatMap(Probe::mismatch);
        if (mismatch.isPresent()) {
            return problem.fix(mismatch.get());
        }
        if (timedOut && (!isStarting || probe.spec().has("exec"))) {
            return ofTimeout(problem);
        }
        if (isStarting) {
            return problem.fix(
                    "If it needs longer to start, " + startAdvice()
                            + (wasRefused
                                    ? " Otherwise check the probe's port, and that the program listens on 0.0.0.0."
                                    : ""),
                    longerStartEdits());
        }
        return problem.fix(
                wasRefused
                        ? "Nothing accepts the probe's connection. Check its port, and that the program listens on 0.0.0.0 and not only on 127.0.0.1."
                        : "Read its log to see why it fails the probe, and check the probe's port, path or command.");
    }

    /** Returns the problem that has made the container too slow for this failure. */
    public Optional<Problem> slowness(boolean isStarting) {
        boolean wasRefused = wasRefused();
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
        patienceAdvice(isStarting).ifPresent(problem::then);
        return problem.fixedBy(cause.fixedBy()).lacks(cause.resource()).chart(cause.chart());
    }

    /** Returns advice on the setting that lets a slow program pass. A timeout does not help while nothing listens. */
    private Optional<String> patienceAdvice(boolean isStarting) {
        boolean wasRefused = wasRefused();
        boolean isLiveness = probe.type().equals("liveness");
        if (isStarting || (wasRefused && isLiveness && !container.has("startupProbe"))) {
            return Optional.of("If it still starts too slowly, " + startAdvice());
        }
        if (wasRefused) {
            return isLiveness ? Optional.of("A higher failureThreshold of the probe also helps.") : Optional.empty();
        }
        return Optional.of(
                failure == null ? ProbeFailed.MORE_PATIENCE : "A higher timeoutSeconds of the probe also helps.");
    }

    /** Adds the fix for a timeout. An idle program hangs, unless an exec probe's command may be slow by itself. */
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
                probe.type() + "Probe.timeoutSeconds", timeout, Math.max(MIN_TIMEOUT_SECONDS, RAISE_FACTOR * timeout));
        return problem.fix(
                "Raise " + edit.words() + ". If it still times out, find out why the program answers late.", edit);
    }

    /** Returns the edit that allows three times as long to start, and at least 300 s: 3 × 10 s becomes 30 × 10 s. */
    private List<Edit> longerStartEdits() {
        int periodSeconds = Math.max(1, probe.spec().path("periodSeconds").asInt(10));
        long seconds = Math.max(
                MIN_START_SECONDS,
                RAISE_FACTOR
                        * probe.times()
                                .earliestFailure()
                                .plusSeconds(periodSeconds)
                                .toSeconds());
        Integer threshold = probe.times().isStartup() ? probe.times().failureThreshold() : null;
        return probe.exists()
                ? List.of(Edit.of("startupProbe.failureThreshold", threshold, seconds / periodSeconds))
                : List.of();
    }

    private String startAdvice() {
        return longerStartEdits().stream()
                .map(edit -> edit.from() == null
                        ? "copy the probe to a startupProbe with a failureThreshold of " + edit.to() + "."
                        : "raise " + edit.words() + ".")
                .findFirst()
                .orElse("raise the startup probe's failureThreshold.");
    }

    /** Suggests an idle program's only port. A busy one may be starting, with only a metrics or debug port open. */
    private Problem.Builder ofOtherPort(Problem.Builder problem) {
        return otherPorts().size() == 1 && seen.isIdle
                ? changePort(problem, otherPorts().getFirst())
                : problem.fix("Give the probe a port on which the program listens. If it is still starting, "
                        + startAdvice());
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

    /** Returns true if the probe's port is neither among the declared ones nor seen open. This is only a hint. */
    private boolean hasUndeclaredPort() {
        String port = port(probe.spec());
        return !port.isEmpty()
                && !declaredPorts().isEmpty()
                && !declaredPorts().contains(port)
                && addressesAtProbePort().isEmpty();
    }

    private String undeclaredPortSentence() {
        return "The probe uses port " + port(probe.spec()) + ", but the container declares only "
                + HumanUnits.listed(declaredPorts()) + ".";
    }

    private Optional<Probe> passingProbe() {
        return Stream.of("readiness", "liveness", "startup")
                .map(type -> Probe.of(type, container, probe.ofContainer()))
                .filter(other -> declaredPorts().contains(port(other.spec())) && other.passesBeside(probe))
                .findFirst();
    }

    private List<String> addressesAtProbePort() {
        return seen.listening.stream()
                .filter(each -> each.endsWith(":" + port(probe.spec())))
                .toList();
    }

    private boolean listensOnlyOnLoopback() {
        return !addressesAtProbePort().isEmpty()
                && addressesAtProbePort().stream().allMatch(ProbeFix::isLoopback);
    }

    /** Returns the reachable ports of a pod with one container, if nothing listens on the probe's port. */
    private List<String> otherPorts() {
        if (seen.containers.size() != 1
                || port(probe.spec()).isEmpty()
                || !addressesAtProbePort().isEmpty()) {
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

    /** Returns httpGet, tcpSocket or grpc; empty for exec, and for a probe of another host than the pod. */
    private static Optional<String> handler(JsonNode probe) {
        return HANDLERS.stream()
                .filter(each -> probe.has(each) && !probe.path(each).has("host"))
                .findFirst();
    }

    /** Returns the probe's port, with a name resolved to its number; "" if the probe has no port of the pod. */
    private String port(JsonNode anyProbe) {
        return handler(anyProbe)
                .map(handler -> text(anyProbe.path(handler), "port"))
                .map(port -> find(container, "ports", "name", port)
                        .path("containerPort")
                        .asString(port))
                .orElse("");
    }
}
