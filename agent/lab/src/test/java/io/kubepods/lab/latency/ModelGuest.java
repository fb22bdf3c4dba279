package io.kubepods.lab.latency;

import io.kubepods.Repository;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** One process of {@code agent/lab/latency/record-model}. It boots when it is first needed, which takes longer than ten runs. */
final class ModelGuest implements AutoCloseable {
    final int cpus;
    private @Nullable Process process;

    ModelGuest(int cpus) {
        this.cpus = cpus;
    }

    /** Returns the line of JSON for one case. */
    String record(String wanted) throws IOException {
        if (process == null) {
            process = new ProcessBuilder(
                            Repository.path("agent/lab/latency/record-model").toString(), "" + cpus)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        }
        process.outputWriter().append(wanted).append('\n').flush();
        String line = process.inputReader().readLine();
        if (line == null) {
            throw new IOException("The guest has ended in the case " + wanted);
        }
        return line;
    }

    /** The guest powers off at the end of its input. */
    @Override
    public void close() throws IOException {
        if (process != null) {
            process.outputWriter().close();
        }
    }
}
