package io.kubepods.lab.replay;

import io.kubepods.lab.exam.Trouble;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.print.PluginTexts;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Asks about one trouble with {@code --no-agents}. The answer may know less than the right one, but must not be wrong. */
final class ObserverWithoutAgents {
    private final Trouble trouble;
    private final Commands commands;
    private final Agreement agreement;
    private Supplier<String> text = () -> "";

    ObserverWithoutAgents(Trouble trouble, Commands commands) {
        this.trouble = trouble;
        this.commands = commands;
        agreement = new Agreement(trouble.name(), commands, _ -> false);
    }

    /**
     * Returns the faults.
     *
     * @param isKept true to keep this answer for {@link #text}
     */
    List<String> ask(Instant now, boolean isKept) throws IOException, InterruptedException {
        Commands.Explained answer;
        try {
            answer = commands.explain(Target.parse(trouble.target(), trouble.name()));
        } catch (IllegalArgumentException notFound) {
            text = isKept ? notFound::getMessage : text;
            return List.of();
        }
        text = isKept ? () -> PluginTexts.of(answer.printed(), now) : text;
        List<String> faults = new ArrayList<>(agreement.contradictions(answer.judged(), List.of(), now));
        Observer.problems(answer.printed()).stream()
                .filter(problem -> !trouble.expected().allowsWithoutAgent(problem))
                .forEach(problem -> faults.add(
                        "reports " + problem.id() + " for " + trouble.expected().problem()));
        return List.copyOf(faults);
    }

    String text() {
        return "=== " + trouble.name() + "\n" + text.get().strip() + "\n" + agreement.summary() + "\n\n";
    }
}
