package io.kubepods.agent.benchmark;

import io.kubepods.agent.support.BenchmarkNode;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.node.ObjectNode;

/**
 * The runs of 30 CronJobs in three namespaces. Every two seconds one pod starts, one ends and one is deleted. A pod runs for 20 s, stays in
 * the API for another minute, and causes seven watch events. One run in 50 fails.
 */
final class JobChurn {
    private static final int CRON_JOBS = 30;
    private static final int RUNNING = 10;
    private static final int IN_API = 40;
    private static final int RUNS_PER_FAILURE = 50;

    private static final String POD = """
            {"apiVersion": "v1", "kind": "Pod",
             "metadata": {"namespace": "batch-%d", "name": "%s-%05d", "uid": "%s", "finalizers": ["batch.kubernetes.io/job-tracking"]},
             "spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "registry.example/job:1", "resources":
               {"requests": {"cpu": "100m", "memory": "128Mi"}, "limits": {"cpu": "400m", "memory": "512Mi"}}}]},
             "status": {"phase": "Pending", "qosClass": "Burstable"}}
            """;

    private final BenchmarkNode node;
    private final ApiServerProcess api;
    private final Map<Integer, ObjectNode> pods = new HashMap<>();
    final IntSummaryStatistics eventBytes = new IntSummaryStatistics();

    JobChurn(BenchmarkNode node, ApiServerProcess api) {
        this.node = node;
        this.api = api;
    }

    /** Call once a second. As on a real node, the API shows a start or an end after the cgroups do. */
    void step(int second) throws IOException {
        int run = second / 2;
        if (second % 2 == 0) {
            create(run);
            if (run >= RUNNING) {
                node.endJob(run - RUNNING);
            }
            return;
        }
        reportStart(run);
        if (run >= RUNNING) {
            reportEnd(run - RUNNING);
        }
        if (run >= IN_API) {
            delete(run - IN_API);
        }
    }

    private void create(int run) throws IOException {
        String job = "report-" + run % CRON_JOBS + "-" + Instant.now().getEpochSecond() / 60;
        ObjectNode pod = RealisticPod.parse(POD.formatted(run % 3, job, run, node.jobUid(run)));
        RealisticPod.enlarge(pod, "Job", job);
        pods.put(run, pod);
        send("ADDED", run);
        node.startJob(run);
        pod.withObjectProperty("status")
                .putArray("containerStatuses")
                .addObject()
                .put("name", "main")
                .put("image", "registry.example/job:1")
                .put("restartCount", 0)
                .putObject("state")
                .putObject("waiting")
                .put("reason", "ContainerCreating");
        send("MODIFIED", run);
    }

    private void reportStart(int run) throws IOException {
        container(run, "Running")
                .put("containerID", "containerd://" + node.jobContainerId(run))
                .put("imageID", "registry.example/job@sha256:0")
                .putObject("state")
                .putObject("running")
                .put("startedAt", RealisticPod.now());
        send("MODIFIED", run);
    }

    private void reportEnd(int run) throws IOException {
        boolean fails = run % RUNS_PER_FAILURE == RUNS_PER_FAILURE - 1;
        ObjectNode container = container(run, fails ? "Failed" : "Succeeded");
        String startedAt = container.at("/state/running/startedAt").asString();
        container
                .putObject("state")
                .putObject("terminated")
                .put("exitCode", fails ? 1 : 0)
                .put("reason", fails ? "Error" : "Completed")
                .put("startedAt", startedAt)
                .put("finishedAt", RealisticPod.now())
                .put("containerID", "containerd://" + node.jobContainerId(run));
        send("MODIFIED", run);
        pod(run).withObjectProperty("metadata").remove("finalizers");
        send("MODIFIED", run);
    }

    private void delete(int run) throws IOException {
        pod(run).withObjectProperty("metadata").put("deletionTimestamp", RealisticPod.now());
        send("MODIFIED", run);
        send("DELETED", run);
        pods.remove(run);
    }

    /** Sets the pod's phase, and returns the status of its container. */
    private ObjectNode container(int run, String phase) {
        return pod(run).withObjectProperty("status").put("phase", phase).withObject("/containerStatuses/0");
    }

    private ObjectNode pod(int run) {
        return Objects.requireNonNull(pods.get(run));
    }

    private void send(String type, int run) throws IOException {
        eventBytes.accept(api.send(type, pod(run)));
    }
}
