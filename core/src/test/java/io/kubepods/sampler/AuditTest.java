package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.audit.Audit;
import io.kubepods.measure.audit.Audit.Verdict;
import io.kubepods.measure.audit.EnforcedFile;
import io.kubepods.model.kubelet.KubeletConfig;
import io.kubepods.model.kubelet.KubeletText;
import io.kubepods.model.kubelet.PodText;
import io.kubepods.model.kubelet.Quantities;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which differences between spec and kernel files are drift, on a node in plain files. */
class AuditTest extends NodeScenario {
    private static final long MIB = 1L << 20;
    private static final int PID = 4_711;
    private static final String ORDER_API = "api cpu=100m/200m mem=128Mi/170Mi";
    private static final KubeletConfig DEFAULTS = KubeletText.config("");

    @BeforeEach
    void makeNode() {
        write(
                node.procfs.resolve("meminfo"),
                "MemTotal:        8388608 kB\nMemAvailable:    8000000 kB\nSwapTotal: 0 kB\n");
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the given files, and the others as the kubelet does. */
    private void cgroup(String path, String cpuMax, long weight, String memoryMax, int oomGroup, String swapMax) {
        node.cgroup(path);
        node.write(path, "cpu.max", cpuMax + "\n");
        node.write(path, "cpu.weight", weight + "\n");
        node.write(path, "memory.max", memoryMax + "\n");
        node.write(path, "memory.high", "max\n");
        node.write(path, "memory.low", "0\n");
        node.write(path, "memory.min", "0\n");
        node.write(path, "memory.swap.max", swapMax + "\n");
        node.write(path, "memory.oom.group", oomGroup + "\n");
    }

    private void pod(String path, String cpuMax, long weight, String memoryMax) {
        cgroup(path, cpuMax, weight, memoryMax, 0, "max");
    }

    private void container(String path, String cpuMax, long weight, String memoryMax) {
        cgroup(path, cpuMax, weight, memoryMax, 1, "0");
    }

    private void adjustment(String path, int pid, int value) {
        node.init(path, pid, "app");
        write(node.procfs.resolve("" + pid + "/oom_score_adj"), value + "\n");
    }

    /** The documented example, on a node with runc before 1.3.2. */
    private void orderApi() {
        pod(podPath(1), "20000 100000", 4, "178257920");
        container(containerPath(1, 1), "20000 100000", 4, "178257920");
        adjustment(containerPath(1, 1), PID, 985);
        node.spec(uid(1), "order-api", PodText.pod(ORDER_API), Map.of(id(1), "api"));
    }

    /** Returns the files with drift in order: "api cpu.max" for a container, "pod memory.max" for a pod. */
    private List<String> drift() {
        return node.sample(model -> {
            TreeSet<String> found = new TreeSet<>();
            model.shownContainers().forEach(each -> add(each.name(), each.audit(), found));
            model.shownPods().forEach(each -> add("pod", each.audit(), found));
            model.shownSlices().forEach(each -> add(each.label(), each.audit(), found));
            return List.copyOf(found);
        });
    }

    private static void add(String name, Audit audit, Set<String> to) {
        for (EnforcedFile file : EnforcedFile.values()) {
            if (audit.verdict(file) == Verdict.DRIFT) {
                to.add(name + " " + file.fileName());
            }
        }
    }

    private List<String> driftAfterTwo() {
        drift();
        return drift();
    }

    private Verdict verdict(EnforcedFile file) {
        return node.sample(model -> model.shownContainers().getFirst().audit().verdict(file));
    }

    private String conversion() {
        return node.sample(model -> model.node().cpuWeightConversion());
    }

    @Test
    void noDriftIfTheFilesMatchTheSpec() {
        orderApi();
        assertEquals(List.of(), driftAfterTwo());
        for (EnforcedFile file : EnforcedFile.values()) {
            assertEquals(Verdict.AS_ASKED, verdict(file), file.fileName());
        }
        assertEquals("linear", conversion());
    }

    @Test
    void newestContainerShowsTheRuntimesFormula() {
        orderApi();
        assertEquals("linear", conversion());
        container(containerPath(2, 2), "max 100000", 59, "max");
        node.spec(uid(2), "other", PodText.pod("web cpu=500m"), Map.of(id(2), "web"));
        assertEquals("quadratic", conversion());
        node.write(containerPath(2, 2), "cpu.weight", "77\n");
        assertEquals("linear", conversion(), "a weight of no known formula is ignored");
        node.remove(containerPath(1, 1));
        assertEquals("linear", conversion(), "the runtime is still the same");
    }

    @Test
    void findsDriftInEachFile() {
        orderApi();
        String scope = containerPath(1, 1);
        String pod = podPath(1);
        for (String[] each : new String[][] {
            {scope, "cpu.max", "20000 100000", "10000 100000", "api cpu.max"},
            {scope, "cpu.max", "20000 100000", "max 100000", "api cpu.max"},
            {scope, "cpu.weight", "4", "100", "api cpu.weight"},
            {scope, "memory.max", "178257920", "max", "api memory.max"},
            {scope, "memory.max", "178257920", "178253824", "api memory.max"},
            {scope, "memory.high", "max", "178262016", "api memory.high"},
            {scope, "memory.low", "0", "4096", "api memory.low"},
            {scope, "memory.min", "0", "4096", "api memory.min"},
            {scope, "memory.swap.max", "0", "4096", "api memory.swap.max"},
            {scope, "memory.oom.group", "1", "0", "api memory.oom.group"},
            {pod, "cpu.max", "20000 100000", "max 100000", "pod cpu.max"},
            {pod, "cpu.weight", "4", "17", "pod cpu.weight"},
            {pod, "memory.max", "178257920", "max", "pod memory.max"},
            {pod, "memory.low", "0", "4096", "pod memory.low"},
            {pod, "memory.min", "0", "4096", "pod memory.min"},
            {pod, "memory.swap.max", "max", "0", "pod memory.swap.max"},
            {pod, "memory.oom.group", "0", "1", "pod memory.oom.group"},
        }) {
            assertEquals(List.of(), driftAfterTwo());
            node.write(each[0], each[1], each[3] + "\n");
            assertEquals(List.of(), drift(), each[4] + ": once is not drift");
            assertEquals(List.of(each[4]), drift());
            node.write(each[0], each[1], each[2] + "\n");
            assertEquals(List.of(), drift(), each[4] + " put back");
        }
        adjust(500);
        assertEquals(List.of("api oom_score_adj"), driftAfterTwo());
        adjust(1_000);
        assertEquals(List.of(), drift(), "a process may raise its own");
    }

    private void adjust(int adjustment) {
        write(node.procfs.resolve("" + PID + "/oom_score_adj"), adjustment + "\n");
        write(node.procfs.resolve("" + PID + "/oom_score"), (1_000 + adjustment) * 2 / 3 + "\n");
    }

    @Test
    void twoReadsWithinASecondCountOnce() {
        orderApi();
        drift();
        node.write(containerPath(1, 1), "memory.max", "max\n");
        drift();
        node.cgroup(podPath(7)); // a new cgroup causes all files to be read
        node.clock.advanceNanos(1_000_000);
        node.sampler.tick();
        assertEquals(
                Verdict.DIFFERS,
                node.sampler.sample(model -> model.shownContainers().stream()
                        .filter(each -> each.name().equals("api"))
                        .findFirst()
                        .orElseThrow()
                        .audit()
                        .verdict(EnforcedFile.MEMORY_MAX)));
        assertEquals(List.of("api memory.max"), drift());
    }

    @Test
    void missingFileIsNotDrift() {
        orderApi();
        for (String file : List.of("memory.swap.max", "memory.oom.group", "cpu.max", "memory.max")) {
            node.delete(containerPath(1, 1), file);
        }
        node.end(PID);
        assertEquals(List.of(), driftAfterTwo());
        assertEquals(Verdict.NOT_THERE, verdict(EnforcedFile.MEMORY_SWAP_MAX));
        assertEquals(Verdict.NOT_THERE, verdict(EnforcedFile.CPU_MAX));
        assertEquals(Verdict.NOT_THERE, verdict(EnforcedFile.OOM_SCORE_ADJ));
        assertEquals(Verdict.AS_ASKED, verdict(EnforcedFile.CPU_WEIGHT));
    }

    @Test
    void ignoresAPodWithoutASpec() {
        orderApi();
        node.pods.clear();
        node.generation++;
        node.write(containerPath(1, 1), "memory.max", "max\n");
        assertEquals(List.of(), driftAfterTwo());
        assertEquals(Verdict.UNKNOWN, verdict(EnforcedFile.MEMORY_MAX));
    }

    /** Seen on a real node after a resize from 175Mi to 1.5Gi: the container's file was written, but not the pod's. */
    @Test
    void findsAPodLimitLeftBehindByAResize() {
        String after = "api cpu=100m/200m mem=1536Mi/1536Mi; ";
        pod(podPath(1), "20000 100000", 4, "183500800");
        container(containerPath(1, 1), "20000 100000", 17, "1610612736");
        adjustment(containerPath(1, 1), PID, 979);
        node.spec(uid(1), "order-api", PodText.pod(after + "resizing"), Map.of(id(1), "api"));
        assertEquals(List.of(), driftAfterTwo());
        assertEquals(List.of(), drift(), "while it is under way, however long");
        node.spec(uid(1), "order-api", PodText.pod(after + "resized"), Map.of(id(1), "api"));
        assertEquals(List.of("pod memory.max"), driftAfterTwo());
    }

    @Test
    void kubeProxyAndOtherSystemPods() {
        pod(podPath(1), "max 100000", 4, "max");
        container(containerPath(1, 1), "max 100000", 4, "max");
        adjustment(containerPath(1, 1), PID, -999);
        String critical = " cpu=100m; priority=2000001000 class=system-node-critical";
        node.spec(uid(1), "kube-proxy", PodText.pod("kube-proxy" + critical), Map.of(id(1), "kube-proxy"));
        assertEquals(List.of(), driftAfterTwo());
        node.spec(uid(1), "agent", PodText.pod("agent" + critical), Map.of(id(1), "agent"));
        assertEquals(List.of("agent oom_score_adj"), driftAfterTwo());
    }

    /** `systemctl daemon-reload` resets memory.oom.group of existing scopes. */
    @Test
    void oomGroupResetByAReload() {
        orderApi();
        node.write(containerPath(1, 1), "memory.oom.group", "0\n");
        assertEquals(List.of(), driftAfterTwo(), "the kubelet may be configured this way");
        container(containerPath(2, 2), "max 100000", 4, "max");
        node.spec(uid(2), "later", PodText.pod("web cpu=100m"), Map.of(id(2), "web"));
        assertEquals(List.of("api memory.oom.group"), driftAfterTwo(), "it is not: a later one has it");
        node.write(containerPath(2, 2), "memory.oom.group", "0\n");
        assertEquals(
                List.of("web memory.oom.group"), driftAfterTwo(), "it had it; and nothing tells of the first any more");
        node.status(KubeletText.node(Quantities.NONE, Quantities.NONE, 0, 30, null));
        assertEquals(
                List.of("api memory.oom.group", "web memory.oom.group"), driftAfterTwo(), "1.30 has no such setting");
    }

    @Test
    void crunsTwoLevels() {
        pod(podPath(1), "2000 100000", 1, "178257920");
        String scope = containerPath(1, 1);
        cgroup(scope, "2000 100000", 4, "178257920", 0, "0");
        cgroup(scope + "/container", "1500 100000", 4, "178257920", 1, "0");
        adjustment(scope + "/container", PID, 985);
        node.spec(uid(1), "order-api", PodText.pod("api cpu=10m/15m mem=128Mi/170Mi"), Map.of(id(1), "api"));
        assertEquals(List.of(), driftAfterTwo());
        assertEquals("quadratic", conversion());
        node.write(scope + "/container", "memory.oom.group", "0\n");
        assertEquals(List.of("api memory.oom.group"), driftAfterTwo());
    }

    @Test
    void aStaticPod() {
        String hash = "0123456789abcdef0123456789abcdef";
        String pod = "kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod" + hash + ".slice";
        String scope = pod + "/cri-containerd-" + id(1) + ".scope";
        pod(pod, "max 100000", 10, "max");
        container(scope, "max 100000", 35, "max");
        adjustment(scope, PID, -997);
        String etcd = "etcd cpu=250m; static class=system-node-critical";
        node.spec(hash, "etcd-worker-1", PodText.pod(etcd), Map.of(id(1), "etcd"));
        assertEquals(List.of(), driftAfterTwo());
        node.write(scope, "cpu.max", "25000 100000\n");
        assertEquals(List.of("etcd cpu.max"), driftAfterTwo());
    }

    @Test
    void exclusiveCpusHaveNoQuota() {
        String pod = "kubepods.slice/kubepods-pod" + uid(1).replace('-', '_') + ".slice";
        String scope = pod + "/cri-containerd-" + id(1) + ".scope";
        pod(pod, "max 100000", 79, "1073741824");
        container(scope, "max 100000", 174, "1073741824");
        adjustment(scope, PID, -997);
        node.spec(uid(1), "trader", PodText.pod("app cpu=2/2 mem=1Gi/1Gi"), Map.of(id(1), "app"));
        orderApiAsSecond();
        assertEquals(List.of(), driftAfterTwo());
        node.status(KubeletText.node(Quantities.NONE, Quantities.NONE, 0, 34, DEFAULTS));
        assertEquals(List.of("app cpu.max", "pod cpu.max"), driftAfterTwo(), "with CPU manager policy none");
    }

    private void orderApiAsSecond() {
        pod(podPath(2), "20000 100000", 4, "178257920");
        container(containerPath(2, 2), "20000 100000", 17, "178257920");
        node.spec(uid(2), "order-api", PodText.pod(ORDER_API), Map.of(id(2), "api"));
    }

    /** Containers in gVisor have no processes, and neither has one that has just exited. */
    @Test
    void ignoresAContainerWithoutProcesses() {
        orderApi();
        node.write(containerPath(1, 1), "memory.max", "max\n");
        node.write(containerPath(1, 1), "cgroup.events", "populated 0\nfrozen 0\n");
        assertEquals(List.of(), driftAfterTwo());
        node.write(containerPath(1, 1), "cgroup.events", "populated 1\nfrozen 0\n");
        assertEquals(List.of("api memory.max"), driftAfterTwo());
    }

    @Test
    void ignoresATerminatingPod() {
        orderApi();
        node.write(podPath(1), "cpu.weight", "1\n");
        assertEquals(List.of("pod cpu.weight"), driftAfterTwo());
        node.spec(uid(1), "order-api", PodText.pod(ORDER_API + "; ending"), Map.of(id(1), "api"));
        assertEquals(List.of(), drift());
    }

    @Test
    void ephemeralContainerHasNoRequests() {
        orderApi();
        container(containerPath(1, 2), "max 100000", 1, "max");
        node.spec(uid(1), "order-api", PodText.pod(ORDER_API), Map.of(id(1), "api", id(2), "debugger"));
        assertEquals(List.of(), driftAfterTwo());
        node.write(containerPath(1, 2), "cpu.weight", "17\n");
        assertEquals(List.of("debugger cpu.weight"), driftAfterTwo());
    }

    /** The kubelet updates the weight of kubepods-burstable every minute. */
    @Test
    void slicesMayLag() {
        orderApi();
        String burstable = "kubepods.slice/kubepods-burstable.slice";
        node.write(burstable, "cpu.max", "max 100000\n");
        node.write(burstable, "cpu.weight", "4\n");
        assertEquals(List.of(), driftAfterTwo());
        pod(podPath(2), "max 100000", 39, "max");
        node.spec(uid(2), "other", PodText.pod("web cpu=1"), Map.of());
        assertEquals(List.of(), driftAfterTwo());
        node.clock.advanceSeconds(95);
        assertEquals(List.of("burstable cpu.weight"), drift());
        node.write(burstable, "cpu.weight", "43\n"); // of 1,100m
        assertEquals(List.of(), drift());
        node.write(burstable, "cpu.weight", "99\n");
        pod(podPath(3), "max 100000", 39, "max");
        drift();
        node.clock.advanceSeconds(95);
        assertEquals(List.of(), drift(), "the requests of a pod without a spec are not known");
    }

    @Test
    void kubepodsLimitMayExceedAllocatable() {
        orderApi();
        node.write("kubepods.slice", "cpu.weight", "154\n");
        node.write("kubepods.slice", "memory.max", (7L << 30) + "\n");
        node.status(KubeletText.node(
                new Quantities(4_000, 8L << 30), new Quantities(3_920, (7L << 30) - 100 * MIB), 0, 34, null));
        assertEquals(List.of(), driftAfterTwo());
        node.write("kubepods.slice", "memory.max", (6L << 30) + "\n");
        node.write("kubepods.slice", "cpu.weight", "150\n");
        drift();
        node.clock.advanceSeconds(95);
        assertEquals(List.of("kubepods cpu.weight", "kubepods memory.max"), drift());
        assertEquals(Value.MAX, Long.MAX_VALUE, "the same word in both packages");
    }

    /** The kubelet may have been restarted without CPU quotas while pods with quotas were running. */
    @Test
    void ignoresQuotasFromAnEarlierKubeletConfiguration() {
        orderApi();
        later(2, "max 100000");
        assertEquals(List.of(), driftAfterTwo());
        node.write(podPath(2), "cpu.max", "20000 100000\n");
        assertEquals(List.of("c2 cpu.max"), driftAfterTwo(), "its pod has one");
        node.write(podPath(2), "cpu.max", "max 100000\n");
        assertEquals(List.of("pod cpu.max"), driftAfterTwo(), "the pod had one");
        later(3, "20000 100000");
        assertEquals(List.of("c2 cpu.max", "pod cpu.max"), driftAfterTwo(), "a later one has a quota");
    }

    private void later(int number, String cpuMax) {
        pod(podPath(number), cpuMax, 4, "178257920");
        container(containerPath(number, number), cpuMax, 4, "178257920");
        node.spec(
                uid(number),
                "pod-" + number,
                PodText.pod(ORDER_API.replace("api", "c" + number)),
                Map.of(id(number), "c" + number));
    }

    /** A pod is deleted every minute, and the kubelet updates the slice every minute. In between, the value is correct each time. */
    @Test
    void slowlyUpdatedSliceHasNoDrift() {
        String burstable = "kubepods.slice/kubepods-burstable.slice";
        int[] weights = {118, 79, 40, 1}; // of 3,000m, 2,000m, …
        for (int pod = 1; pod <= 3; pod++) {
            pod(podPath(pod), "max 100000", 39, "max");
            node.spec(uid(pod), "pod-" + pod, PodText.pod("a cpu=1"), Map.of());
        }
        node.write(burstable, "cpu.weight", "118\n");
        assertEquals(List.of(), drift());
        for (int gone = 1; gone <= 3; gone++) {
            node.remove(podPath(gone));
            node.pods.remove(uid(gone));
            node.generation++;
            node.clock.advanceSeconds(59);
            assertEquals(List.of(), drift(), gone + " deleted, before the slice is updated");
            node.write(burstable, "cpu.weight", weights[gone] + "\n");
        }
    }

    @Test
    void podWithoutACgroupMayCountInTheSlice() {
        orderApi();
        node.spec(uid(2), "waiting", PodText.pod("web cpu=1"), Map.of());
        String burstable = "kubepods.slice/kubepods-burstable.slice";
        node.write(burstable, "cpu.weight", "43\n"); // of 1,100m
        drift();
        node.clock.advanceSeconds(95);
        assertEquals(List.of(), drift());
        node.write(burstable, "cpu.weight", "44\n");
        drift();
        node.clock.advanceSeconds(95);
        assertEquals(List.of("burstable cpu.weight"), drift());
    }

    @Test
    void podDeletedInTheApiIsTerminating() {
        orderApi();
        drift();
        node.write(podPath(1), "cpu.weight", "1\n");
        node.pods.clear();
        node.generation++;
        assertEquals(List.of(), driftAfterTwo());
    }
}
