package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.PlainNode;
import io.kubepods.kernel.Inotify;
import io.kubepods.kernel.KernelFiles;
import io.kubepods.kernel.PosixFiles;
import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.PodSource;
import io.kubepods.node.PodState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pod that comes and goes causes no work for the other pods. */
class PodChangeCostTest {
    private static final int PODS = 30;
    private static final int JOB = 99;

    @TempDir
    Path directory;

    private final Map<String, Pod> pods = new HashMap<>();
    private final List<String> changes = new ArrayList<>();
    private final Set<String> lookedUp = new TreeSet<>();
    private final Set<String> read = new TreeSet<>();
    private long now;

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

    @Test
    void otherPodsAreNeitherNamedNorReadAgain() {
        PlainNode node = new PlainNode(directory);
        for (int pod = 0; pod < PODS; pod++) {
            start(node, pod);
        }
        PosixFiles posix = new PosixFiles();
        KernelFiles files = (file, offset, into) -> {
            read.add(file.toString());
            return posix.read(file, offset, into);
        };
        Inotify watches = Objects.requireNonNull(Inotify.open().watches());
        try (NodeSampler sampler = new NodeSampler(posix, files, node.cgroupfs, node.procfs, source, () -> now)) {
            sampler.watch(watches);
            ticks(sampler, 15);
            List<Integer> revisions = revisions(sampler);
            ticks(sampler, 15);
            Set<String> readAnyway = Set.copyOf(read);
            lookedUp.clear();

            start(node, JOB);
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

    private void start(PlainNode node, int pod) {
        String path = containerPath(pod, pod);
        node.cgroup(path);
        PlainNode.upwards(path).forEach(node::writeEvents);
        Pod.Container container = new Pod.Container("api", true, "", "", "", null, 0);
        pods.put(uid(pod), new Pod(uid(pod), "shop", "api-" + pod, Map.of(id(pod), container), Pod.Info.UNKNOWN));
        changes.add(uid(pod));
    }

    private void ticks(NodeSampler sampler, int count) {
        read.clear();
        for (int i = 0; i < count; i++) {
            now += 1_000_000_000L;
            sampler.tick();
        }
    }

    private static List<Integer> revisions(NodeSampler sampler) {
        return sampler.sample(
                model -> model.shownPods().stream().map(PodState::revision).toList());
    }
}
