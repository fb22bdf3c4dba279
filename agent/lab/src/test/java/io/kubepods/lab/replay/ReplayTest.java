package io.kubepods.lab.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.GoldenFile;
import io.kubepods.InMemory;
import io.kubepods.lab.Lab;
import io.kubepods.lab.exam.Recorder;
import io.kubepods.lab.exam.Trouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays the recordings of the exam. The test fails if:
 *
 * <ul>
 *   <li>an answer is wrong at any moment
 *   <li>the right answer takes longer than the trouble's field {@code within} allows, or disappears again
 *   <li>a healthy workload gets an Event
 *   <li>{@code top}, {@code incidents}, the problem metric or an Event of the agent contradicts {@code explain}
 *   <li>the final output of any of these differs from answers.txt. {@code -Dgolden.update} rewrites that file, so a review shows every change
 *       of wording
 * </ul>
 *
 * <p>Each question is also asked with {@code --no-agents}. That answer may be less complete, but must not be wrong, and {@code top} and
 * {@code incidents} must agree with it. answers-without-agents.txt has the last of these answers.
 *
 * <p>Seeded variants stop or kill the agent at random moments, and restart it with its state file up to 10 s later. They also delay pods, Events
 * and the agent's watch by up to 10 s each. The answers must still not be wrong, and the agent must record and count the same terminations.
 *
 * <p>{@code -Dreplay.seeds=17,18} chooses these variants. {@code -Dreplay.only} selects recordings by a regular expression, and leaves the expected
 * {@code answers.txt} unchanged. With {@code -Dreplay.trace=NAME -Dunit.tests.quiet=false}, the test prints each answer about that trouble.
 *
 * <p>{@code Recorder} describes the format of a recording. If a check needs a new input, add it to the recorder and record that check's wave again.
 */
class ReplayTest {
    private static final String ONLY = System.getProperty("replay.only", "");

    private static final int QUICK_ASK_INTERVAL = 30_000;
    private static final int HEALTHY_ASK_INTERVAL = 15_000;
    private static final long MAX_BYTES = 15_000_000;

    @TempDir(factory = InMemory.class)
    private Path directory;

    private final Map<String, Trouble> troubles;

    ReplayTest() throws IOException {
        troubles = Trouble.readAll(Lab.DIRECTORY.resolve("exam/troubles")).stream()
                .flatMap(Trouble::withTwin)
                .collect(Collectors.toMap(Trouble::name, each -> each));
    }

    @Test
    void theAnswersOfTwoWavesAreRight() throws IOException {
        String expected = Files.readString(Lab.DIRECTORY.resolve("exam/answers.txt"));
        for (Replay.Result result : replay("on-call|cpu", _ -> List.of(), true)) {
            for (String answer : result.texts().split("(?m)^(?==== )", -1)) {
                assertTrue(
                        GoldenFile.UPDATE || expected.contains(answer),
                        () -> "Not in answers.txt (-Dgolden.update rewrites it):\n" + answer);
            }
        }
    }

    /** The seeds are fixed, so that a commit always gets the same result. */
    @Test
    @Tag("long")
    void everyAnswerIsRight() throws IOException {
        List<Replay.Result> results = replay(ONLY, _ -> List.of(1L), true);
        if (ONLY.isEmpty()) {
            GoldenFile.check(
                    Lab.DIRECTORY.resolve("exam/answers.txt"),
                    results.stream().map(Replay.Result::texts).collect(Collectors.joining()));
            GoldenFile.check(
                    Lab.DIRECTORY.resolve("exam/answers-without-agents.txt"),
                    results.stream().map(Replay.Result::textsWithoutAgents).collect(Collectors.joining()));
        }
    }

    /** The time grows with the waves, their seeds and the questions. All waves with eight seeds each take over 20 minutes of CPU. */
    @Test
    @Tag("stress")
    @Tag("runs-once")
    void restartsAndDelaysMakeNoAnswerWrong() throws IOException {
        replay(ONLY, ReplayTest::stressSeeds, false);
    }

    /** Each wave gets two of the seeds from 2 to 9, by its name. */
    private static List<Long> stressSeeds(Recording recording) {
        String given = System.getProperty("replay.seeds");
        long first = 2 + 2L * Math.floorMod(recording.name().hashCode(), 4);
        return given == null
                ? List.of(first, first + 1)
                : Stream.of(given.split(",", -1)).map(Long::valueOf).toList();
    }

    @Test
    void everyTroubleIsRecordedInLittleSpace() throws IOException {
        Set<String> missing = new TreeSet<>(troubles.keySet());
        long bytes = 0;
        for (Recording recording : Recording.all()) {
            bytes += Files.size(recording.file());
            recording.lines().stream()
                    .filter(line -> line.type() == Recorder.Type.HAPPENED)
                    .forEach(line -> missing.remove(line.content()));
        }
        assertEquals(Set.of(), missing, "Record their waves with agent/lab/exam/record.");
        assertTrue(bytes < MAX_BYTES, "The recordings have " + bytes + " bytes.");
    }

    private Replay.Result replay(Recording recording, List<Long> seeds, boolean isQuick) {
        Path own = directory.resolve(recording.name());
        if (!recording.isHealthyWave()) {
            return Replay.of(recording, troubles, seeds, Replay.ASK_INTERVAL, own);
        }
        // Each variant of such a wave takes minutes if it is asked as often as the others.
        return isQuick
                ? Replay.of(recording, troubles, List.of(), QUICK_ASK_INTERVAL, own)
                : Replay.of(recording, troubles, seeds.subList(0, 1), HEALTHY_ASK_INTERVAL, own);
    }

    private List<Replay.Result> replay(String only, Function<Recording, List<Long>> seeds, boolean isQuick)
            throws IOException {
        List<Replay.Result> results = Recording.all().parallelStream()
                .filter(recording -> only.isEmpty() || recording.name().matches(only))
                .map(recording -> replay(recording, seeds.apply(recording), isQuick))
                .toList();
        assertFalse(results.isEmpty(), "No recording matches " + only);
        List<String> faults =
                results.stream().flatMap(each -> each.faults().stream()).toList();
        assertTrue(faults.isEmpty(), () -> "\n" + String.join("\n", faults) + "\n");
        return results;
    }
}
