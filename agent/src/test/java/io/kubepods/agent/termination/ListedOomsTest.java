package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The field {@code ooms} of a container in /api/v1/node is 0 only if the container is known to have had no OOM. */
class ListedOomsTest extends TerminationsNode {
    @Test
    void aKillCountsAtOnce() {
        assertEquals(0, ooms("p1"));
        killProcessIn(1);
        assertEquals(1, ooms("p1"));
    }

    @Test
    void aContainerWithoutTheKernelsCounterHasNoNumber() {
        node.add(PlainNode.uid(2), PlainNode.id(2));
        pods.put(pod(2, "", "", mains(running("main", 2))));
        ticks(5);
        assertNull(ooms("p2"));
    }

    @Test
    void aKilledContainerWithoutANameHasNoNumber() {
        node.add(PlainNode.uid(2), PlainNode.id(2));
        node.init(containerPath(2, 2), 302, "java");
        node.writeEvents(podPath(2));
        node.writeEvents(containerPath(2, 2));
        ticks(5);
        assertEquals(0, ooms(PlainNode.uid(2)));
        killProcessIn(2);
        assertNull(ooms(PlainNode.uid(2)));
    }

    private void killProcessIn(int pod) {
        node.count(containerPath(pod, pod), PlainNode.Event.OOM, 1);
        node.count(containerPath(pod, pod), PlainNode.Event.OOM_KILL, 1);
        ticks(3);
    }

    private @Nullable Long ooms(String pod) {
        return Diagnosed.reports(sampler).node().containers().stream()
                .filter(container -> container.pod().equals(pod))
                .findAny()
                .orElseThrow()
                .ooms();
    }
}
