package io.kubepods.agent.fuzz;

import java.io.IOException;

/** Runs one target for Jazzer. */
public final class FuzzDriver {
    private static FuzzTarget target = FuzzTarget.CGROUP_PATHS;

    private FuzzDriver() {}

    /** @param arguments the target's name */
    public static void fuzzerInitialize(String[] arguments) {
        target = FuzzTarget.valueOf(arguments[0]);
    }

    public static void fuzzerTestOneInput(byte[] input) throws IOException, InterruptedException {
        target.run(input);
    }
}
