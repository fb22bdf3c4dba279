package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;

import io.kubepods.PlainNode;
import io.kubepods.agent.kubernetes.pods.ApiPods;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCount;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/** A node with pods of several namespaces, whose wall clock can be set. */
abstract class TenantNode extends AgentOnNode {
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
            node.add(uid(number), id(container));
            node.writeEvents(podPath(number));
            node.writeEvents(containerPath(number, container));
            node.write(containerPath(number, container), "memory.max", (1 << 30) + "\n");
            show("", "running: {}");
        }

        /** Kills one process. The container survives. */
        TenantPod oom() {
            node.count(containerPath(number, container), PlainNode.Event.OOM, 1);
            node.count(containerPath(number, container), PlainNode.Event.OOM_KILL, 1);
            return this;
        }

        /** Ends the container and starts the next instance. */
        void crash(int code) {
            node.remove(containerPath(number, container));
            lastState = terminated(code);
            run();
        }

        /** Ends the container and the pod. */
        TenantPod finish(int code) {
            node.remove(podPath(number));
            show(code == 0 ? "phase: Succeeded," : "phase: Failed,", terminated(code));
            return this;
        }

        void evict() {
            node.remove(podPath(number));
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

    @BeforeEach
    void runFirstPod() {
        node.clock.setTime(Instant.now()
                .minusSeconds(1_800)
                .truncatedTo(ChronoUnit.SECONDS)); // the plugin looks back an hour from the real time
        run("kube-system", "proxy");
        ticks(3);
    }

    void setClock(Duration by) {
        node.clock.setTime(now().plus(by));
    }

    TenantPod run(String namespace, String name) {
        TenantPod pod = new TenantPod(namespace, name);
        pod.run();
        return pod;
    }

    /** Ticks only the sampler. The monitor would write the state file in nearly every tick of a flood, and take the news. */
    @Override
    void tick() {
        sampler.tick();
    }

    void stopAgent() {
        agent.tick();
        agent.stop();
        node.clock.advanceSeconds(5);
    }

    void resumeAgent() {
        startAgent();
        ticks(15);
    }

    @Override
    void restartAgent() {
        stopAgent();
        resumeAgent();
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
}
