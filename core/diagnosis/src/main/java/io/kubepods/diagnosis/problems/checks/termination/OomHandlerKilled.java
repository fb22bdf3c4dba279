package io.kubepods.diagnosis.problems.checks.termination;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.termination.Killer;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.util.Objects;

/** Reports a container that a program on the node killed for memory: Talos' OOM handler, systemd-oomd or earlyoom. */
public final class OomHandlerKilled implements Check {
    public static final String ID = "oom_handler_killed";

    /** The texts for one handler. The hint replaces the proof if the kill is unproven. The log says why it acted. */
    private record Words(String name, String proof, String hint, String log, String settings) {}

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.END,
                        "A program on the node killed the container for memory, before the kernel did. Talos' OOM handler says so in the kernel log, and"
                                + " systemd-oomd marks the cgroup. The agent suspects earlyoom if that service runs and less than 15 % of the node's memory was available. The metrics count such a termination as `killed`, not as an OOM.",
                        "Read the handler's log. If the node was short of memory, raise the pods' `requests.memory` to what they use. Otherwise change the"
                                + " handler's settings.",
                        OomEvidence.EXPLAINS)
                .with(Trait.SHARED_BY_NODE, Trait.MAY_BE_UNPROVEN)
                .alerts(Trigger.CRASH_LOOP);
    }

    @Override
    public Result run(Facts facts) {
        Termination termination = Objects.requireNonNull(facts.end());
        TerminatedContainer container = ExitEvidence.container(facts, TerminationCause.KILLED);
        Killer killer = container == null ? null : container.killer();
        if (container == null || killer == null || !killer.isOomHandler()) {
            return Result.FINE;
        }
        Words words = words(killer.name());
        Problem.Builder problem = Problem.titled(
                        killer.isProven()
                                ? "killed for memory by " + words.name
                                : "ended" + ExitEvidence.withCode(container) + ", probably killed for memory by "
                                        + words.name)
                .severity(90)
                .evidence(killer.isProven() ? words.proof : words.hint);
        ShortageEvidence.add(ExitEvidence.add(problem, facts, container), termination);
        return Result.of(problem.suspicion(killer.isProven() ? null : "Only its log can prove that.")
                .fix("See why it acted: " + words.log
                        + ". If memory was short, give the pods requests.memory that cover their use."
                        + " Otherwise change " + words.settings + ".")
                .fixedBy(Problem.OPERATOR)
                .chart(Problem.MEMORY));
    }

    private static Words words(String killer) {
        return switch (killer) {
            case Killer.TALOS ->
                new Words(
                        "Talos' OOM handler",
                        "The kernel log says that Talos sent SIGKILL to the whole pod. It does that if tasks on the node wait for memory.",
                        "The node runs Talos, and the pod's sandbox ended too. The agent cannot read the kernel log.",
                        "talosctl get oomactions",
                        "the triggerExpression of its OOMConfig");
            case Killer.SYSTEMD_OOMD ->
                new Words(
                        killer,
                        "systemd-oomd has marked the container's cgroup as killed. It acts on memory pressure, or if swap is nearly full.",
                        "",
                        "journalctl -u systemd-oomd",
                        "ManagedOOMMemoryPressure and ManagedOOMSwap of the slices above the pod");
            default ->
                new Words(
                        killer,
                        "",
                        "earlyoom runs on the node, and less than 15 % of its memory were available then.",
                        "journalctl -u earlyoom",
                        "its options, or remove it");
        };
    }
}
