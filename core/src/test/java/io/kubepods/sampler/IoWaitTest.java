package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.report.Bottleneck;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IoWaitTest {
    @TempDir
    Path directory;

    private SampledNode node;

    @BeforeEach
    void makeNode() {
        node = new SampledNode(directory);
        node.files.cgroup(containerPath(1, 1));
        node.name(uid(1), "db-0", Map.of(id(1), "db"));
    }

    private void pressure(String average, long total) {
        for (String cgroup : List.of(podPath(1), containerPath(1, 1))) {
            node.files.write(
                    cgroup,
                    "io.pressure",
                    "some avg10=99.00 avg60=99.00 avg300=0.00 total=" + total + "\nfull avg10=99.00 avg60=" + average
                            + " avg300=0.00 total=" + total + "\n");
        }
    }

    private List<Bottleneck> bottlenecks() {
        return node.sample(model -> SampledNode.bottlenecks(model, "shop/db-0"));
    }

    @Test
    void explanationNamesAContainerThatWaits() {
        pressure("9.99", 1_000);
        assertEquals(List.of(), bottlenecks());
        pressure("35.04", 2_000);
        assertEquals(List.of(new Bottleneck.IoWait("db", 0.3504, false)), bottlenecks());
    }

    @Test
    void explanationNamesMemoryIfThatIsShort() {
        pressure("35.04", 1_000);
        node.files.write(
                containerPath(1, 1),
                "memory.pressure",
                "some total=1\nfull avg10=0.00 avg60=20.00 avg300=0.00 total=1\n");
        assertEquals(List.of(new Bottleneck.IoWait("db", 0.3504, true)), bottlenecks());
    }

    /** The averages fall slowly after the last wait. The totals do not change then. */
    @Test
    void theAverageIsReadUntilItIsZero() {
        pressure("35.04", 1_000);
        assertEquals(1, bottlenecks().size());
        bottlenecks();
        pressure("12.00", 1_000);
        assertEquals(List.of(new Bottleneck.IoWait("db", 0.12, false)), bottlenecks());
        pressure("0.00", 1_000);
        assertEquals(List.of(), bottlenecks());
    }
}
