package io.kubepods.plugin.check.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.check.Scene;
import io.kubepods.plugin.objects.Controller;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The Jobs of a CronJob, and the autoscaler of a Deployment. */
class DependentsTest {
    /** The span begins on a Sunday at 12:00 UTC. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            */10 * * * *       | ''         | 1   | 6
            5/20,7 * * * *     | ''         | 1   | 4
            0 9-17 * * MON-FRI | ''         | 168 | 45
            0 0 3 * 5          | ''         | 168 | 2
            @daily             | ''         | 4   | 0
            @daily             | Asia/Tokyo | 4   | 1
            @yearly            | ''         | 8784 | 1
            @annually          | ''         | 4   | 0
            @every 1h30m       | ''         | 4   | 2
            @every day         | ''         | 4   | -1
            """)
    void runsOfASchedule(String schedule, String zone, int hours, long runs) {
        assertEquals(
                runs,
                CronSchedule.runs(schedule, zone, Scene.NOW, Scene.NOW.plus(Duration.ofHours(hours)))
                        .orElse(-1));
    }

    @ParameterizedTest
    @CsvSource({
        "*/10 * * * *, Forbid, 3600, 60, 'CronJob c has skipped 6 runs, because its Job does not end'",
        "*/10 * * * *, Forbid, 1200, 60, ''",
        "*/10 * * * *, Forbid, 3600, 3000, ''",
        "0 9 * * *, Forbid, 97200, 600, 'CronJob c has skipped 1 run, because its Job does not end'",
        "*/10 * * * *, Allow, 3600, 60, CronJob c has a Job that does not end"
    })
    void aJobHangsIfItTakesFarLongerThanUsual(String schedule, String policy, int age, int usual, String title) {
        Controller cronJob = new Controller(
                "CronJob",
                Scene.yaml(
                        "{metadata: {name: c}, spec: {schedule: '%s', concurrencyPolicy: %s}, status: {active: [{name: j}]}}"
                                .formatted(schedule, policy)));
        List<Controller> jobs = Stream.of(
                        "metadata: {name: j, creationTimestamp: @" + age + "}",
                        "{metadata: {creationTimestamp: @200000}, status: {completionTime: @" + (200_000 - usual)
                                + "}}")
                .map(job -> new Controller("Job", Scene.yaml(job)))
                .toList();
        assertEquals(
                title,
                HangingJob.of(cronJob, jobs, Scene.NOW).map(Problem::title).orElse(""));
    }

    @ParameterizedTest
    @CsvSource({
        "FailedGetResourceMetric, missing request for cpu, 5, problem",
        "FailedGetResourceMetric, no metrics returned, 100, note",
        "FailedGetResourceMetric, no metrics returned, 400, problem",
        "FailedGetExternalMetric, timeout, 20, note",
        "ScalingDisabled, the count is zero, 400, nothing"
    })
    void anAutoscalerMayLackMetricsForAWhile(String reason, String message, int age, String verdict) {
        JsonNode json = Scene.yaml(
                "status: {conditions: [{type: ScalingActive, status: 'False', reason: %s, message: %s, lastTransitionTime: @%d}]}"
                        .formatted(reason, message, age));
        assertEquals(
                verdict,
                AutoscalerProblems.of(new Controller("", json), Scene.NOW)
                        .map(each -> each.isNote() ? "note" : "problem")
                        .orElse("nothing"));
    }
}
