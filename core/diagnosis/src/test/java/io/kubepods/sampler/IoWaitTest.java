package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IoWaitTest extends DiagnosedScenario {

    @BeforeEach
    void makeNode() {
        node.cgroup(containerPath(1, 1));
        node.name(uid(1), "db-0", Map.of(id(1), "db"));
    }

    private void pressure(String average, long total) {
        for (String cgroup : List.of(podPath(1), containerPath(1, 1))) {
            node.write(
                    cgroup,
                    "io.pressure",
                    "some avg10=99.00 avg60=99.00 avg300=0.00 total=" + total + "\nfull avg10=99.00 avg60=" + average
                            + " avg300=0.00 total=" + total + "\n");
        }
    }

    @Test
    void explanationNamesAContainerThatWaits() {
        pressure("9.99", 1_000);
        assertEquals(List.of(), problems());
        pressure("35.04", 2_000);
        assertEquals(List.of("db io_wait: waited 35 % of the time for I/O"), problems());
    }

    /** The averages fall slowly after the last wait. The totals do not change then. */
    @Test
    void theAverageIsReadUntilItIsZero() {
        pressure("35.04", 1_000);
        assertEquals(1, problems().size());
        problems();
        pressure("12.00", 1_000);
        assertEquals(List.of("db io_wait: waited 12 % of the time for I/O"), problems());
        pressure("0.00", 1_000);
        assertEquals(List.of(), problems());
    }
}
