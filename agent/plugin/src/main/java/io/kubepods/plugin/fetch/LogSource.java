package io.kubepods.plugin.fetch;

import java.io.IOException;

/** Reads the logs of containers. {@link Cluster} asks its API server. */
@FunctionalInterface
public interface LogSource {
    int MAX_BYTES = 1 << 20;

    /** A request for the last lines of a log. {@code isPrevious} selects the run in the status' lastState. */
    record Request(String namespace, String pod, String container, boolean isPrevious, int lines) {}

    /** Returns the last lines, each after its time. If they have more than {@link #MAX_BYTES}, it is their end that is missing. */
    byte[] tail(Request request) throws IOException, InterruptedException;

    /** Says that this log will probably be needed, so that the source can prefetch it. */
    default void announce(Request request) {}
}
