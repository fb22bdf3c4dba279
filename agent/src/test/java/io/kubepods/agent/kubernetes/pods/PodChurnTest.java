package io.kubepods.agent.kubernetes.pods;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.kubepods.Diagnosed;
import io.kubepods.LiveHeap;
import io.kubepods.Seed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.kubernetes.kube.ApiClient;
import io.kubepods.agent.kubernetes.kube.TestApiServer;
import io.kubepods.agent.kubernetes.kube.Wait;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pods are created, restarted and deleted at random, in a directory tree and on an API server over TLS. The exported names must match. */
@Tag("runs-once")
@Tag("stress")
class PodChurnTest {
    private static final int PODS = 100;
    private static final List<String> CONTAINERS = List.of("api", "proxy", "log");

    private final TestApiServer server;
    private final PodWatcher watcher;
    private final SimulatedNode node;
    private final NodeSampler sampler;
    private final NodeMetrics metrics;
    private final Random random = Seed.random(getClass());

    /** Pods that exist in the API. */
    private final List<LivePod> live = new ArrayList<>();

    /** Pods deleted from the API whose cgroups still exist. */
    private final List<LivePod> draining = new ArrayList<>();

    /** Pods that must not change again before the watcher has seen them. */
    private final Set<LivePod> fresh = new HashSet<>();

    /** A pod, with the ids of the current and previous instance of each container. */
    private static final class LivePod {
        final String uid;
        final String name;
        final Map<String, String> current = new TreeMap<>();
        final Map<String, String> previous = new HashMap<>();
        final Set<String> cgroups = new HashSet<>();
        boolean isReplaced;

        LivePod(String uid, String name) {
            this.uid = uid;
            this.name = name;
        }

        Pod toApiObject() {
            List<ContainerStatus> statuses = new ArrayList<>();
            current.forEach((container, id) -> {
                ContainerStatusBuilder status =
                        new ContainerStatusBuilder().withName(container).withContainerID("containerd://" + id);
                String before = previous.get(container);
                if (before != null) {
                    status = status.withNewLastState()
                            .withNewTerminated()
                            .withContainerID("containerd://" + before)
                            .endTerminated()
                            .endLastState();
                }
                statuses.add(status.build());
            });
            return new PodBuilder()
                    .withNewMetadata()
                    .withUid(uid)
                    .withNamespace("shop")
                    .withName(name)
                    .endMetadata()
                    .withNewStatus()
                    .withContainerStatuses(statuses)
                    .endStatus()
                    .build();
        }
    }

    PodChurnTest(@TempDir Path directory) throws IOException {
        node = Diagnosed.nodeWithKubepods(directory.resolve("node"));
        server = new TestApiServer(Files.createDirectory(directory.resolve("serviceaccount")));
        watcher = new PodWatcher(
                new ApiClient(server.inCluster(), node.clock::nanos),
                "worker-1",
                Set.of(),
                PodWatcher.KubeletAccess.NONE,
                Duration.ZERO,
                node.clock::nanos);
        watcher.pause = new RecordedPauses(10_000);
        sampler = node.sampler(watcher);
        metrics = new NodeMetrics(Diagnosed.of(sampler));
    }

    @AfterEach
    void tearDown() throws IOException {
        for (LivePod pod : live) {
            node.remove(podPath(pod.uid));
        }
        drain(); // also closes their descriptors
        watcher.close();
        server.close();
    }

    private String newId() {
        return "%016x%016x%016x%016x"
                .formatted(random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong());
    }

    private LivePod add(String name) throws IOException {
        return add(name, CONTAINERS);
    }

    private LivePod add(String name, List<String> containers) throws IOException {
        LivePod pod = new LivePod(new UUID(random.nextLong(), random.nextLong()).toString(), name);
        boolean apiFirst = random.nextBoolean();
        if (apiFirst) {
            server.put(pod.toApiObject());
        }
        for (String container : containers) {
            String id = newId();
            node.add(pod.uid, id);
            pod.cgroups.add(id);
            pod.current.put(container, id);
        }
        server.put(pod.toApiObject());
        live.add(pod);
        fresh.add(pod);
        return pod;
    }

    private void restart(LivePod pod) throws IOException {
        String container = CONTAINERS.get(random.nextInt(CONTAINERS.size()));
        String older = pod.previous.get(container);
        if (older != null && pod.cgroups.remove(older)) {
            node.remove(containerPath(pod.uid, older));
        }
        String old = pod.current.get(container);
        String id = newId();
        node.add(pod.uid, id);
        pod.cgroups.add(id);
        pod.current.put(container, id);
        pod.previous.put(container, String.valueOf(old));
        if (random.nextBoolean()) {
            node.remove(containerPath(pod.uid, String.valueOf(old)));
            pod.cgroups.remove(old);
        }
        server.put(pod.toApiObject());
        fresh.add(pod);
    }

    private void delete(LivePod pod) throws IOException {
        server.delete(pod.toApiObject());
        live.remove(pod);
        if (random.nextBoolean()) {
            node.remove(podPath(pod.uid));
        } else {
            draining.add(pod);
        }
    }

    private void change(int step) throws IOException {
        LivePod pod = live.get(random.nextInt(live.size()));
        int kind = random.nextInt(4);
        if (kind == 0 && live.size() < PODS + 20) {
            add("pod-" + step);
        } else if (fresh.contains(pod)) {
            add("late-" + step);
        } else if (kind == 1) {
            delete(pod);
        } else if (kind == 2) {
            delete(pod);
            add(pod.name); // as a StatefulSet does
            pod.isReplaced = true;
        } else {
            restart(pod);
        }
    }

    private void catchUp() throws Exception {
        Wait.until(
                "the watcher is at " + server.version(),
                () -> Long.toString(server.version()).equals(watcher.pods.resourceVersion));
        fresh.clear();
        sampler.tick();
    }

    private List<Sample> collect() throws IOException {
        return Exposition.scrape(metrics);
    }

    /** The expected uid or container id for each name. A pod that was replaced does not return, even if its successor is gone. */
    private Map<String, String> expectedNames() {
        Map<String, String> shown = new TreeMap<>();
        Stream.concat(live.stream(), draining.stream())
                .filter(pod -> !pod.isReplaced)
                .forEach(pod -> {
                    shown.put("shop/" + pod.name, pod.uid);
                    pod.current.forEach((container, id) -> shown.put("shop/" + pod.name + "/" + container, id));
                });
        return shown;
    }

    private static Map<String, String> exportedNames(List<Sample> samples) {
        Map<String, String> shown = new TreeMap<>();
        for (Sample sample : Exposition.of(samples, "kubepods_pod_info")) {
            shown.put(sample.label("namespace") + "/" + sample.label("pod"), sample.label("uid"));
        }
        for (Sample sample : Exposition.of(samples, "kubepods_container_info")) {
            shown.put(
                    sample.label("namespace") + "/" + sample.label("pod") + "/" + sample.label("container"),
                    sample.label("container_id"));
        }
        return shown;
    }

    private void assertNames() throws IOException {
        List<Sample> samples = collect();
        assertEquals(expectedNames(), exportedNames(samples));
        Map<Boolean, Long> usage = Exposition.of(samples, "kubepods_container_cpu_usage_seconds_total").stream()
                .collect(Collectors.partitioningBy(
                        sample -> sample.label("namespace").equals("shop"), Collectors.counting()));
        assertEquals(0, usage.get(false), "unnamed");
        assertEquals(
                expectedNames().keySet().stream()
                        .filter(name -> name.split("/", -1).length == 3)
                        .count(),
                usage.get(true));
    }

    private void drain() throws IOException {
        for (LivePod pod : draining) {
            node.remove(podPath(pod.uid));
        }
        draining.clear();
        sampler.tick();
    }

    /** Advances the clock, and sends an event so that the watch does not time out. */
    private void advanceTime(Duration time, LivePod pod) throws Exception {
        node.clock.advance(time);
        server.put(pod.toApiObject());
        catchUp();
        watcher.refresh();
    }

    @Test
    void namesAreCorrectAfterTwoThousandChanges() throws Exception {
        for (int i = 0; i < PODS; i++) {
            add("pod-" + i);
        }
        watcher.start();
        catchUp();
        assertNames();
        assertEquals(PODS * 4, expectedNames().size());

        for (int step = 1; step <= 2_000; step++) {
            change(1_000 + step);
            if (step % 50 == 25) {
                if (random.nextBoolean()) {
                    server.endWatches();
                } else {
                    server.breakWatches();
                }
            }
            if (step % 10 == 0) {
                catchUp();
            }
            if (step % 50 == 0) {
                assertNames();
                if (random.nextBoolean()) {
                    drain();
                }
            }
        }
        assertNames();
        assertTrue(watcher.all().size() > live.size(), "deleted pods are kept for a while");

        drain();
        advanceTime(PodStore.GRACE, live.getFirst());
        assertEquals(live.size(), watcher.all().size());
        assertNames();
    }

    @Test
    void tenThousandPodsDoNotGrowTheHeap() throws Exception {
        LivePod staying = add("staying");
        watcher.start();
        catchUp();
        generation(0, staying);
        long after100 = LiveHeap.bytes();
        int cgroups = sampler.status().cgroups();
        for (int generation = 1; generation < 100; generation++) {
            generation(generation, staying);
        }
        long after10000 = LiveHeap.bytes();
        System.out.printf("PodChurnTest: heap after 100 pods %,d, after 10,000 %,d bytes%n", after100, after10000);
        assertEquals(1, watcher.all().size());
        assertEquals(cgroups, sampler.status().cgroups());
        // A leaked pod takes at least 2 KB with its cgroups and labels, so 9,900 of them would take 20 MB.
        assertTrue(after10000 - after100 < 4 << 20, () -> "grew from " + after100 + " to " + after10000);
    }

    /** Creates and deletes a hundred pods. */
    private void generation(int number, LivePod staying) throws Exception {
        List<LivePod> all = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            all.add(add("job-" + number + "-" + i, List.of("job")));
        }
        catchUp();
        assertEquals(204, exportedNames(collect()).size());
        for (LivePod pod : all) {
            server.delete(pod.toApiObject());
            node.remove(podPath(pod.uid));
            live.remove(pod);
        }
        catchUp();
        advanceTime(PodStore.GRACE, staying);
        assertEquals(4, exportedNames(collect()).size());
    }
}
