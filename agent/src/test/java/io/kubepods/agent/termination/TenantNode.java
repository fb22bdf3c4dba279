package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;

import io.kubepods.PlainNode;
import io.kubepods.agent.StateFile;
import io.kubepods.agent.pods.ApiPods;
import io.kubepods.kernel.PosixFiles;
import io.kubepods.kubelet.Pod;
import io.kubepods.sampler.NodeSampler;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCount;
import io.kubepods.termination.TerminationLog;
import io.kubepods.termination.Terminations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;

/** A node with pods of several namespaces, whose agent can be restarted and whose wall clock can be set. */
final class TenantNode implements AutoCloseable {
    final Path stateFile;
    NodeSampler sampler;

    private final PlainNode files;
    private final ApiPods pods = new ApiPods(this::nanos);
    /** The plugin looks back an hour from the real time. */
    private Instant start = Instant.now().minusSeconds(1_800).truncatedTo(ChronoUnit.SECONDS);

    private long second;
    private int ids;

    /** A pod with the container main. */
    final class TenantPod {
        private final String namespace;
        private final String name;
        private final int number = ++ids;
        private int container;
        private String lastState = "";
        private String status = "";

        private TenantPod(String namespace, String name) {
            this.namespace = namespace;
            this.name = name;
        }

        private void run() {
            container = ++ids;
            files.add(uid(number), id(container));
            files.writeEvents(podPath(number));
            files.writeEvents(containerPath(number, container));
            files.write(containerPath(number, container), "memory.max", (1 << 30) + "\n");
            show("", "running: {}");
        }

        /** Kills one process. The container survives. */
        TenantPod oom() {
            files.count(containerPath(number, container), PlainNode.Event.OOM, 1);
            files.count(containerPath(number, container), PlainNode.Event.OOM_KILL, 1);
            return this;
        }

        /** Ends the container and starts the next instance. */
        void crash(int code) {
            files.remove(containerPath(number, container));
            lastState = terminated(code);
            run();
        }

        /** Ends the container and the pod. */
        TenantPod finish(int code) {
            files.remove(podPath(number));
            show(code == 0 ? "phase: Succeeded," : "phase: Failed,", terminated(code));
            return this;
        }

        void evict() {
            files.remove(podPath(number));
            show("phase: Failed, reason: Evicted, message: 'The node was low on resource: memory.',", terminated(137));
        }

        void delete() {
            pods.remove(read());
        }

        private String terminated(int code) {
            return "terminated: {exitCode: %d, reason: Error, finishedAt: '%s', containerID: 'c://%s'}"
                    .formatted(code, now(), id(container));
        }

        private void show(String phase, String state) {
            status = "%s containerStatuses: [{name: main, containerID: 'c://%s', state: {%s}, lastState: {%s}}]"
                    .formatted(phase, id(container), state, lastState);
            pods.put(read());
        }

        private Pod read() {
            String yaml =
                    "{metadata: {namespace: %s, name: %s, uid: %s}, spec: {containers: [{name: main}]}, status: {%s}}"
                            .formatted(namespace, name, uid(number), status);
            return ApiPods.read(yaml);
        }
    }

    TenantNode(Path directory) throws IOException {
        files = PlainNode.withKubepods(directory);
        stateFile = directory.resolve("state.json");
        Files.writeString(
                Files.createDirectories(files.procfs.resolve("sys/kernel/random"))
                        .resolve("boot_id"),
                "boot");
        sampler = newSampler();
        run("kube-system", "proxy");
        ticks(3);
    }

    private NodeSampler newSampler() {
        PosixFiles posix = new PosixFiles();
        NodeSampler created = new NodeSampler(posix, posix, files.cgroupfs, files.procfs, pods.source(), this::nanos);
        created.useWallClock(() -> now().toEpochMilli());
        return created;
    }

    private long nanos() {
        return second * 1_000_000_000L;
    }

    Instant now() {
        return start.plusSeconds(second);
    }

    void setClock(Duration by) {
        start = start.plus(by);
    }

    TenantPod run(String namespace, String name) {
        TenantPod pod = new TenantPod(namespace, name);
        pod.run();
        return pod;
    }

    void ticks(int count) {
        for (int i = 0; i < count; i++) {
            second++;
            pods.expire();
            sampler.tick();
        }
    }

    void stopAgent() throws IOException {
        sampler.markStateUnsaved();
        StateFile.State state = new StateFile.State(Objects.requireNonNull(sampler.takeState("boot")), log().save());
        StateFile.open(stateFile, files.procfs).write(state, 0);
        sampler.close();
        second += 5;
    }

    void startAgent() throws IOException {
        sampler = newSampler();
        StateFile.State saved = StateFile.open(stateFile, files.procfs).read().orElseThrow();
        sampler.restore(saved.ooms());
        log().restore(saved.terminations(), nanos());
        ticks(15);
    }

    void restartAgent() throws IOException {
        stopAgent();
        startAgent();
    }

    TerminationLog log() {
        return sampler.terminations(Terminations::log);
    }

    /** The newest first. */
    List<Termination> ends(String namespace) {
        return log().all().stream()
                .filter(end -> end.namespace().equals(namespace))
                .toList();
    }

    long counted(String namespace) {
        return log().counts().containers().stream()
                .filter(count -> count.key().namespace().equals(namespace))
                .mapToLong(TerminationCount::count)
                .sum();
    }

    @Override
    public void close() {
        sampler.close();
    }
}
