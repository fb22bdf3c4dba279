package io.kubepods.plugin.command;

import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Kubectl;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the commands of a fix from its steps.
 *
 * <p>Commands are for a POSIX shell. They repeat the user's KUBECONFIG, context and {@code --as}, but never a token or password. A Job or a pod without
 * an owner gets values, but no command.
 */
public final class FixCommands {
    private static final String RECREATE = "{\"spec\":{\"strategy\":{\"type\":\"Recreate\",\"rollingUpdate\":null}}}";
    private static final String NO_SURGE =
            "{\"spec\":{\"strategy\":{\"rollingUpdate\":{\"maxSurge\":0,\"maxUnavailable\":1}}}}";

    private FixCommands() {}

    /** Returns the problem with the commands that need no template: to undo, to delete, or to set a strategy. */
    public static Problem forActions(Problem problem) {
        return problem.toBuilder()
                .commands(
                        problem.steps().stream().flatMap(FixCommands::commandOf).toList())
                .build();
    }

    /**
     * Returns the problem with the commands that apply its edits; unchanged if the edits get no command.
     *
     * @param option the runtime's option that must follow the edits; null if there is none
     * @param stuckPod a pod that the workload would not replace by itself; null if there is none
     */
    public static Problem forEdits(
            Problem problem, @Nullable Edit option, Controller workload, @Nullable ObjectRef stuckPod) {
        String edit =
                EditCommand.of(workload, problem.container(), problem.edits()).orElse(null);
        if (edit == null) {
            return problem;
        }
        Problem.Builder result = problem.toBuilder();
        List<String> commands = new ArrayList<>(List.of(edit));
        if (option != null) {
            EditCommand.of(workload, problem.container(), List.of(option)).ifPresent(commands::add);
        }
        if (commands.stream().anyMatch(each -> each.contains(OptionCommand.OVERRIDES_JVM + "="))) {
            result.then("The command's " + OptionCommand.OVERRIDES_JVM
                    + " overrides all other options, so remove it when your manifest has the value.");
        }
        if (stuckPod != null) {
            commands.add(Kubectl.command("delete", stuckPod));
        }
        return result.commands(commands).build();
    }

    private static Stream<String> commandOf(Step step) {
        return switch (step) {
            case Step.Undo undo ->
                Stream.of(Kubectl.command("rollout undo", undo.workload(), "--to-revision=" + undo.revision()));
            case Step.Delete delete -> Stream.of(Kubectl.command("delete", delete.object()));
            case Step.SetStrategy set ->
                Stream.of(Kubectl.command(
                        "patch",
                        set.deployment(),
                        "-p",
                        set.strategy() == Step.Strategy.RECREATE ? RECREATE : NO_SURGE));
            default -> Stream.empty();
        };
    }
}
