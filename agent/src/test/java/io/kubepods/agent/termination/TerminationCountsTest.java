package io.kubepods.agent.termination;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.podPath;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class TerminationCountsTest extends TerminationsNode {
    @Test
    void theSeriesOfARemovedPodEndsAfterAnHour() {
        run(2);
        ticks(5);
        node.remove(containerPath(2, 2));
        pods.put(pod(2, "", "", exit(2, 1, "Error")));
        end("", "", exit(1, 1, "Error"));
        node.remove(podPath(1));
        ticks(15);
        assertEquals(List.of("p1", "p2"), countedPods());

        node.clock.advance(Duration.ofMinutes(61));
        ticks(15);
        assertEquals(List.of("p2"), countedPods());
    }

    private List<String> countedPods() {
        return log().counts().containers().stream()
                .map(each -> each.key().pod())
                .sorted()
                .toList();
    }
}
