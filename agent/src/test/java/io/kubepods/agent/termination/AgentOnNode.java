package io.kubepods.agent.termination;

import io.kubepods.Diagnosed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.kubernetes.pods.ApiPods;
import io.kubepods.agent.support.SimulatedAgent;
import io.kubepods.sampler.NodeSampler;
import io.kubepods.termination.TerminationLog;
import io.kubepods.termination.Terminations;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a running agent with a state file, on a node without pods. The test plays the API server. */
abstract class AgentOnNode {
    SimulatedNode node;
    ApiPods pods;
    Path stateFile;
    SimulatedAgent agent;
    NodeSampler sampler;

    @BeforeEach
    final void install(@TempDir Path directory) {
        node = Diagnosed.nodeWithKubepods(directory);
        node.bootId("boot");
        pods = new ApiPods(this::nanos);
        stateFile = directory.resolve("state.json");
        agent = new SimulatedAgent(node, stateFile, () -> node.sampler(pods.source()));
        startAgent();
    }

    @AfterEach
    final void uninstall() {
        agent.close();
    }

    long nanos() {
        return node.clock.nanos();
    }

    Instant now() {
        return node.clock.instant();
    }

    void ticks(int count) {
        for (int i = 0; i < count; i++) {
            node.clock.advanceSeconds(1);
            pods.expire();
            tick();
        }
    }

    void tick() {
        agent.tick();
    }

    /** Does not tick. */
    final void startAgent() {
        agent.start();
        sampler = agent.sampler();
    }

    /** Replaces the agent by one that has no saved state and has not ticked yet. */
    void installAgent() {
        agent.crash();
        agent.deleteState();
        startAgent();
    }

    void restartAgent() {
        agent.stop();
        startAgent();
        ticks(15);
    }

    TerminationLog log() {
        return sampler.terminations(Terminations::log);
    }
}
