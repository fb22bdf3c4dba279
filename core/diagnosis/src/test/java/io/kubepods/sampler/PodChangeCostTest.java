package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.SimulatedNode;
import io.kubepods.linux.kernel.Inotify;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.measure.node.PodState;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pod that comes and goes causes no work for the other pods. */
class PodChangeCostTest {
    private static final int PODS = 30;
    private static final int JOB = 99;

    private final Map<String, Pod> pods = new HashMap<>();
    private final List<String> changes = new ArrayList<>();
    private final Set<String> lookedUp = new TreeSet<>();
    private final Set<String> read = new TreeSet<>();
    private final SimulatedNode node;

    private final PodSource source = new PodSource() {
        @Override
        public @Nullable Pod find(String uid) {
            lookedUp.add(uid);
            return pods.get(uid);
        }

        @Override
        public long generation() {
            return changes.size();
        }

        @Override
        public Set<String> changedSince(long generation) {
            return Set.copyOf(changes.subList((int) Math.max(0, generation), changes.size()));
        }

        @Override
        public Collection<Pod> all() {
            return pods.values();
        }
    };

    PodChangeCostTest(@TempDir Path directory) {
        node = Diagnosed.node(directory);
    }

    @Test
    void otherPodsAreNeitherNamedNorReadAgain() {
        for (int pod = 0; pod < PODS; pod++) {
            start(pod);
        }
        UnaryOperator<KernelFiles> files = real -> (file, offset, into) -> {
            read.add(file.toString());
            return real.read(file, offset, into);
        };
        Inotify watches = Objects.requireNonNull(Inotify.open().watches());
        try (NodeSampler sampler = node.samplerBuilder().files(files).build(source)) {
            sampler.settings().watch(watches);
            ticks(sampler, 15);
            List<Integer> revisions = revisions(sampler);
            ticks(sampler, 15);
            Set<String> readAnyway = Set.copyOf(read);
            lookedUp.clear();

            start(JOB);
            ticks(sampler, 3);
            assertTrue(read.contains(node.cgroupfs.resolve(containerPath(JOB, JOB)) + "/memory.events"));
            node.remove(podPath(JOB));
            pods.remove(uid(JOB));
            changes.add(uid(JOB));
            ticks(sampler, 3);

            assertEquals(Set.of(uid(JOB)), lookedUp);
            read.removeIf(
                    file -> readAnyway.contains(file) || file.startsWith(node.cgroupfs.resolve(podPath(JOB)) + "/"));
            assertEquals(Set.of(), read);
            assertEquals(revisions, revisions(sampler), "their labels stay");
        } finally {
            watches.close();
        }
    }

    private void start(int pod) {
        String path = containerPath(pod, pod);
        node.cgroup(path);
        PlainNode.upwards(path).forEach(node::writeEvents);
        Pod.Container container = new Pod.Container("api", true, "", "", "", null, 0);
        pods.put(uid(pod), new Pod(uid(pod), "shop", "api-" + pod, Map.of(id(pod), container), Pod.Info.UNKNOWN));
        changes.add(uid(pod));
    }

    private void ticks(NodeSampler sampler, int count) {
        read.clear();
        node.ticks(sampler, count);
    }

    private static List<Integer> revisions(NodeSampler sampler) {
        return sampler.sample(
                model -> model.shownPods().stream().map(PodState::revision).toList());
    }
}
