package io.kubepods.agent.cli;

import java.io.IOException;

/** Starts what a command needs. */
public interface Launcher {
    /** Serves until the process is asked to stop. */
    void serve(Config config) throws IOException, InterruptedException;

    LocalNode open(Config config) throws IOException;
}
