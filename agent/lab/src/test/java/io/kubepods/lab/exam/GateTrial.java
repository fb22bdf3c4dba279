package io.kubepods.lab.exam;

import io.kubepods.plugin.answers.Gate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * Runs {@code explain --wait} beside {@code kubectl rollout status}.
 *
 * @param explain returns the plugin's output for these flags
 */
record GateTrial(Trouble rollout, Function<List<String>, String> explain, Path transcript) {
    private static final String TIMEOUT = "--timeout=12m";

    Grade apply() throws IOException, InterruptedException {
        Process kubectl = new ProcessBuilder(
                        "kubectl", "rollout", "status", rollout.target(), "-n", rollout.name(), TIMEOUT)
                .redirectErrorStream(true)
                .redirectOutput(Path.of(transcript + ".kubectl").toFile())
                .start();
        try {
            String output = explain.apply(List.of("--wait", "--no-agents", TIMEOUT));
            Files.writeString(transcript, output);
            if (rollout.gate() == Gate.State.FAILED) {
                return grade(output.startsWith("exit 3"), "fails a bad rollout");
            }
            return kubectl.waitFor() == 0
                    ? grade(!output.startsWith("exit "), "passes as kubectl does")
                    : Grade.unstaged("kubectl does not pass it");
        } finally {
            kubectl.destroy();
        }
    }

    private static Grade grade(boolean holds, String claim) {
        return new Grade(holds ? Grade.Mark.RIGHT : Grade.Mark.WRONG, List.of((holds ? "" : "not true: ") + claim));
    }
}
