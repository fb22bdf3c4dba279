package io.kubepods.agent.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node as plain files. Pods come and go, the kernel kills processes, and the API server is not always available. */
public final class DayNode {
    private static final List<String> SLICES =
            List.of("kubepods.slice/kubepods-burstable.slice", "kubepods.slice/kubepods-besteffort.slice");
    private static final int FIRST_PID = 1_000;
    private static final int LAST_PID = 30_000;

    public final List<Pod> pods = new ArrayList<>();
    /** Number of OOMs in pods and of killed processes. */
    public long kills;

    public long incidents;
    private final Path root;
    private final Path cgroupfs;
    private final DayCgroup kubepods;
    private final List<DayCgroup> slices = new ArrayList<>();
    private long lastNumber;
    private int lastPid = FIRST_PID;
    private long lastRecord = 100;

    /** A pod of a sandbox and two containers. */
    public static final class Pod {
        public final String name;
        public final String uid;
        /** True if it exists all day. */
        public final boolean stays;

        public final List<Container> containers = new ArrayList<>();
        private DayCgroup cgroup;
        private int slice;
        /** Number of cgroups that the pod has had. */
        public int moves;

        public long kills;

        private Pod(String name, String uid, boolean stays, DayCgroup cgroup) {
            this.name = name;
            this.uid = uid;
            this.stays = stays;
            this.cgroup = cgroup;
        }
    }

    /** A container with its current and its previous instance. */
    public static final class Container {
        public final String name;
        private String id = "";
        private String before = "";
        private DayCgroup cgroup;
        private int pid;

        private Container(String name, DayCgroup pod) {
            this.name = name;
            cgroup = pod;
        }
    }

    public DayNode(Path root) throws IOException {
        this.root = root;
        cgroupfs = root.resolve("sys/fs/cgroup");
        Files.createDirectories(root.resolve("proc/1"));
        Files.createDirectories(root.resolve("proc/sys/kernel/random"));
        Files.writeString(root.resolve("proc/sys/kernel/random/boot_id"), "boot\n");
        Files.writeString(root.resolve("kmsg"), "");
        kubepods = cgroup("kubepods.slice", null);
        for (String slice : SLICES) {
            slices.add(cgroup(slice, kubepods));
        }
    }

    private DayCgroup cgroup(String path, @Nullable DayCgroup above) throws IOException {
        return new DayCgroup(cgroupfs.resolve(path), above);
    }

    public Pod add(String name, boolean stays) throws IOException {
        String uid = "00000000-0000-4000-8000-%012x".formatted(++lastNumber);
        Pod pod = new Pod(name, uid, stays, kubepods);
        place(pod, 0);
        for (String container : List.of("", "api", "proxy")) {
            pod.containers.add(new Container(container, pod.cgroup));
        }
        for (Container container : pod.containers) {
            start(pod, container);
        }
        pods.add(pod);
        return pod;
    }

    private void place(Pod pod, int slice) throws IOException {
        String qos = SLICES.get(slice).substring("kubepods.slice/".length()).replace(".slice", "");
        pod.slice = slice;
        pod.cgroup = cgroup(
                SLICES.get(slice) + "/" + qos + "-pod" + pod.uid.replace('-', '_') + ".slice", slices.get(slice));
    }

    private void start(Pod pod, Container container) throws IOException {
        container.before = container.id;
        container.id = "%012x".formatted(++lastNumber) + "c".repeat(52);
        String path = cgroupfs.relativize(pod.cgroup.path).toString();
        container.cgroup = cgroup(path + "/cri-containerd-" + container.id + ".scope", pod.cgroup);
        do {
            lastPid = lastPid == LAST_PID ? FIRST_PID : lastPid + 1;
        } while (Files.exists(root.resolve("proc/" + lastPid)));
        container.pid = lastPid;
        Files.writeString(container.cgroup.path.resolve("cgroup.procs"), lastPid + "\n");
        Path process = Files.createDirectory(root.resolve("proc/" + lastPid));
        String command = container.name.isEmpty() ? "pause" : "server";
        Files.writeString(
                process.resolve("status"),
                "Name:\t%s\nPid:\t%d\nPPid:\t1\nNSpid:\t%2$d\t1\nThreads:\t1\n".formatted(command, lastPid));
        Files.writeString(
                process.resolve("stat"),
                "%d (%s) S 1 1 1 0 -1 4194560 1 0 0 0 0 0 0 0 20 0 1 0 %d 0 0 0\n"
                        .formatted(lastPid, command, lastNumber));
        Files.writeString(process.resolve("oom_score_adj"), "985\n");
        Files.writeString(process.resolve("oom_score"), "1300\n");
    }

    private void end(Container container) throws IOException {
        delete(container.cgroup.path);
        delete(root.resolve("proc/" + container.pid));
    }

    public void restart(Pod pod, Container container) throws IOException {
        end(container);
        start(pod, container);
    }

    public void remove(Pod pod) throws IOException {
        for (Container container : pod.containers) {
            end(container);
        }
        delete(pod.cgroup.path);
        pods.remove(pod);
    }

    /** Moves the pod to the slice of another QoS class, with new containers. */
    public void move(Pod pod) throws IOException {
        for (Container container : pod.containers) {
            end(container);
        }
        delete(pod.cgroup.path);
        place(pod, 1 - pod.slice);
        pod.moves++;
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
        DayCgroup limit = ofPod ? pod.cgroup : container.cgroup;
        limit.hitLimit();
        container.cgroup.kill(processes);
        kills += processes + 1;
        pod.kills += processes + 1;
        incidents++;
        lastRecord += lost;
        if (lost == 0) {
            log(path(limit), path(container.cgroup), container.pid);
        }
    }

    private String path(DayCgroup cgroup) {
        return "/" + cgroupfs.relativize(cgroup.path);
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
        Files.writeString(root.resolve("kmsg"), text, StandardOpenOption.APPEND);
    }

    /** The part of the kernel log that an agent reads at its start. */
    public void forgetLog() throws IOException {
        Files.writeString(root.resolve("kmsg"), "");
    }

    /** A pod and its containers use CPU for this many seconds. */
    public static void run(Pod pod, long seconds) throws IOException {
        pod.cgroup.pass(seconds);
        for (Container container : pod.containers) {
            container.cgroup.pass(seconds);
        }
    }

    /** Writes the pods file, with an arbitrary modification time. */
    public void writePods(FileTime time) throws IOException {
        String list = pods.stream()
                .map(DayNode::json)
                .collect(Collectors.joining(",", "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [", "]}"));
        Path written = Files.writeString(root.resolve("pods.new"), list);
        Files.setLastModifiedTime(written, time);
        Files.move(written, root.resolve("pods.json"), StandardCopyOption.ATOMIC_MOVE);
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

    private static void delete(Path directory) throws IOException {
        List<Path> all;
        try (Stream<Path> walked = Files.walk(directory)) {
            all = walked.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path path : all) {
            Files.delete(path);
        }
    }
}
