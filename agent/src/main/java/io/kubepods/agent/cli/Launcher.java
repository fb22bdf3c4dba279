package io.kubepods.agent.cli;

import java.io.IOException;
import java.time.Duration;

/** Starts what a command needs. */
public interface Launcher {
    /** Serves until the process is asked to stop. */
    void serve(Config config) throws IOException, InterruptedException;

    LocalNode open(Config config) throws IOException;

    /** Sleeps by the clock of the nodes that this launcher opens. */
    default void sleep(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }
}
