package io.kubepods.agent.cli;

import io.kubepods.diagnosis.wiring.Diagnostics;
import io.kubepods.sampler.NodeSampler;

/** The node of this machine, or the simulated one, for commands that read its files themselves. */
public interface LocalNode extends AutoCloseable {
    NodeSampler sampler();

    Diagnostics diagnostics();

    /** Waits for the pods' names, at most --kube.sync-timeout. */
    void awaitNames() throws InterruptedException;

    void tick();

    /** Deletes temporary files even if Ctrl-C ends the program without {@link #close}. */
    default void deleteFilesAtExit() {}

    @Override
    void close();
}
