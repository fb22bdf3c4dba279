package io.kubepods.agent;

import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Diagnosed;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.support.SimulatedAgent;
import io.kubepods.model.kubelet.PodSource;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SamplerLifecycleTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKillOutlivesACrashButOnlyAStopSavesOnceMore(boolean crashes, @TempDir Path directory) throws Exception {
        SimulatedNode node = Diagnosed.nodeWithKubepods(directory);
        node.bootId("boot");
        node.add(uid(1), id(1));
        Path state = directory.resolve("state.json");
        try (SimulatedAgent agent = new SimulatedAgent(node, state, () -> node.sampler(PodSource.NONE))) {
            agent.start();
            for (int second = 0; second < 30; second++) {
                node.oomKills(uid(1), id(1), second < 3 ? 0 : 1);
                node.clock.advanceSeconds(1);
                agent.tick();
            }
            long saved = (Long) Files.getAttribute(state, "unix:ino");
            if (crashes) {
                agent.crash();
            } else {
                agent.stop();
            }
            assertEquals(crashes, Files.getAttribute(state, "unix:ino").equals(saved), "each save is a new file");
            agent.start();
            agent.tick();
            assertEquals(1, agent.sampler().ooms().size());
        }
    }
}
