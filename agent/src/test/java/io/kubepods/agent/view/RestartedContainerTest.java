package io.kubepods.agent.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.TestPod;
import io.kubepods.diagnosis.report.ContainerReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The row of a container that was throttled and used 200Mi of 256Mi before its restart. Its new instance is idle, and uses 80Mi. */
class RestartedContainerTest {
    private final AlertNode node;
    private final TestPod pod;

    RestartedContainerTest(@TempDir Path directory) throws IOException {
        node = new AlertNode(directory, "essential", 30);
        pod = node.run("shop", "api-0");
        node.pass(30);
        pod.use(200);
        pod.throttle(600);
        node.pass(60);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private ContainerReport rowAfter(int seconds) throws IOException {
        node.pass(seconds);
        return Diagnosed.reports(node.agent.sampler()).node().containers().getFirst();
    }

    @Test
    void itHasReachedItsLimitForTenMinutesAfterAnOomKill() throws IOException {
        pod.oomKill();

        ContainerReport row = rowAfter(90);
        assertEquals(256L << 20, row.memory().workingSetMaxBytes());
        assertEquals("100 %", ContainerTable.highestShare(row));
        assertEquals(1, Sparkline.of(row.cpu().throttledSpans()).highest());
        assertNull(row.cpu().throttledSpans().getLast());

        row = rowAfter(530);
        assertEquals(80L << 20, row.memory().workingSetMaxBytes());
        assertEquals("", ContainerTable.highestShare(row));
        assertEquals(0, Sparkline.of(row.cpu().throttledSpans()).highest());
    }

    @Test
    void itHasOneRowBeforeTheApiNamesItsNextInstance() throws IOException {
        pod.main.backOff(1, "Error");
        node.pass(20);
        node.setApiUp(false);
        pod.main.startAgain();
        node.node.init(pod.main.path(), 7, "server"); // without a process, it would count as the pod's sandbox

        for (int second = 0; second < 30; second++) {
            node.pass(1);
            assertEquals(
                    List.of("main"),
                    Diagnosed.reports(node.agent.sampler()).node().containers().stream()
                            .map(ContainerReport::container)
                            .toList());
        }
    }

    /** The pod's limit is 256Mi too. Its sandbox uses 2Mi, and files of an earlier instance use the rest. */
    @ParameterizedTest
    @CsvSource({"202, ''", "230, 90 % (pod)"})
    void thePodsShareAppearsOnlyIfItsLimitComesFirst(long usedByPod, String share) throws IOException {
        node.node.write(PlainNode.podPath(1), "memory.current", (usedByPod << 20) + "\n");

        assertEquals(share, ContainerTable.podsShare(rowAfter(10)));
    }

    @Test
    void itKeepsItsHighestWorkingSetAfterACrash() throws IOException {
        pod.restart(1, "Error");

        assertEquals(200L << 20, rowAfter(90).memory().workingSetMaxBytes());
    }
}
