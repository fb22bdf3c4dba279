package io.kubepods.diagnosis.readers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.kubepods.model.runtime.RuntimeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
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
        Path pipe = pipe(procfs, 1);
        Files.writeString(commandLine(procfs, 2), COMMAND_LINE);
        RuntimeProcess behind = new RuntimeProcess(2);
        RuntimeProcess other = new RuntimeProcess(2);
        CommandLineReader reader = new CommandLineReader(procfs);

        reader.request(new RuntimeProcess(1), "ci");
        reader.request(behind, "ci");
        reader.request(other, "bank");
        await(other);
        assertNull(behind.commandLine());

        Files.writeString(pipe, COMMAND_LINE);
        await(behind);
    }

    @Test
    void namespacesWaitForAFreeThread(@TempDir Path procfs) throws Exception {
        CommandLineReader reader = new CommandLineReader(procfs);
        List<RuntimeProcess> all =
                IntStream.range(0, 40).mapToObj(RuntimeProcess::new).toList();
        List<Path> pipes = new ArrayList<>();
        for (RuntimeProcess each : all) {
            if (each.pid() < CommandLineReader.MAX_THREADS) {
                pipes.add(pipe(procfs, each.pid()));
            } else {
                Files.writeString(commandLine(procfs, each.pid()), COMMAND_LINE);
            }
            reader.request(each, "team-" + each.pid());
        }
        for (Path pipe : pipes) {
            Files.writeString(pipe, COMMAND_LINE);
        }
        for (RuntimeProcess each : all) {
            await(each);
        }
    }

    private static Path commandLine(Path procfs, int pid) throws IOException {
        return Files.createDirectory(procfs.resolve(Integer.toString(pid))).resolve("cmdline");
    }

    private static Path pipe(Path procfs, int pid) throws Exception {
        Path pipe = commandLine(procfs, pid);
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        return pipe;
    }

    private static void await(RuntimeProcess process) throws InterruptedException {
        while (process.commandLine() == null) {
            if (Thread.interrupted()) {
                throw new InterruptedException("the command line was not read");
            }
            Thread.onSpinWait();
        }
    }
}
