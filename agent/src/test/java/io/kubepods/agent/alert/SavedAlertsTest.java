package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.kubepods.agent.state.StateFile;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.TestPod;
import io.kubepods.diagnosis.alert.SavedAlert;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedAlertsTest {
    private final AlertNode host;

    SavedAlertsTest(@TempDir Path directory) throws IOException {
        host = new AlertNode(directory, "verdicts", 1_000);
        TestPod pod = host.run("shop", "api-0");
        host.pass(5);
        pod.evict(); // after an OOM kill, a scrape would also change the counters
        host.pass(90);
    }

    @AfterEach
    void close() {
        host.close();
    }

    private List<SavedAlert> saved() throws IOException {
        return StateFile.open(host.stateFile, host.node.procfs)
                .read()
                .orElseThrow()
                .alerts();
    }

    private void scrapeAlert() throws IOException {
        assertEquals(1, Exposition.of(host.scrapeNow(), "kubepods_alert").size());
        host.pass(1);
    }

    @Test
    void theFirstScrapeOfAnAlertIsSavedAtOnce() throws IOException {
        List<SavedAlert> beforeScrape = saved();
        scrapeAlert();
        assertNotEquals(beforeScrape, saved());
    }

    @Test
    void anAlertOutlastsAReboot() throws IOException {
        scrapeAlert();
        host.agent.stop();
        List<SavedAlert> beforeReboot = saved();
        assertFalse(beforeReboot.isEmpty());
        host.node.bootId("next");
        assertEquals(beforeReboot, saved());
    }
}
