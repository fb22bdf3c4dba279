package io.kubepods.agent.view;

import static io.kubepods.agent.view.HumanUnits.percent;
import static io.kubepods.kubelet.QuantityText.measured;

import io.kubepods.agent.text.SafeText;
import io.kubepods.history.Growth;
import io.kubepods.kubelet.ContainerExit;
import io.kubepods.kubelet.Lifecycle;
import io.kubepods.kubelet.QuantityText;
import io.kubepods.node.LimitUse;
import io.kubepods.oom.OomIncident;
import io.kubepods.report.TerminationReport;
import io.kubepods.termination.EndedContainer;
import io.kubepods.termination.Shortage;
import io.kubepods.termination.Suspicion;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says why a container ended: first the facts, then the suspicion. */
public final class TerminationSentences {
    private static final Map<Integer, String> SIGNALS = Map.of(
            129, "SIGHUP", 130, "SIGINT", 132, "SIGILL", 134, "SIGABRT", 135, "SIGBUS", 136, "SIGFPE", 137, "SIGKILL",
            139, "SIGSEGV", 143, "SIGTERM");

    private TerminationSentences() {}

    /** The start of "evicted 5 min ago". */
    static String title(TerminationCause cause) {
        return switch (cause) {
            case OOM -> "OOM-killed";
            case ERROR -> "failed";
            case UNKNOWN -> "ended";
            default -> cause.label();
        };
    }

    /** Facts and suspicion in one line. */
    public static String line(TerminationReport.Entry end) {
        return SafeText.of(Sentences.of(end.sentence())
                + (end.suspicion() == null ? "" : " Suspicion: " + Sentences.of(end.suspicion())));
    }

    static String of(Suspicion suspicion) {
        return switch (suspicion) {
            case PROBE_WHILE_THROTTLED ->
                "the CPU limit made a probe fail. Raise limits.cpu or the probe's timeoutSeconds.";
            case PROBE_WHILE_CROWDED_OUT ->
                "a probe failed because others used the CPUs. Raise requests.cpu or the probe's timeoutSeconds.";
            case PROBE -> "a probe failed. The pod's events say so if it did.";
            case SIGNAL_OR_OWN_EXIT ->
                "a process sent that signal, or the program exited with this code by itself. Look at its log and the pod's events.";
            case VICTIM_GREW ->
                "this pod caused the shortage. Raise its requests.memory, or find out what fills the memory.";
            case VICTIM_AND_OTHERS_GREW ->
                "those in that list caused the shortage together. Give each a request that covers its use.";
            case OTHERS_GREW -> "others caused the shortage. Limit or reserve the memory of the first in that list.";
        };
    }

    static String of(Termination end) {
        List<String> facts = new ArrayList<>();
        Lifecycle.Disruption disruption = end.disruption();
        OomIncident oom = end.oom();
        if (disruption != null) {
            facts.add("Pod " + end.namespace() + "/" + end.pod() + disruption(end, disruption));
        } else if (end.cause() == TerminationCause.OOM && oom != null) {
            facts.add(OomSentences.of(oom));
            end.containers().forEach(container -> facts.add(statusAfterOom(container.exit())));
        } else {
            end.containers().forEach(container -> exit(end, container, facts));
        }
        Shortage shortage = end.shortage();
        if (shortage != null && shortage.victim() != null) {
            facts.add("The pod used " + amount(shortage.victim()) + ".");
        }
        if (shortage != null || end.cause() == TerminationCause.OOM) {
            end.containers()
                    .forEach(container ->
                            facts.add(growth(container, end.containers().size() > 1)));
        }
        if (shortage != null) {
            facts.add(suspects(shortage.suspects()));
        }
        facts.removeIf(String::isEmpty);
        return String.join(" ", facts);
    }

    private static String disruption(Termination end, Lifecycle.Disruption disruption) {
        String quote = " (" + disruption.reason()
                + (disruption.message().isEmpty()
                        ? ""
                        : ": " + disruption.message().replaceFirst("\\.$", "")) + ").";
        return switch (end.cause()) {
            case EVICTED ->
                " was evicted by the kubelet"
                        + (end.shortage() == null ? quote : memoryEviction(end, end.shortage(), disruption));
            case PREEMPTED -> " was preempted to make room for a pod with a higher priority.";
            case DRAINED ->
                " was removed through the eviction API, as by kubectl drain, an autoscaler or a descheduler.";
            default -> " was stopped by Kubernetes" + quote;
        };
    }

    private static String memoryEviction(Termination end, Shortage shortage, Lifecycle.Disruption disruption) {
        Long available = disruption.available();
        Long threshold = disruption.threshold();
        String values = available == null || threshold == null
                ? ""
                : ": " + Objects.requireNonNullElse(shortage.signal(), "available memory") + " was "
                        + measured(available) + ", below the threshold of " + measured(threshold);
        return " because memory was short" + values + "."
                + (end.containers().isEmpty()
                        ? " None of its containers was running, and the kubelet evicts such pods first."
                        : "");
    }

    private static String statusAfterOom(@Nullable ContainerExit exit) {
        if (exit == null || (exit.isOomKilled() && exit.code() == ContainerExit.SIGKILL)) {
            return "";
        }
        return exit.isOomKilled()
                ? "The container then ended with " + code(exit) + "."
                : "The pod's status does not show the OOM kill: it says " + exit.reason() + " with " + code(exit) + ".";
    }

    private static void exit(Termination end, EndedContainer container, List<String> facts) {
        ContainerExit exit = container.exit();

        Instant startedAt = container.startedAt();
        String after =
                startedAt == null ? "" : " after " + HumanUnits.duration(Duration.between(startedAt, end.time()));
        String subject = "Container " + end.namespace() + "/" + end.pod() + "/" + container.container();
        if (exit == null || exit.isLost()) {
            facts.add(subject + " ended" + after + ", but the pod's status does not say how.");
            facts.add(container.watched() ? "" : "The agent was not running then; the node may have restarted.");
            slowness(container, facts);
            return;
        }
        facts.add(subject
                + switch (end.cause()) {
                    case OOM -> " was OOM-killed" + after + ", according to its status.";
                    case EXITED -> " exited with code 0" + after + ", although it should keep running.";

                    case KILLED -> " ended with " + code(exit) + after + ".";
                    default ->
                        exit.reason().matches("StartError|ContainerCannotRun")
                                ? " could not start. kubectl describe pod has the runtime's message."
                                : " failed with " + code(exit) + after + ". Its log should say why.";
                });
        facts.add(kernel(end, container, exit));
        if (end.cause() != TerminationCause.OOM) {
            slowness(container, facts);
        }
    }

    /** Compares the status with the kernel's counters. */
    private static String kernel(Termination end, EndedContainer container, ContainerExit exit) {
        OomIncident earlier = end.oom();
        if (earlier != null) {
            return (exit.isOomKilled() ? "Its status says OOMKilled, but it" : "It") + " had survived an OOM kill "
                    + HumanUnits.duration(Duration.between(earlier.time(), end.time())) + " before.";
        }
        if (!exit.isOomKilled() && end.cause() != TerminationCause.KILLED) {
            return "";
        }
        if (end.cause() == TerminationCause.OOM) {
            return container.watched()
                    ? "The agent saw no OOM kill of this container in the kernel's counters."
                    : "The agent was not running then.";
        }
        if (exit.isOomKilled()) {
            return "Its status says OOMKilled, but the OOM killer leaves exit code 137. It may have killed another process of the container earlier.";
        }
        return container.watched()
                ? "The kernel counted no OOM kill."
                : "Its status shows no OOM kill; the agent was not running then.";
    }

    private static void slowness(EndedContainer container, List<String> facts) {
        Double throttled = container.throttledRatio();
        if (throttled != null && LimitUse.isOftenThrottled(throttled)) {
            facts.add("It was throttled in " + percent(throttled) + " of the periods of its last 30 s.");
        }
        if (container.wasCrowdedOut()) {
            facts.add("It waited in " + percent(container.contentionRatio())
                    + " of its last minute for CPUs that others used.");
        }
        container
                .probes()
                .forEach(probe -> facts.add(
                        "It has a " + probe.type() + " probe with a timeout of " + probe.timeoutSeconds() + " s."));
    }

    private static String code(ContainerExit exit) {
        String signal = SIGNALS.get(exit.code());
        return "exit code " + exit.code() + (signal == null ? "" : " (" + signal + ")");
    }

    private static String growth(EndedContainer container, boolean isOneOfSeveral) {
        Growth growth = container.memory();
        if (growth == null) {
            return "";
        }
        String time = HumanUnits.duration(Duration.ofSeconds(growth.seconds()));
        String range = " from " + measured(growth.fromBytes()) + " to " + measured(growth.toBytes());
        return (isOneOfSeveral ? "The working set of " + container.container() : "The container's working set")
                + switch (growth.shape()) {
                    case STEADY -> " had been near " + measured(growth.toBytes()) + " for " + time + ".";
                    case GRADUAL -> " grew gradually" + range + " in " + time + ".";
                    case JUMP -> " jumped" + range + " within " + time + ".";
                };
    }

    private static String suspects(List<Shortage.Use> suspects) {
        String before = "In the " + Shortage.MINUTES + " minutes before, ";
        return suspects.isEmpty()
                ? before + "the agent saw no pod grow much beyond its request, and no system service."
                : suspects.stream()
                        .map(use -> use.name()
                                + (use.grownBytes() < 1 << 20
                                        ? " stayed at "
                                        : " grew by " + measured(use.grownBytes()) + " to ")
                                + amount(use))
                        .collect(Collectors.joining("; ", before, "."));
    }

    private static String amount(Shortage.Use use) {
        Long request = use.requestBytes();
        String used = measured(use.workingSetBytes());
        if (request == null || request == 0) {
            return used + (request == null ? "" : ", without a request");
        }
        return used + (use.aboveRequest() > 0 ? ", " + measured(use.aboveRequest()) + " above" : ", within")
                + " its request of " + QuantityText.bytes(request);
    }
}
