package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.CallStack;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.PodText;
import io.kubepods.model.runtime.Option;
import io.kubepods.model.runtime.RuntimeSettings;
import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The failures that a sampler survives, and the one that it does not. */
class FailuresTest extends NodeScenario {
    @Test
    void aKillCountsIfTheHeapInItsSpecCannotBeComputed() {
        oom.ticks(2);
        oom.container(1, 1);
        node.spec(uid(1), "shop-0", specWithBrokenOptions(), Map.of(id(1), "api"));
        oom.ticks(2);
        oom.killAtOwnLimit(containerPath(1, 1));
        oom.ticks(60);

        assertEquals(1, node.sampler.ooms().size());
        assertTrue(node.sampler.view().failures().count() > 0);
    }

    private static PodSpec specWithBrokenOptions() {
        Map<Option, Double> broken = new AbstractMap<>() {
            @Override
            public Set<Entry<Option, Double>> entrySet() {
                if (CallStack.has("RuntimeState.ofSpec")) {
                    throw new IllegalStateException("a bug");
                }
                return Set.of();
            }
        };
        PodSpec plain = PodText.pod("api mem=20Mi/20Mi");
        RuntimeSettings runtime = new RuntimeSettings(broken, Map.of(), Map.of(), true);
        return new PodSpec(
                List.of(),
                List.of(new ContainerSpec("api", plain.container("api").resources(), false, false, List.of(), runtime)),
                null,
                plain.overhead(),
                plain.priority(),
                plain.resize(),
                false,
                null,
                plain.annotations(),
                List.of());
    }

    @Test
    void aLackOfMemoryInTheListenerEndsTheTick() {
        node.sampler.settings().useListener(new SamplerListener() {
            @Override
            public void afterTick(long now) {
                throw new OutOfMemoryError();
            }
        });
        assertThrows(OutOfMemoryError.class, node::tick);
    }
}
