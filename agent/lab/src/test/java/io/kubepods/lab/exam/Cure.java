package io.kubepods.lab.exam;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.kubepods.diagnosis.problems.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/**
 * Runs the commands that the plugin prints for a trouble, unchanged, until no problem is left.
 *
 * @param explain returns the plugin's output for these flags
 * @param transcript gets each answer whose command is run, and the last one
 */
record Cure(Trouble trouble, Function<List<String>, String> explain, Path transcript) {
    private static final int MAX_COMMANDS = 3;
    private static final Duration PATIENCE = Duration.ofMinutes(8);
    private static final Duration RETRY = Duration.ofSeconds(25);

    /** Throttling is measured over a minute, and a CronJob runs once in it. */
    private static final Duration LEAST_QUIET = Duration.ofSeconds(75);

    Grade apply() throws IOException, InterruptedException {
        List<List<String>> done = new ArrayList<>();
        List<String> failedSpecs = new ArrayList<>();
        Duration quiet = Collections.max(List.of(LEAST_QUIET, trouble.within()));
        Instant deadline = Instant.now().plus(PATIENCE);
        Instant troubledAt = Instant.now();
        while (Instant.now().isBefore(deadline)) {
            Thread.sleep(RETRY.toMillis());
            List<Problem> found = problems();
            List<String> commands = found.stream()
                    .map(Problem::commands)
                    .filter(each -> !each.isEmpty() && !done.contains(each))
                    .findFirst()
                    .orElse(null);
            if (!found.isEmpty() || done.isEmpty()) {
                troubledAt = Instant.now();
            } else if (Instant.now().isAfter(troubledAt.plus(quiet))) {
                return result(Grade.Mark.RIGHT, "cured by command " + done.size());
            }
            if (commands != null && done.size() < MAX_COMMANDS) {
                failedSpecs.add(spec());
                run(commands);
                String next = spec();
                if (failedSpecs.contains(next) && !next.equals(failedSpecs.get(done.size()))) {
                    return result(Grade.Mark.WRONG, "returns to a spec that has failed");
                }
                done.add(commands);
                deadline = Instant.now().plus(PATIENCE);
            }
        }
        return done.isEmpty()
                ? result(Grade.Mark.SILENT, "gets no command")
                : result(Grade.Mark.WRONG, "is not cured by command " + done.size());
    }

    /** A pod that is still starting is not cured yet. Busy pods wait for the guest's one CPU, whatever their spec says. */
    private List<Problem> problems() throws IOException {
        String json = explain.apply(List.of("-o", "json"));
        List<Problem> all = Expectation.Answer.of(json, json).problems();
        if (all == null) {
            throw new IOException(json);
        }
        boolean runsForEver = !trouble.target().startsWith("cronjob/");
        return all.stream()
                .filter(each -> each.isNote()
                        ? runsForEver && each.id().equals("starting")
                        : !each.id().equals("cpu_contention"))
                .toList();
    }

    private String spec() throws IOException, InterruptedException {
        return Stage.run(List.of("kubectl", "get", trouble.target(), "-n", trouble.name(), "-o", "jsonpath={.spec}"));
    }

    private void run(List<String> commands) throws IOException, InterruptedException {
        note(explain.apply(List.of()));
        for (String command : commands) {
            note("$ " + command + "\n" + Stage.run(List.of("sh", "-c", command)));
        }
    }

    private Grade result(Grade.Mark mark, String reason) throws IOException {
        note(explain.apply(List.of()));
        return new Grade(mark, List.of(reason));
    }

    private void note(String text) throws IOException {
        Files.writeString(transcript, text + "\n", CREATE, APPEND);
    }
}
