package io.kubepods.agent.support;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;

import io.kubepods.PlainNode;
import io.kubepods.SimulatedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Instant;

/** A container of a {@link TestPod}: its cgroup, its spec and its status. */
public final class TestContainer {
    public final String name;
    String probe = "";
    boolean hasPort;
    boolean isReady = true;
    int requestMillis = -1;
    int requestMebibytes;

    /** The entries of env, as in a spec. */
    String variables = "";

    private final AlertNode host;
    private final SimulatedNode node;
    private final TestPod pod;
    private int cpuMillis;
    private int mebibytes;
    private long usedMebibytes;
    private int instance;
    private String path = "";
    private boolean hasCgroup;
    private int restarts;
    private Instant startedAt = Instant.EPOCH;
    private String state = "waiting: {reason: ContainerCreating}";
    private String lastState = "";
    private int busyPeriods;
    private long periods;
    private long unthrottledPeriods;
    private long backlogMicros;
    private long microsPerPeriod;
    private int threads = 1;
    private long usedMicros;
    private long throttledMicros;
    private long reclaimedPages;

    TestContainer(AlertNode host, TestPod pod, String name, int cpuMillis, int mebibytes) {
        this.host = host;
        this.pod = pod;
        this.name = name;
        node = host.node;
        requestMebibytes = name.equals("main") ? 64 : 16;
        setLimits(cpuMillis, mebibytes);
    }

    /** The cgroup of its current instance. */
    public String path() {
        return path;
    }

    public int cpuMillis() {
        return cpuMillis;
    }

    public int requestMillis() {
        return requestMillis;
    }

    public int requestMebibytes() {
        return requestMebibytes;
    }

    public int mebibytes() {
        return mebibytes;
    }

    void start(Instant time) {
        instance = host.nextId();
        path = containerPath(pod.number, instance);
        hasCgroup = true;
        startedAt = time;
        state = "running: {startedAt: '" + time + "'}";
        periods = 0;
        unthrottledPeriods = 0;
        backlogMicros = 0;
        usedMicros = 0;
        throttledMicros = 0;
        node.add(uid(pod.number), id(instance));
        node.writeEvents(podPath(pod.number));
        node.writeEvents(path);
        node.write(path, "cpu.stat", PlainNode.cpuStat(0, 0, 0, 0));
        use(name.equals("main") ? 80 : 10);
        writeLimits();
    }

    public void use(long used) {
        usedMebibytes = used;
        writeUse(path, used);
        writeUse(
                podPath(pod.number),
                pod.containers.stream().mapToLong(each -> each.usedMebibytes).sum());
    }

    /** Like {@link #use}, with this much page cache on the kernel's two lists. Leaves the pod's files alone. */
    public void useWithCache(long anonymous, long activeCache, long inactiveCache) {
        node.write(path, "memory.current", ((anonymous + activeCache + inactiveCache) << 20) + "\n");
        node.write(
                path,
                "memory.stat",
                "anon %d\nactive_file %d\ninactive_file %d\n"
                        .formatted(anonymous << 20, activeCache << 20, inactiveCache << 20));
    }

    private void writeUse(String cgroup, long used) {
        node.write(cgroup, "memory.current", (used << 20) + "\n");
        node.write(cgroup, "memory.stat", "anon " + (used << 20) + "\nactive_file 0\ninactive_file 0\n");
    }

    void setLimits(int newCpuMillis, int newMebibytes) {
        cpuMillis = newCpuMillis;
        mebibytes = newMebibytes;
    }

    public void request(int millis) {
        requestMillis = millis;
        pod.resized();
    }

    /** A limit of 0 is none. */
    public void resize(int newCpuMillis, int newMebibytes) {
        pod.keepsOldLimits = false;
        setLimits(newCpuMillis, newMebibytes);
        writeLimits();
        pod.resized();
    }

    /** Changes all four values in one resize. */
    public void resize(int newRequestMillis, int newCpuMillis, int newRequestMebibytes, int newMebibytes) {
        requestMillis = newRequestMillis;
        requestMebibytes = newRequestMebibytes;
        resize(newCpuMillis, newMebibytes);
    }

    /** Sets the memory request and limit to the same value. */
    public void reserve(int newMebibytes) {
        requestMebibytes = newMebibytes;
        resize(cpuMillis, newMebibytes);
    }

    /** The kubelet reports the resize as done, but leaves the pod's cgroup as it is until the next resize. */
    public void resizeWithoutPod(int newMebibytes) {
        pod.keepsOldLimits = true;
        setLimits(cpuMillis, newMebibytes);
        writeLimits();
        pod.resized();
    }

    private void writeLimits() {
        if (hasCgroup) {
            writeLimits(path, cpuMillis, mebibytes);
        }
        if (!pod.keepsOldLimits) {
            writeLimits(podPath(pod.number), pod.limit(TestContainer::cpuMillis), pod.limit(TestContainer::mebibytes));
        }
    }

    private void writeLimits(String cgroup, int cpu, long memory) {
        node.write(cgroup, "cpu.max", (cpu == 0 ? "max" : 100 * cpu) + " 100000\n");
        long bytes = pod.form == SpecForm.DECIMAL ? 1_000_000 * memory / 4_096 * 4_096 : memory << 20;
        node.write(cgroup, "memory.max", (memory == 0 ? "max" : bytes) + "\n");
    }

    /** Uses up the quota of the next periods, with as few threads as that takes. */
    public void throttle(int nextPeriods) {
        busyPeriods = nextPeriods;
    }

    /** One second without throttling, in which it has used so many millicores, and waited so many milliseconds for a CPU. */
    public void run(long used, long waited) {
        usedMicros += 1_000 * used;
        node.write(path, "cpu.stat", cpuStat());
        addCpuPressure(waited);
    }

    public void addCpuPressure(long millis) {
        host.addPressure(path, "cpu.pressure", millis);
    }

    public void waitForMemory(long millis) {
        node.write(
                path,
                "memory.stat",
                "anon " + (usedMebibytes << 20) + "\nfile 0\nshmem 0\nactive_file 0\ninactive_file 0\npgsteal "
                        + reclaimedPages + "\n");
        PlainNode.upwards(path).forEach(cgroup -> host.addPressure(cgroup, "memory.pressure", millis));
    }

    /** Like {@link #waitForMemory}, while the kernel takes its pages. */
    public void losePages(long millis) {
        reclaimedPages += 1_000;
        waitForMemory(millis);
    }

    private String cpuStat() {
        return PlainNode.cpuStat(usedMicros, periods + unthrottledPeriods, periods, throttledMicros);
    }

    /** Adds CPU time for its threads to work off, as fast as its limit lets them. Clients give up on work that has waited for ten seconds. */
    public void addWork(long millis, int busyThreads) {
        threads = busyThreads;
        backlogMicros = Math.min(backlogMicros, 10_000L * Math.max(1, cpuMillis)) + 1_000 * millis;
    }

    /** Like {@link #addWork}, but the work arrives evenly in the next second. */
    public void addSteadyWork(long millis, int busyThreads) {
        addWork(0, busyThreads);
        microsPerPeriod = 100 * millis;
    }

    public boolean hasBacklog() {
        return backlogMicros > 0;
    }

    private void workOffBacklog() {
        for (int period = 0; period < 10 && backlogMicros + microsPerPeriod > 0; period++) {
            backlogMicros += microsPerPeriod;
            long wanted = Math.min(backlogMicros, 100_000L * threads);
            long used = cpuMillis == 0 ? wanted : Math.min(wanted, 100L * cpuMillis);
            usedMicros += used;
            backlogMicros -= used;
            if (used < wanted) {
                periods++;
                throttledMicros += 100_000L * threads - used;
            } else if (cpuMillis > 0) {
                unthrottledPeriods++;
            }
        }
        node.write(path, "cpu.stat", cpuStat());
    }

    void work() {
        if (hasBacklog() || microsPerPeriod > 0) {
            workOffBacklog();
            microsPerPeriod = 0;
        }
        int busy = Math.min(10, busyPeriods);
        if (busy > 0) {
            busyPeriods -= busy;
            periods += busy;
            usedMicros += 100L * cpuMillis * busy;
            throttledMicros += 100L * (1_000 - cpuMillis % 1_000) * busy;
            node.write(path, "cpu.stat", cpuStat());
        }
    }

    /** Counts an OOM kill at its limit, which it survives unless the test ends it. */
    public void killProcess() {
        node.count(path, PlainNode.Event.OOM, 1);
        node.count(path, PlainNode.Event.OOM_KILL, 1);
    }

    /** The kernel names the pod's cgroup even if its only container has the same limit, because the sandbox is charged to the pod too. */
    public void killProcessAtPodsLimit() throws IOException {
        node.count(podPath(pod.number), PlainNode.Event.OOM, 1);
        node.count(path, PlainNode.Event.OOM_KILL, 1);
        String report = """
                4,10,%1$d,-;dd invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=999
                6,11,%1$d,-;memory: usage 262144kB, limit 262144kB, failcnt 18
                6,12,%1$d,-;oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),oom_memcg=/%2$s,task_memcg=/%3$s,task=dd,pid=77,uid=0
                3,13,%1$d,-;Memory cgroup out of memory: Killed process 77 (dd) total-vm:300000kB, anon-rss:260000kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:64kB oom_score_adj:999
                """.formatted(node.clock.nanos() / 1_000, podPath(pod.number), path);
        if (Files.exists(node.kmsg)) {
            Files.writeString(node.kmsg, report, StandardOpenOption.APPEND);
        }
    }

    /** The kernel counts no event of a limit if the whole node has no memory. */
    public void killForNode() {
        node.count(path, PlainNode.Event.OOM_KILL, 1);
        restart(137, "OOMKilled");
    }

    public void oomKill() {
        killProcess();
        restart(137, "OOMKilled");
    }

    /** Ends this instance and starts the next one. */
    public void restart(int code, String reason) {
        stop(code, reason);
        startAgain();
    }

    /** Starts the next instance while a process of this one hangs. */
    public void restartAndLeaveCgroup() {
        end(137, "Error");
        lastState = state;
        startAgain();
    }

    /** Ends this instance, and waits in CrashLoopBackOff until {@link #startAgain}. */
    public void backOff(int code, String reason) {
        stop(code, reason);
        waitWith("CrashLoopBackOff");
    }

    public void waitWith(String reason) {
        state = "waiting: {reason: " + reason + "}";
        pod.show();
    }

    private void stop(int code, String reason) {
        node.remove(path);
        hasCgroup = false;
        end(code, reason);
        lastState = state;
    }

    public void startAgain() {
        restarts++;
        start(node.clock.instant());
        pod.show();
    }

    void end(int code, String reason) {
        state = "terminated: {exitCode: %d, reason: %s, startedAt: '%s', finishedAt: '%s', containerID: 'c://%s'}"
                .formatted(code, reason, startedAt, node.clock.instant(), id(instance));
    }

    private String resources() {
        return pod.form == SpecForm.POD_LEVEL ? "resources: {}" : amounts();
    }

    /** Returns its requests and limits, as in a spec. */
    String amounts() {
        String unit = pod.form == SpecForm.DECIMAL ? "M" : "Mi";
        if (requestMillis == 0) {
            return "resources: {}";
        }
        return "resources: {requests: {%s memory: %s}, limits: {%s %s}}"
                .formatted(
                        requestMillis > 0 ? "cpu: " + requestMillis + "m," : "",
                        requestMebibytes + unit,
                        cpuMillis == 0 ? "" : "cpu: " + cpuMillis + "m,",
                        mebibytes == 0 ? "" : "memory: " + mebibytes + unit);
    }

    String spec() {
        return "{name: %s, env: [%s], %s %s %s}"
                .formatted(name, variables, probe, hasPort ? "ports: [{containerPort: 80}]," : "", resources());
    }

    String status() {
        return "{name: %s, %s, ready: %b, restartCount: %d, containerID: '%s', state: {%s}, lastState: {%s}}"
                .formatted(
                        name,
                        resources(),
                        instance > 0 && isReady,
                        restarts,
                        instance > 0 ? "c://" + id(instance) : "",
                        state,
                        lastState);
    }
}
