package io.kubepods.plugin.command;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Deployer;
import io.kubepods.plugin.objects.Kubectl;
import java.util.List;
import java.util.Optional;

/**
 * Sends a fix through the tool that has deployed the workload.
 *
 * <p>For Helm, it adds a kubectl command for emergencies. For Argo CD, Flux and operators there is no command, because they can revert a direct change.
 * The plugin does not know the names of a chart's values, because Helm stores releases in Secrets.
 */
public final class DeployedFix {
    /**
     * The warning for a direct change. Helm 4 applies on the server, where kubectl becomes an owner of the field.
     * kubectl stays an owner until a forced apply sets another value.
     */
    private static final String CONFLICTS = "Helm 4 then needs --force-conflicts for later upgrades and rollbacks.";

    private DeployedFix() {}

    /**
     * Returns the problem with the deployer's advice, if the workload has a deployer. Among deployers, only Helm keeps
     * the commands, because nothing reverts them before the release's next upgrade.
     *
     * @param withCommands the problem with the commands for a workload that has no deployer
     */
    public static Problem of(Problem problem, Problem withCommands, Controller workload) {
        Deployer deployer = workload.deployer().orElse(null);
        if (deployer == null) {
            return withCommands;
        }
        if (deployer.tool() != Deployer.Tool.HELM || withCommands.commands().isEmpty()) {
            return problem.toBuilder().then(deployer.advice()).build();
        }
        return withCommands.toBuilder()
                .then(deployer.advice())
                .then("Use the command below only in an emergency: " + CONFLICTS)
                .build();
    }

    /** Returns the advice that {@code advise} gives with its patch for a workload of this deployer. */
    public static String aboutPatch(Deployer deployer) {
        return deployer.advice()
                + (deployer.tool() == Deployer.Tool.HELM ? " Patch it only in an emergency: " + CONFLICTS : "");
    }

    /** Returns the step to roll back. It names no revision, as Helm has its own numbers and keeps them in Secrets. */
    public static Step revert(Step.Undo undo, Deployer deployer) {
        return new Step.Revert(
                undo.isHealthy()
                        ? "First " + deployer.howToGoBack() + ". Before the next rollout:"
                        : "If it was healthy before, " + deployer.howToGoBack() + ".");
    }

    /** Returns the command that lists a Helm release's revisions; empty for other tools. */
    public static Optional<String> history(Deployer deployer) {
        return deployer.tool() == Deployer.Tool.HELM && !deployer.name().startsWith("-")
                ? Optional.of("helm history" + Kubectl.arguments(List.of(deployer.name(), "-n", deployer.namespace())))
                : Optional.empty();
    }
}
