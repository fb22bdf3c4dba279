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
    /** Helm 4 applies on the server, where kubectl becomes an owner of the field. It stays one until a forced apply sets another value. */
    private static final String CONFLICTS = "Helm 4 then needs --force-conflicts for later upgrades and rollbacks.";

    private DeployedFix() {}

    /**
     * Only a Helm release keeps the commands, because nothing reverts them before its next upgrade.
     *
     * @param withCommands the same problem as for a workload that kubectl has created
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

    /** For {@code advise}. */
    public static String aboutPatch(Deployer deployer) {
        return deployer.advice()
                + (deployer.tool() == Deployer.Tool.HELM ? " Patch it only in an emergency: " + CONFLICTS : "");
    }

    /** Helm numbers its revisions differently, and keeps them in Secrets. So the user must choose one. */
    public static Step revert(Step.Undo undo, Deployer deployer) {
        return new Step.Revert(
                undo.isHealthy()
                        ? "First " + deployer.howToGoBack() + ". Before the next rollout:"
                        : "If it was healthy before, " + deployer.howToGoBack() + ".");
    }

    public static Optional<String> history(Deployer deployer) {
        return deployer.tool() == Deployer.Tool.HELM && !deployer.name().startsWith("-")
                ? Optional.of("helm history" + Kubectl.arguments(List.of(deployer.name(), "-n", deployer.namespace())))
                : Optional.empty();
    }
}
