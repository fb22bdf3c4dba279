package io.kubepods.agent.benchmark;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Keeps all CPUs awake, as on a node with busy pods. A CPU that has slept starts slowly: on an idle machine, the same work takes up to
 * 40 % more CPU time. The loops run with the idle priority, so they never take time from another process.
 */
final class AwakeCpus implements AutoCloseable {
    private final Process loops;

    AwakeCpus() throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classes = System.getProperty("java.class.path");
        loops = new ProcessBuilder("chrt", "--idle", "0", java, "-cp", classes, AwakeCpus.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Ends with its standard input, also if the benchmark was killed. */
    public static void main(String[] arguments) throws IOException {
        for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
            Thread loop = new Thread(() -> {
                while (true) {
                    Thread.onSpinWait();
                }
            });
            loop.setDaemon(true);
            loop.start();
        }
        System.in.read();
    }

    @Override
    public void close() {
        loops.destroyForcibly().onExit().join();
    }
}
