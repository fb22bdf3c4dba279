package io.kubepods.diagnosis.problems.checks.termination;

import static io.kubepods.diagnosis.problems.HumanUnits.count;
import static io.kubepods.diagnosis.problems.HumanUnits.duration;

import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.oom.incident.OomIncident;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the status and the kernel's counters say about the exit of one container. */
final class ExitEvidence {
    private static final Map<Integer, String> SIGNALS = Map.of(
            129, "SIGHUP", 130, "SIGINT", 132, "SIGILL", 134, "SIGABRT", 135, "SIGBUS", 136, "SIGFPE", 137, "SIGKILL",
            139, "SIGSEGV", 143, "SIGTERM");

    private ExitEvidence() {}

    /** Returns the terminated container if the termination has one of these causes; otherwise null. */
    static @Nullable TerminatedContainer container(Facts facts, TerminationCause... causes) {
        Termination termination = Objects.requireNonNull(facts.end());
        return List.of(causes).contains(termination.cause())
                        && !termination.containers().isEmpty()
                ? termination.containers().getFirst()
                : null;
    }

    /** Returns " with exit code 137 (SIGKILL)", or "" if the status has no exit code. */
    static String withCode(TerminatedContainer container) {
        ContainerExit exit = container.exit();
        return exit == null || exit.isLost() ? "" : " with " + code(exit);
    }

    static String code(ContainerExit exit) {
        String signal = SIGNALS.get(exit.code());
        return "exit code " + exit.code() + (signal == null ? "" : " (" + signal + ")");
    }

    /** Adds how long the container ran, any rule that restarts the whole pod, and what is known about OOM kills. */
    static Problem.Builder add(Problem.Builder problem, Facts facts, TerminatedContainer container) {
        Instant startedAt = container.startedAt();
        if (startedAt != null && startedAt.isAfter(Instant.EPOCH)) {
            problem.evidence("It had run for " + duration(Duration.between(startedAt, facts.time())) + ".");
        }
        ContainerExit exit = container.exit();
        if (exit != null && ContainerExit.RESTART_ALL.equals(exit.ruleAction())) {
            problem.evidence("Its restartPolicyRules restart all containers of the pod for this code.");
        }
        return exit == null || exit.isLost()
                ? problem
                : problem.evidence(oomKillSentence(Objects.requireNonNull(facts.end()), container, exit));
    }

    /** Compares the status with the kernel's counters of OOM kills. Returns "" if there is nothing to say. */
    private static String oomKillSentence(Termination termination, TerminatedContainer container, ContainerExit exit) {
        OomIncident earlier = termination.oom();
        if (earlier != null) {
            return (exit.isOomKilled() ? "Its status says OOMKilled, but it" : "It") + " had survived an OOM kill "
                    + duration(Duration.between(earlier.time(), termination.time())) + " before.";
        }
        if (exit.isOomKilled()) {
            return "Its status says OOMKilled, but the OOM killer leaves exit code 137. It may have killed another process of the container earlier.";
        }
        if (termination.cause() != TerminationCause.KILLED) {
            return "";
        }
        Long kills = container.earlierOomKills();
        if (kills != null) {
            return "The kernel counted at least " + count(kills, "OOM kill") + " before the agent started.";
        }
        return container.watched()
                ? "The kernel counted no OOM kill."
                : "Its status shows no OOM kill; the agent was not running then.";
    }
}
