package io.kubepods.agent.cli;

import io.kubepods.sampler.NodeSampler;

/** The node of this machine, or the simulated one, for commands that read its files themselves. */
public interface LocalNode extends AutoCloseable {
    NodeSampler sampler();

    /** Waits for the pods' names, at most --kube.sync-timeout. */
    void awaitNames() throws InterruptedException;

    void tick();

    /** For a program that Ctrl-C ends without {@link #close}. */
    void deleteDemoAtExit();

    @Override
    void close();
}
