package io.kubepods.agent.contract;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;

import io.kubepods.PlainNode;
import io.kubepods.agent.Agent;
import io.kubepods.agent.kubernetes.kube.TestApiServer;
import io.kubepods.agent.support.ConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * An agent with every optional feature: names from a file, an API server, a state file and a kernel log. The node's pods show findings
 * and resizes that no fixture node has, and two of its interface files cannot be read.
 */
final class FullAgent implements AutoCloseable {
    /**
     * A pod of one container.
     *
     * @param resources of the container, as JSON
     * @param conditions of the pod's status, as JSON
     */
    private record Pod(String name, String uid, String id, String resources, String conditions) {
        static Pod of(int number, String name, String resources, String conditions) {
            String uid = "00000000-0000-4000-8000-%012d".formatted(number);
            return new Pod(name, uid, "%064d".formatted(number), resources, conditions);
        }

        String json() {
            return """
                    {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "shop", "name": "%s", "uid": "%s"},
                     "spec": {"containers": [{"name": "api", "image": "api:1", "resources": {%s}}]},
                     "status": {"qosClass": "Burstable", "conditions": [%s], "containerStatuses": [
                      {"name": "api", "image": "api:1", "containerID": "containerd://%s"}]}}
                    """.formatted(name, uid, resources, conditions, id);
        }
    }

    /** The API server would refuse the memory limit, because "MB" is no unit. */
    private static final Pod ORDER_API = Pod.of(1, "order-api-0", """
            "limits": {"memory": "64MB"}""", "");

    private static final List<Pod> PODS = List.of(
            ORDER_API,
            Pod.of(2, "small", """
                    "requests": {"memory": "16Mi"}, "limits": {"cpu": "5m", "memory": "128M"}""", ""),
            Pod.of(3, "no-cpu", """
                    "limits": {"memory": "64Mi"}""", ""),
            Pod.of(4, "growing", """
                    "limits": {"cpu": "2"}""", """
                    {"type": "PodResizeInProgress", "status": "True"}"""),
            Pod.of(5, "waiting", "", """
                    {"type": "PodResizePending", "status": "True"}"""));

    private static final String CGROUP = "/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod"
            + ORDER_API.uid().replace('-', '_') + ".slice/cri-containerd-" + ORDER_API.id() + ".scope";

    /** What Linux 6.12 logs of an OOM at a container's limit, without the stack. */
    private static final String OOM = """
            4,1,1000000,-;java invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=985
            6,2,1000010,-;memory: usage 65536kB, limit 65536kB, failcnt 7
            6,3,1000020,-;swap: usage 0kB, limit 0kB, failcnt 0
            6,4,1000030,-;Memory cgroup stats for %1$s:
            6,5,1000040,-;anon 60000000
            6,6,1000050,-;file 4096
            6,7,1000060,-;kernel 1048576
            6,8,1000070,-;shmem 0
            6,9,1000080,-;oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=/,mems_allowed=0,oom_memcg=%1$s,task_memcg=%1$s,task=java,pid=4711,uid=1000
            3,10,1000090,-;Memory cgroup out of memory: Killed process 4711 (java) total-vm:90000kB, anon-rss:60000kB, file-rss:2048kB, shmem-rss:0kB, UID:1000 pgtables:160kB oom_score_adj:985
            """.formatted(CGROUP);

    final TestApiServer server;
    final Agent agent;
    final Path stateFile;
    private final PlainNode node;

    /** @param directory must be empty */
    FullAgent(Path directory) throws IOException {
        node = PlainNode.withKubepods(directory.resolve("node"));
        for (Pod pod : PODS) {
            node.add(pod.uid(), pod.id());
            node.write(containerPath(pod.uid(), pod.id()), "cpu.max", "100000 100000\n");
        }
        node.oomKills(ORDER_API.uid(), ORDER_API.id(), 0);
        node.write(containerPath(ORDER_API.uid(), ORDER_API.id()), "memory.max", "67108864\n");
        leaveFiles(PODS.get(1));
        Files.writeString(node.kmsg, "");
        stateFile = directory.resolve("state.json");
        node.writePods(PODS.stream().map(Pod::json), Instant.now());
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 65536 kB\nMemAvailable: 32768 kB\n");
        node.bootId("00000000-0000-0000-0000-000000000000"); // a state file is valid for one boot only
        Path kubepods = node.cgroupfs.resolve("kubepods.slice");
        Files.createDirectory(kubepods.resolve("memory.max"));
        Files.writeString(kubepods.resolve("memory.current"), "much\n");
        server = new TestApiServer(Files.createDirectory(directory.resolve("serviceaccount")));
        agent = Agent.start(new ConfigBuilder(node.root)
                .podsFile()
                .kube(server, Duration.ofMinutes(10))
                .stateFile(stateFile)
                .build());
    }

    /** An earlier container has left files of 64 MiB in a memory volume. */
    private void leaveFiles(Pod pod) throws IOException {
        node.write(podPath(pod.uid()), "memory.max", "128000000\n");
        node.write(podPath(pod.uid()), "memory.stat", "shmem 67108864\n");
        node.write(containerPath(pod.uid(), pod.id()), "memory.stat", "shmem 0\n");
    }

    /** The kernel kills a process of the container, which has reached its limit. */
    void oom() throws IOException {
        Files.writeString(node.kmsg, OOM);
        node.oomKills(ORDER_API.uid(), ORDER_API.id(), 1);
    }

    @Override
    public void close() {
        agent.close();
        server.close();
    }
}
