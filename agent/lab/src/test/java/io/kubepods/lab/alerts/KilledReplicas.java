package io.kubepods.lab.alerts;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;

import io.kubepods.PlainNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A node as plain files, with Deployments whose replicas can be OOM-killed. */
final class KilledReplicas {
    static final int REPLICAS = 10;

    private final PlainNode node;
    private final Map<String, List<Integer>> deployments = new HashMap<>();
    private final Map<Integer, String> pods = new HashMap<>();
    private int created;

    KilledReplicas(Path directory) throws IOException {
        node = PlainNode.withKubepods(directory.resolve("node"));
        node.writeEvents(PlainNode.KUBEPODS);
        node.writeEvents(PlainNode.BURSTABLE);
        Files.writeString(node.procfs.resolve("meminfo"), "MemTotal: 8388608 kB\n");
    }

    String[] flags(String... more) {
        return Stream.concat(Stream.of(node.flags()), Stream.of(more)).toArray(String[]::new);
    }

    /** Replaces all pods of the Deployment. */
    void rollOut(String name, String hash, String team, String accepted) throws IOException {
        for (int old : deployments.getOrDefault(name, List.of())) {
            pods.remove(old);
            node.remove(podPath(old));
        }
        List<Integer> replicas =
                IntStream.range(created, created + REPLICAS).boxed().toList();
        created += REPLICAS;
        deployments.put(name, replicas);
        for (int pod : replicas) {
            node.add(uid(pod), id(pod));
            node.writeEvents(podPath(pod));
            node.writeEvents(containerPath(pod, pod));
            node.write(containerPath(pod, pod), "memory.max", (256 << 20) + "\n");
            pods.put(pod, """
                    {"apiVersion": "v1", "kind": "Pod",
                     "metadata": {"namespace": "shop", "name": "%1$s-%2$s-%3$d", "uid": "%4$s",
                       "labels": {"team": "%5$s", "pod-template-hash": "%2$s"}, "annotations": {"kubepods-exporter/accept": "%6$s"},
                       "ownerReferences": [{"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "%1$s-%2$s", "controller": true}]},
                     "spec": {"containers": [{"name": "main", "resources": {"limits": {"memory": "256Mi"}}}]},
                     "status": {"containerStatuses": [{"name": "main", "containerID": "containerd://%7$s", "state": {"running": {}}}]}}
                    """.formatted(name, hash, pod, uid(pod), team, accepted, id(pod)));
        }
        node.writePods(pods.values().stream(), Instant.now());
    }

    /** Kills a process in each replica. */
    void kill(String name) {
        for (int pod : deployments.getOrDefault(name, List.of())) {
            node.count(containerPath(pod, pod), PlainNode.Event.OOM, 1);
            node.count(containerPath(pod, pod), PlainNode.Event.OOM_KILL, 1);
        }
    }
}
