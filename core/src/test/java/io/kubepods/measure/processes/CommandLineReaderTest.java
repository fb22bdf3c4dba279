package io.kubepods.measure.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.kubepods.model.runtime.RuntimeState;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class CommandLineReaderTest {
    private static final String COMMAND_LINE = "java\0-Xmx1g\0Main\0";

    /** A named pipe blocks its reader until it gets a writer. */
    @Test
    void aReadThatBlocksHoldsUpOnlyItsNamespace(@TempDir Path procfs) throws Exception {
        Path pipe = Files.createDirectory(procfs.resolve("1")).resolve("cmdline");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        Files.writeString(Files.createDirectory(procfs.resolve("2")).resolve("cmdline"), COMMAND_LINE);
        RuntimeState behind = new RuntimeState();
        RuntimeState other = new RuntimeState();
        CommandLineReader reader = new CommandLineReader(procfs);

        reader.request(1, "ci", new RuntimeState());
        reader.request(2, "ci", behind);
        reader.request(2, "bank", other);
        await(other);
        assertFalse(behind.hasCommandLine());

        Files.writeString(pipe, COMMAND_LINE);
        await(behind);
    }

    private static void await(RuntimeState state) throws InterruptedException {
        while (!state.hasCommandLine()) {
            if (Thread.interrupted()) {
                throw new InterruptedException("the command line was not read");
            }
            Thread.onSpinWait();
        }
    }
}
