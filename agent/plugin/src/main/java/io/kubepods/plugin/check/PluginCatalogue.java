package io.kubepods.plugin.check;

import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.plugin.check.probe.SidecarProbes;
import io.kubepods.plugin.check.service.ServiceProblems;
import java.util.List;
import java.util.stream.Stream;

/** All checks of the plugin, and the steps that follow them. */
public final class PluginCatalogue {
    static final List<PodCheck> CHECKS = List.of(
            new Deletion(),
            new Completed(),
            new SpecProblems(),
            new NodeNotReady(),
            new Scheduling(),
            new BeingKilled(),
            new Startup(),
            new Readiness(),
            new KeptRunning(),
            new IgnoredAnnotations());

    /** The steps after the checks, in their order. Each step gets the result of the one before. */
    static final List<Amendment> AMENDMENTS = List.of(
            new TemplateDifference(),
            new OutdatedReplica(),
            new PendingResize(),
            Startup::addOldPods,
            Startup::addBackOffs,
            (pod, problems) -> SidecarProbes.blameSidecars(pod.api(), problems),
            new Warnings());

    /** The kinds of problems that only the plugin finds. */
    public static final List<Kind> KINDS = Stream.of(
                    CHECKS.stream().flatMap(check -> check.kinds().stream()),
                    Stream.of(TerminationProofs.HOOK_FAILED),
                    WorkloadProblems.KINDS.stream(),
                    Stream.of(ServiceProblems.SERVICE_MISMATCH),
                    AMENDMENTS.stream().flatMap(step -> step.kinds().stream()))
            .flatMap(kinds -> kinds)
            .toList();

    private PluginCatalogue() {}

    /** Returns true if the problem's kind has the trait. Unlike {@link Problem#has}, it knows the plugin's kinds. */
    public static boolean has(Problem problem, Trait trait) {
        return problem.has(trait)
                || KINDS.stream()
                        .anyMatch(kind -> kind.matches(problem) && kind.traits().contains(trait));
    }
}
