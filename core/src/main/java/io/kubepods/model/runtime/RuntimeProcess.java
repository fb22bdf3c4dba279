package io.kubepods.model.runtime;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One process of a JVM or Node.js. Only its command line may be used without the sampler's lock. */
public final class RuntimeProcess {
    private final int pid;
    private volatile @Nullable Map<Option, Double> commandLine;
    private @Nullable JvmSigns signs;

    public RuntimeProcess(int pid) {
        this.pid = pid;
    }

    public int pid() {
        return pid;
    }

    /** Returns the options in the process's command line; null until it was read. */
    public @Nullable Map<Option, Double> commandLine() {
        return commandLine;
    }

    public void setCommandLine(Map<Option, Double> options) {
        commandLine = options;
    }

    @Nullable
    JvmSigns signs() {
        return signs;
    }

    public void setSigns(JvmSigns value) {
        signs = value;
    }
}
