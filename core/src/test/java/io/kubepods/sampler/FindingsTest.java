package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.measure.audit.Finding;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.model.kubelet.KubeletText;
import io.kubepods.model.kubelet.PodText;
import io.kubepods.model.kubelet.Quantities;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Findings about the kernel's settings. */
class FindingsTest extends NodeScenario {
    private static final String POD = podPath(1);
    private static final String SCOPE = containerPath(1, 1);
    private static final String GIB = "1073741824\n";

    @BeforeEach
    void makeNode() throws IOException {
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 8388608 kB\n");
        node.cgroup(SCOPE);
    }

    private void spec(String text) {
        node.spec(uid(1), "pod", PodText.pod(text), Map.of(id(1), "app"));
    }

    private String found() {
        node.shown();
        ContainerState container = node.only();
        return Stream.of(Finding.values())
                .filter(container.audit()::has)
                .map(Finding::label)
                .collect(Collectors.joining(", "));
    }

    private void config(boolean memoryQos) {
        node.status(KubeletText.node(
                Quantities.NONE,
                Quantities.NONE,
                0,
                36,
                KubeletText.config("memoryQos=" + memoryQos + " memoryThrottlingFactor=0.9 tieredReservation")));
    }

    @Test
    void findsProblemsInTheSpec() {
        spec("app cpu=5m/5m");
        assertEquals("cpu_limit_below_10m", found());
        spec("app cpu=50m/50m");
        assertEquals("", found());
    }

    @Test
    void oomGroupReset() {
        spec("app cpu=100m");
        node.write(SCOPE, "memory.oom.group", "1\n");
        assertEquals("", found());
        node.write(SCOPE, "memory.oom.group", "0\n");
        assertEquals("oom_group_reset", found());
        node.write(SCOPE, "memory.oom.group", "1\n");
        assertEquals("", found());
    }

    @Test
    void staleMemoryQos() {
        spec("app cpu=1 mem=256Mi/1Gi");
        node.write(SCOPE, "memory.high", "993210368\n");
        node.write(SCOPE, "memory.min", "0\n");
        assertEquals("", found(), "MemoryQoS may be on");
        config(true);
        assertEquals("", found());
        config(false);
        assertEquals("stale_memory_qos", found());
        node.write(SCOPE, "memory.high", "max\n");
        assertEquals("", found());
        node.write(SCOPE, "memory.low", "268435456\n");
        assertEquals("stale_memory_qos", found());
    }

    /** In Kubernetes 1.36 kubepods has no memory.low. */
    @Test
    void protectionBrokenAbove() {
        spec("app cpu=1 mem=256Mi/1Gi");
        String[] above = {"kubepods.slice", "kubepods.slice/kubepods-burstable.slice", POD, SCOPE};
        for (String cgroup : above) {
            node.write(cgroup, "memory.low", "268435456\n");
            node.write(cgroup, "memory.min", "0\n");
        }
        assertEquals("", found());
        for (String cgroup : new String[] {above[0], above[1], POD}) {
            node.write(cgroup, "memory.low", "0\n");
            assertEquals("memory_protection_broken", found(), cgroup);
            node.write(cgroup, "memory.low", "268435456\n");
        }
        node.write(POD, "memory.low", "max\n");
        assertEquals("", found());
        node.delete("kubepods.slice", "memory.low");
        assertEquals("", found(), "what cannot be read breaks nothing");
        node.write(SCOPE, "memory.low", "0\n");
        node.write(POD, "memory.low", "0\n");
        assertEquals("", found(), "nothing is to be protected");
    }

    /** In kind, the pods are below a cgroup without memory protection. */
    @Test
    void protectionBrokenAboveKubepods() {
        node.remove("kubepods.slice");
        String scope = "kubelet.slice/kubelet-kubepods.slice/kubelet-kubepods-pod" + uid(1).replace('-', '_')
                + ".slice/cri-containerd-" + id(1) + ".scope";
        node.cgroup(scope);
        spec("app cpu=1/1 mem=1Gi/1Gi");
        String at = scope;
        while (!at.isEmpty()) {
            node.write(at, "memory.min", GIB);
            at = at.contains("/") ? at.substring(0, at.lastIndexOf('/')) : "";
        }
        assertEquals("", found());
        node.write("kubelet.slice", "memory.min", "0\n");
        assertEquals("memory_protection_broken", found());
    }

    /** With the mount option memory_recursiveprot only the cgroup below the root decides, because the others pass protection on. */
    @Test
    void protectionIsPassedOn() throws IOException {
        Files.createDirectories(node.procfs.resolve("self"));
        Files.writeString(
                node.procfs.resolve("self/mounts"),
                "cgroup2 /sys/fs/cgroup cgroup2 rw,nosuid,nodev,noexec,relatime,nsdelegate,memory_recursiveprot 0 0\n");
        node.restart();
        spec("app cpu=1 mem=256Mi/1Gi");
        for (String cgroup : new String[] {"kubepods.slice", "kubepods.slice/kubepods-burstable.slice", POD, SCOPE}) {
            node.write(cgroup, "memory.low", "268435456\n");
            node.write(cgroup, "memory.min", "0\n");
        }
        node.write("kubepods.slice/kubepods-burstable.slice", "memory.low", "0\n");
        assertEquals("", found());
        node.write("kubepods.slice", "memory.low", "0\n");
        assertEquals("memory_protection_broken", found());
    }

    @Test
    void minEqualsMax() {
        spec("app cpu=1/1 mem=1Gi/1Gi");
        node.write(SCOPE, "memory.min", GIB);
        node.write(SCOPE, "memory.max", GIB);
        node.write(SCOPE, "memory.stat", "active_file 268435456\ninactive_file 268435456\n");
        assertEquals("memory_min_equals_max", found());
        node.write(SCOPE, "memory.stat", "active_file 268435456\ninactive_file 268435455\n");
        assertEquals("", found());
        node.write(SCOPE, "memory.stat", "active_file 268435456\ninactive_file 268435456\n");
        node.write(SCOPE, "memory.min", "536870912\n");
        assertEquals("", found());
    }

    @Test
    void limitFarAboveRequestMattersOnAnOvercommittedNode() {
        spec("app cpu=1 mem=1Gi/4Gi");
        node.cgroup(podPath(2));
        node.spec(uid(2), "other", PodText.pod("a cpu=1 mem=1Gi/4Gi"), Map.of());
        assertEquals("", found(), "8 GiB of 8 GiB");
        node.spec(uid(2), "other", PodText.pod("a cpu=1 mem=1Gi/5Gi"), Map.of());
        assertEquals("limit_far_above_request", found());
        spec("app cpu=1 mem=1100Mi/4Gi");
        assertEquals("", found());
    }

    @Test
    void aSidecarWithoutALimitNeitherOvercommitsTheNodeNorHidesItsPod() {
        spec("app cpu=1 mem=1Gi/4Gi");
        node.cgroup(podPath(2));
        node.spec(uid(2), "other", PodText.pod("-setup mem=1Gi/3Gi; +proxy; a cpu=1 mem=1Gi/4Gi"), Map.of());
        assertEquals("", found(), "8 GiB of 8 GiB");
        node.spec(uid(2), "other", PodText.pod("+proxy; a cpu=1 mem=1Gi/5Gi"), Map.of());
        assertEquals("limit_far_above_request", found());
    }

    @Test
    void noFindingForAnUnnamedContainer() {
        spec("app cpu=5m/5m");
        assertEquals("cpu_limit_below_10m", found());
        node.pods.clear();
        node.generation++;
        assertEquals("cpu_limit_below_10m", found(), "what has been named keeps it");
        node.write(SCOPE, "cgroup.events", "populated 0\n");
        assertEquals("", found());
    }
}
