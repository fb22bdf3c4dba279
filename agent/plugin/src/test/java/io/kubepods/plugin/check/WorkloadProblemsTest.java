package io.kubepods.plugin.check;

import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkloadProblemsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Deployment  | replicas: 2              | conditions: [{type: ReplicaFailure, status: 'True', reason: FailedCreate, message: exceeded quota}] | | pods_not_created | exceeded quota
            Deployment  | replicas: 2              | conditions: [{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded}]                | | workload_failed  | stuck in its rollout
            Deployment  | replicas: 2              | conditions: [{type: Progressing, status: 'True'}]                   |                               | "" | !Note
            Deployment  | replicas: 0              | replicas: 0                                                         |                               | "" | scaled to 0
            Deployment  | paused: true             | replicas: 1                                                         |                               | "" | is paused
            StatefulSet | replicas: 2              | replicas: 1                          | FailedCreate@30                      | pods_not_created  | refused
            StatefulSet | replicas: 2              | replicas: 2                          | FailedCreate@30                      | ""                | !refused
            StatefulSet | replicas: 2              | replicas: 1                          | FailedCreate@30 SuccessfulCreate@20  | ""                | !refused
            StatefulSet | replicas: 2              | replicas: 1                          | FailedCreate@3000                    | ""                | !refused
            DaemonSet   | a: b                     | desiredNumberScheduled: 3            | FailedCreate@30                      | pods_not_created  | 0 of 3 nodes
            DaemonSet   | a: b                     | observedGeneration: 1                |                                      | ""                | matches no node
            Job         | activeDeadlineSeconds: 9 | conditions: [{type: FailureTarget, status: 'True', reason: DeadlineExceeded}] |             | deadline_exceeded | deadline of 9 s
            Job         | backoffLimit: 2          | conditions: [{type: Failed, status: 'True', reason: BackoffLimitExceeded}]    |             | workload_failed   | backoffLimit is 2
            Job         | a: b                     | conditions: [{type: Complete, status: 'True'}] | FailedCreate@30            | ""                | completed
            Job         | backoffLimitPerIndex: 0  | failedIndexes: '1', conditions: [{type: Failed, status: 'True', reason: FailedIndexes}] | | workload_failed | indexes: 1. Its backoffLimitPerIndex is 0
            Job         | backoffLimit: 2          | conditions: [{type: Failed, status: 'True', reason: PodFailurePolicy}]        |             | workload_failed   | !backoffLimit
            Job         | suspend: true            | a: b                                 |                                      | ""                | is suspended
            Job         | completions: 1           | a: b                                 | FailedCreate@30                      | pods_not_created  | refused
            Job         | completions: 1           | active: 1                            | FailedCreate@30                      | ""                | !refused
            CronJob     | schedule: daily          | lastScheduleTime: @600               | FailedCreate@30                      | workload_failed   | refused
            CronJob     | schedule: daily          | lastScheduleTime: @10                | FailedCreate@30                      | ""                | runs no Job now
            CronJob     | suspend: true            | a: b                                 | MissSchedule@30                      | ""                | is suspended
            """)
    void verdicts(String kind, String spec, String status, @Nullable String reasons, String ids, String part) {
        List<Event> events = Stream.ofNullable(reasons)
                .flatMap(all -> Stream.of(all.split(" ", -1)))
                .map(each -> Event.of(Scene.yaml("{involvedObject: {uid: w}, message: refused, reason: "
                        + each.replace("@", ", lastTimestamp: @") + "}")))
                .toList();
        Controller workload = new Controller(
                kind, Scene.yaml("{metadata: {name: web, uid: w}, spec: {" + spec + "}, status: {" + status + "}}"));
        Scene.expect(
                Diagnosis.ordered(WorkloadProblems.of(workload, Events.of(events), List.of(), Scene.NOW), List.of()),
                ids,
                part);
    }

    @ParameterizedTest
    @CsvSource({
        "Recreate, 0, down, 70, workload_failed",
        "Recreate, 0, down, 30, ''",
        "Recreate, 0, up, 70, ''",
        "Recreate, 1, down, 70, ''",
        "RollingUpdate, 0, down, 70, ''"
    })
    void recreateWaitsForOldPods(String strategy, int replicas, String direction, int age, String ids) {
        Event scaled = Event.of(Scene.yaml(
                "{involvedObject: {uid: w}, reason: ScalingReplicaSet, message: Scaled %s replica set web-1, lastTimestamp: @%d}"
                        .formatted(direction, age)));
        Controller workload = new Controller(
                "Deployment",
                Scene.yaml("{metadata: {name: web, uid: w}, spec: {strategy: {type: %s}}, status: {replicas: %d}}"
                        .formatted(strategy, replicas)));
        Scene.expect(
                Diagnosis.ordered(
                        WorkloadProblems.of(workload, Events.of(List.of(scaled)), List.of(), Scene.NOW), List.of()),
                ids);
    }
}
