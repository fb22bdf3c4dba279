package io.kubepods.model.kubelet;

import java.util.Set;

/**
 * What a pod is a replica of.
 *
 * @param kind as in the API, such as Deployment; StaticPod for a file on the node
 */
public record Workload(String kind, String name) {
    /** Of a pod that nothing controls. */
    public static final Workload NONE = new Workload("", "");

    private static final Set<String> JOBS = Set.of(
            "Job",
            "CronJob",
            "ScaledJob",
            "Workflow",
            "CronWorkflow",
            "WorkflowTemplate",
            "TaskRun",
            "Task",
            "Pipeline",
            "SparkApplication",
            "ScheduledSparkApplication",
            "EphemeralRunner",
            "AutoscalingRunnerSet");

    /** True if its containers do a piece of work and end. */
    public boolean runsToCompletion() {
        return JOBS.contains(kind);
    }
}
