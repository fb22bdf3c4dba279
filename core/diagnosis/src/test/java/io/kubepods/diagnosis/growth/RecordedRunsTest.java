package io.kubepods.diagnosis.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.measure.growth.Urgency;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Replays the memory of real programs. The test prints the scores below.
 *
 * <p>We recorded 14 leaking and 27 healthy runs of PostgreSQL, Redis, memcached, Prometheus, nginx, gunicorn, Node.js, Go and a JVM on Linux 6.12. Each
 * took about 30 minutes with generated load. The agent gets only the memory use, and not the programs' options.
 *
 * <p>A leak counts as found if it is reported ten minutes before the kill, and the predicted time is right within a factor of two. For a healthy run,
 * any report is a false alarm.
 *
 * <p>The agent's early note found 13 of the 14 leaks, but also appeared in 19 of the 27 healthy runs. No run got more than a note, because a warning
 * needs 30 minutes of growth. {@code predict_linear} with its best settings found 13 leaks, with 8 false alarms.
 *
 * <p>Replayed 48 times more slowly, the runs last a day. The warning then found 13 leaks three hours before the kill, with one false alarm.
 */
@Tag("stress")
class RecordedRunsTest {
    private static final Path TRACES = Path.of("src/test/resources/traces");
    private static final LeakRule AGENT = new LeakRule.Agent(Urgency.WARNING);
    private static final LeakRule EXPLAIN = new LeakRule.Agent(Urgency.UNCLEAR);
    private static final int AHEAD_SECONDS = 600;

    private static final int DAY_AHEAD_SECONDS = 3 * 3_600;

    /** Makes a day of half an hour. */
    private static final int STRETCH = 48;

    private final List<RecordedRun> train = RecordedRun.readAll(TRACES.resolve("train"));
    private final List<RecordedRun> aside = RecordedRun.readAll(TRACES.resolve("aside"));
    private final List<RecordedRun> all =
            Stream.concat(train.stream(), aside.stream()).toList();

    RecordedRunsTest() throws IOException {}

    /**
     * @param missed leaks without a warning at the given time before the kill
     * @param mistimed leaks with such a warning, whose time is not right within a factor of two
     * @param falseAlarms healthy runs with a warning at any time
     */
    private record Score(List<String> missed, List<String> mistimed, List<String> falseAlarms) {
        static Score of(LeakRule rule, List<RecordedRun> runs, int aheadSeconds) {
            Score score = new Score(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            runs.forEach(run -> score.add(run, rule.warnings(run), aheadSeconds));
            return score;
        }

        private void add(RecordedRun run, Map<Long, Double> warnings, int aheadSeconds) {
            if (!run.isLeak()) {
                if (!warnings.isEmpty()) {
                    falseAlarms.add(run.name());
                }
                return;
            }
            if (run.killedAt() < 0) {
                return;
            }
            long asked = run.samples().stream()
                    .mapToLong(RecordedRun.Sample::second)
                    .filter(second -> second <= run.killedAt() - aheadSeconds)
                    .max()
                    .orElse(-1);
            Double predicted = warnings.get(asked);
            long left = run.killedAt() - asked;
            if (predicted == null) {
                missed.add(run.name());
            } else if (predicted < left / 2.0 || predicted > left * 2.0) {
                mistimed.add(run.name());
            }
        }

        int errors() {
            return missed.size() + mistimed.size() + falseAlarms.size();
        }
    }

    /** These leaks kill within half an hour, so they cannot be told from a warm-up. */
    @Test
    void explainBeginsWithLeaksTenMinutesAheadAndNobodyIsAlerted() {
        Score score = print("all", EXPLAIN, all, AHEAD_SECONDS);
        assertEquals(
                14,
                all.stream().filter(run -> run.isLeak() && run.killedAt() > 0).count());
        assertEquals(27, all.stream().filter(run -> !run.isLeak()).count());
        assertOnly(List.of("gunicorn-objects"), score.missed);
        assertOnly(List.of(), score.mistimed);
        assertOnly(List.of(), print("all", AGENT, all, AHEAD_SECONDS).falseAlarms);
    }

    @Test
    void warnsOfTheSameLeaksInADay() {
        Score score = print("a day", AGENT, day(), DAY_AHEAD_SECONDS);
        assertOnly(List.of("gunicorn-beside-page-cache"), score.missed);
        assertOnly(List.of(), score.mistimed);
        assertOnly(List.of("gunicorn-steady"), score.falseAlarms);
    }

    private static void assertOnly(List<String> known, List<String> errors) {
        assertEquals(
                List.of(), errors.stream().filter(name -> !known.contains(name)).toList());
    }

    @Test
    void hasFewerFalseAlarmsThanOtherRules() {
        List<LeakRule> alerts = new ArrayList<>();
        List<LeakRule> coroots = new ArrayList<>();
        for (int window : List.of(120, 300, 600, 900, 1200)) {
            for (int ahead : List.of(600, 900, 1200, 1800)) {
                List.of(0, 120, 300, 600).forEach(wait -> alerts.add(new LeakRule.PredictLinear(window, ahead, wait)));
            }
            List.of(10, 25, 50, 100).forEach(percent -> coroots.add(new LeakRule.Coroot(window, percent)));
        }
        int falseAlarms = Score.of(AGENT, all, AHEAD_SECONDS).falseAlarms.size();
        for (LeakRule rule : List.of(best(alerts), best(coroots))) {
            assertTrue(
                    falseAlarms
                            < print("all", rule, all, AHEAD_SECONDS).falseAlarms.size(),
                    rule.toString());
        }
        print("a day", new LeakRule.Coroot(3600, 10), day(), DAY_AHEAD_SECONDS);
    }

    /** promtool 2.42 gave this value for predict_linear(working_set[2m], 600) on the same samples. */
    @Test
    void fitsTheSameLineAsPrometheus() {
        RecordedRun run = train.stream()
                .filter(each -> each.name().equals("go-after-warm-up"))
                .findFirst()
                .orElseThrow();
        LeakRule.Line line =
                LeakRule.Line.fit(LeakRule.last(120, run.samples().subList(0, 29)), RecordedRun.Sample::workingSet);

        assertEquals(301_352_127.30, line.at(280 + 600), 0.01);
    }

    private List<RecordedRun> day() {
        return all.stream().map(run -> run.stretched(STRETCH)).toList();
    }

    /** The other rules get their best setting for all runs, even for those that were kept aside. */
    private LeakRule best(List<LeakRule> rules) {
        return rules.stream()
                .min(Comparator.comparingInt(
                        rule -> Score.of(rule, all, AHEAD_SECONDS).errors()))
                .orElseThrow();
    }

    private static Score print(String title, LeakRule rule, List<RecordedRun> runs, int aheadSeconds) {
        Score score = Score.of(rule, runs, aheadSeconds);
        System.out.println(title + ", " + rule + ": " + score);
        return score;
    }
}
