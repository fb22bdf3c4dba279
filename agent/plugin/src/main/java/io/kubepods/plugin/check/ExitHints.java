package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.texts;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.checks.termination.Stopped;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.runtime.RuntimeFacts;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.Described;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import io.kubepods.termination.TerminatedContainer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Explains an exit code from the pod's spec and node. An agent misses processes that exit within seconds. */
final class ExitHints {
    private static final Pattern NODE_JS = Pattern.compile("(^|[\\s/])(node|nodejs|npm|yarn|pnpm)(\\s|$)");

    /** The time from the start of the container runtime to the kubelet's first report. */
    private static final Duration KUBELET_START = Duration.ofMinutes(2);

    private static final int LOST_EXIT_CODE = 255;

    private ExitHints() {}

    /** Returns the runtime whose exit code for a full heap applies to this container; null if the spec shows none. */
    static @Nullable String runtime(JsonNode container) {
        String command =
                String.join(" ", texts(container, "command")) + " " + String.join(" ", texts(container, "args"));
        if ((command + container.path("env")).contains("+ExitOnOutOfMemoryError")) {
            return RuntimeFacts.JVM;
        }
        boolean hasVariable =
                objects(container, "env").anyMatch(each -> text(each, "name").matches("NODE_(OPTIONS|ENV)"));
        return hasVariable || NODE_JS.matcher(command).find() ? RuntimeFacts.NODE : null;
    }

    /** Returns a problem if a restart of the node or its runtime has probably terminated this instance. */
    static Optional<Problem.Builder> nodeRestart(
            TerminatedContainer instance, Instant endedAt, Described node, Events podEvents, Instant now) {
        ContainerExit exit = instance.exit();
        Instant startedAt = instance.startedAt();
        // A program can also exit with 255 by itself, just after the boot.
        if (exit == null
                || !exit.mayBeOfBoot()
                || instance.watched()
                || startedAt == null
                || (!exit.isLost() && startedAt.plus(KUBELET_START).isAfter(endedAt))) {
            return Optional.empty();
        }
        Predicate<Instant> isNearExit =
                time -> Duration.between(time, endedAt).abs().compareTo(KUBELET_START) <= 0;
        Problem.Builder problem = Stopped.nodeRestarted().id(Stopped.ID);
        Events boots = node.events().withReason("Rebooted").where(event -> isNearExit.test(event.first()));
        if (!boots.isEmpty()) {
            return Optional.of(problem.evidence(boots.quote(now)));
        }
        return Optional.ofNullable(Api.time(Api.condition(node.json(), "Ready", "True"), "lastTransitionTime"))
                .filter(isNearExit)
                .map(_ -> problem.title("stopped, probably because its node restarted")
                        .suspicion("The node has booted: it became ready again at that time."))
                .or(() -> podEvents
                        .withReason("SandboxChanged")
                        .where(event -> isNearExit.test(event.last()))
                        .newest()
                        .filter(_ -> exit.code() == LOST_EXIT_CODE)
                        .map(event -> asLostContainer(problem, event, now)));
    }

    private static Problem.Builder asLostContainer(Problem.Builder problem, Event sandboxChange, Instant now) {
        return problem.title("stopped, probably because its node or the container runtime restarted")
                .withoutEvidence()
                .evidence(sandboxChange.quote(now))
                .suspicion(
                        "The runtime has lost the container: it then reports 255, and the pod's sandbox was gone too.");
    }
}
