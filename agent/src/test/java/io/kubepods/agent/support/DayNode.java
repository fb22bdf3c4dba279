package io.kubepods.agent.support;

import io.kubepods.PlainNode;
import io.kubepods.PlainNode.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A day on a {@link PlainNode}. Pods come and go, the kernel kills processes, and the API server is not always available. */
public final class DayNode {
    private static final List<String> QOS_CLASSES = List.of("burstable", "besteffort");
    private static final int FIRST_PID = 1_000;
    private static final int LAST_PID = 30_000;

    public final List<Pod> pods = new ArrayList<>();
    /** Number of OOMs in pods and of killed processes. */
    public long kills;

    public long incidents;
    private final PlainNode files;
    private int lastNumber;
    private int lastPid = FIRST_PID;
    private long lastRecord = 100;

    /** A pod of a sandbox and two containers. */
    public static final class Pod {
        public final String name;
        public final String uid;
        /** True if it exists all day. */
        public final boolean stays;

        public final List<Container> containers = new ArrayList<>();
        private String cgroup = "";
        private long busySeconds;
        /** Number of cgroups that the pod has had. */
        public int moves;

        public long kills;

        private Pod(String name, String uid, boolean stays) {
            this.name = name;
            this.uid = uid;
            this.stays = stays;
        }
    }

    /** A container with its current and its previous instance. */
    public static final class Container {
        public final String name;
        private String id = "";
        private String before = "";
        private String cgroup = "";
        private long busySeconds;
        private int pid;

        private Container(String name) {
            this.name = name;
        }
    }

    public DayNode(Path root) throws IOException {
        files = new PlainNode(root);
        Files.createDirectories(root.resolve("proc/1"));
        files.bootId("boot");
        Files.writeString(files.kmsg, "");
        cgroup(PlainNode.KUBEPODS);
        QOS_CLASSES.forEach(qos -> cgroup(PlainNode.BURSTABLE.replace("burstable", qos)));
    }

    private String cgroup(String path) {
        files.cgroup(path);
        files.write(path, "cgroup.events", "populated 1\nfrozen 0\n");
        files.write(path, "cpu.max", "20000 100000\n");
        files.write(path, "memory.max", path.equals(PlainNode.KUBEPODS) ? "max\n" : "20971520\n");
        files.write(path, "memory.oom.group", "1\n");
        files.writeEvents(path);
        writeCpu(path, 0);
        return path;
    }

    private void writeCpu(String cgroup, long busySeconds) {
        long periods = busySeconds * 10;
        files.write(
                cgroup,
                "cpu.stat",
                PlainNode.cpuStat(busySeconds * 10_000, periods, periods / 3, periods / 3 * 50_000));
    }

    public Pod add(String name, boolean stays) {
        String uid = "00000000-0000-4000-8000-%012x".formatted(++lastNumber);
        Pod pod = new Pod(name, uid, stays);
        place(pod);
        for (String container : List.of("", "api", "proxy")) {
            pod.containers.add(new Container(container));
        }
        for (Container container : pod.containers) {
            start(pod, container);
        }
        pods.add(pod);
        return pod;
    }

    private void place(Pod pod) {
        pod.cgroup = cgroup(PlainNode.podPath(pod.uid).replace("burstable", QOS_CLASSES.get(pod.moves % 2)));
        pod.busySeconds = 0;
    }

    private void start(Pod pod, Container container) {
        container.before = container.id;
        container.id = PlainNode.id(++lastNumber);
        container.cgroup = cgroup(pod.cgroup + "/cri-containerd-" + container.id + ".scope");
        container.busySeconds = 0;
        do {
            lastPid = lastPid == LAST_PID ? FIRST_PID : lastPid + 1;
        } while (Files.exists(files.procfs.resolve(Integer.toString(lastPid))));
        container.pid = lastPid;
        String command = container.name.isEmpty() ? "pause" : "server";
        files.process(container.cgroup, lastPid, new PlainNode.ProcessFiles(command, 1, lastPid + "\t1"));
    }

    private void end(Container container) {
        files.remove(container.cgroup);
        files.end(container.pid);
    }

    public void restart(Pod pod, Container container) {
        end(container);
        start(pod, container);
    }

    public void remove(Pod pod) {
        for (Container container : pod.containers) {
            end(container);
        }
        files.remove(pod.cgroup);
        pods.remove(pod);
    }

    /** Moves the pod to the slice of another QoS class, with new containers. */
    public void move(Pod pod) {
        for (Container container : pod.containers) {
            end(container);
        }
        files.remove(pod.cgroup);
        pod.moves++;
        place(pod);
        for (Container container : pod.containers) {
            start(pod, container);
        }
    }

    /**
     * The container or its pod reaches the limit, and all processes of the container are killed.
     *
     * @param lost number of records that are overwritten in the kernel log before they are read; if it is not 0, those of this OOM are lost
     *     too
     */
    public void oom(Pod pod, Container container, boolean ofPod, int processes, int lost) throws IOException {
        String limit = ofPod ? pod.cgroup : container.cgroup;
        files.count(limit, Event.MAX, 1);
        files.count(limit, Event.OOM, 1);
        // The kernel counts the first process twice, because it was chosen before the group was killed.
        files.count(container.cgroup, Event.OOM_KILL, processes + 1);
        files.count(container.cgroup, Event.OOM_GROUP_KILL, 1);
        kills += processes + 1;
        pod.kills += processes + 1;
        incidents++;
        lastRecord += lost;
        if (lost == 0) {
            log("/" + limit, "/" + container.cgroup, container.pid);
        }
    }

    private void log(String limit, String victim, int pid) throws IOException {
        String text = """
                3,%1$d,5000000,-;server invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=0
                3,%2$d,5000001,-;oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=x,mems_allowed=0,oom_memcg=%4$s,\
                task_memcg=%5$s,task=server,pid=%6$d,uid=0
                3,%3$d,5000002,-;Memory cgroup out of memory: Killed process %6$d (server) total-vm:33860kB, anon-rss:32384kB, \
                file-rss:1kB, shmem-rss:384kB, UID:7 pgtables:104kB oom_score_adj:985
                """.formatted(lastRecord, lastRecord + 1, lastRecord + 2, limit, victim, pid);
        lastRecord += 3;
        Files.writeString(files.kmsg, text, StandardOpenOption.APPEND);
    }

    /** The part of the kernel log that an agent reads at its start. */
    public void forgetLog() throws IOException {
        Files.writeString(files.kmsg, "");
    }

    /** A pod and its containers use CPU for this many seconds. */
    public void run(Pod pod, long seconds) {
        pod.busySeconds += seconds;
        writeCpu(pod.cgroup, pod.busySeconds);
        for (Container container : pod.containers) {
            container.busySeconds += seconds;
            writeCpu(container.cgroup, container.busySeconds);
        }
    }

    /** Writes the pods file, with an arbitrary modification time. */
    public void writePods(FileTime time) throws IOException {
        files.writePods(pods.stream().map(DayNode::json), time.toInstant());
    }

    private static String json(Pod pod) {
        String statuses = pod.containers.stream()
                .filter(container -> !container.name.isEmpty())
                .map(container -> """
                        {"name": "%s", "containerID": "containerd://%s",
                         "lastState": {"terminated": {"containerID": "containerd://%s", "exitCode": 137}}}""".formatted(container.name, container.id, container.before))
                .collect(Collectors.joining(","));
        return """
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "shop", "name": "%s", "uid": "%s"},
                 "spec": {"containers": [{"name": "api"}, {"name": "proxy"}]}, "status": {"containerStatuses": [%s]}}""".formatted(pod.name, pod.uid, statuses);
    }
}
