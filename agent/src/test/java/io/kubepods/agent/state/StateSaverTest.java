package io.kubepods.agent.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.agent.support.PodsFileScenario;
import io.kubepods.diagnosis.wiring.SavedDiagnosis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class StateSaverTest extends PodsFileScenario {
    @Test
    void repeatsAFailedWriteEveryTenSecondsUntilItSucceeds() throws IOException {
        node.bootId("boot");
        Path directory = Files.createDirectory(node.root.resolve("state"));
        Path path = directory.resolve("state.json");
        StateFile file = StateFile.open(path, node.procfs);
        StateSaver saver = new StateSaver(
                file, sampler, new SavedDiagnosis(Diagnosed.of(sampler)), FileThread.withoutTimeout("state file"));

        Files.delete(directory);
        for (int second = 0; second < 30; second++) {
            tickAndSave(saver);
        }
        assertEquals(3, file.errors());

        Files.createDirectory(directory);
        tickAndSave(saver);
        assertTrue(file.read().isPresent());

        Files.delete(path);
        tickAndSave(saver);
        assertFalse(Files.exists(path), "an unchanged state is written only once");
    }

    private void tickAndSave(StateSaver saver) {
        ticks(1);
        saver.saveChanges(node.clock.nanos());
    }
}
