package io.kubepods.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.PlainNode;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running Job is killed and deleted while the agent restarts. Only the state file still knows its pod. */
class DeletedDuringRestartTest {
    private final AlertNode node;

    DeletedDuringRestartTest(@TempDir Path directory) throws IOException {
        node = new AlertNode(directory, "verdicts", 30);
    }

    @AfterEach
    void close() {
        node.close();
    }

    /** The sandbox is charged to the pod too, so the kernel names the pod's cgroup. */
    private void killAtItsLimit(TestPod job) throws IOException {
        String pod = PlainNode.upwards(job.main.path()).get(1);
        node.node.count(pod, PlainNode.Event.OOM, 1);
        node.node.count(job.main.path(), PlainNode.Event.OOM_KILL, 1);
        String report = """
                4,10,%1$d,-;dd invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=999
                6,11,%1$d,-;memory: usage 262144kB, limit 262144kB, failcnt 18
                6,12,%1$d,-;oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),oom_memcg=/%2$s,task_memcg=/%3$s,task=dd,pid=77,uid=0
                3,13,%1$d,-;Memory cgroup out of memory: Killed process 77 (dd) total-vm:300000kB, anon-rss:260000kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:64kB oom_score_adj:999
                """.formatted(node.node.clock.nanos() / 1_000, pod, job.main.path());
        Files.writeString(node.node.kmsg, report, StandardOpenOption.APPEND);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itHasOneAlertWithItsWorkloadAndLabels(boolean isApiUp) throws IOException {
        Files.writeString(node.node.kmsg, "6,1,1000,-;booted\n");
        node.agent.stop();
        node.startAgent();
        TestPod job =
                node.create("Job", "ci", "build-1").withTeam("tools").start().withEventFiles();
        node.pass(20);

        node.agent.stop();
        node.pass(5);
        killAtItsLimit(job);
        job.delete();
        node.pass(15);
        node.setApiUp(isApiUp);
        node.startAgent();
        node.pass(40);
        node.setApiUp(true);
        node.pass(400);

        List<String> labels = List.of("alert", "workload", "label_team", "container", "cause", "limit", "recommended");
        assertEquals(
                List.of(List.of("oom", "build", "tools", "main", "container_limit", "256Mi", "512Mi")),
                node.spans().stream()
                        .map(span -> labels.stream().map(span.labels()::get).toList())
                        .toList());
        assertEquals(
                List.of("build container_limit 1.0"),
                Exposition.of(node.scrapeNow(), "kubepods_ooms_total").stream()
                        .map(each -> each.label("workload") + " " + each.label("cause") + " " + each.value())
                        .toList());
    }
}
