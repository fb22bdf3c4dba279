package io.kubepods.lab.node;

import io.kubepods.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;

/** The cluster of {@code agent/lab/scenarios/shared/guest.sh}. It starts when a test first needs it, and ends with the JVM. */
final class SharedCluster {
    /** The order of its tests. They come after all others, so that it does not run beside another cluster. */
    static final int FIRST = Order.DEFAULT + 1;

    static final int BETWEEN = FIRST + 1;
    static final int LAST = FIRST + 2;

    private static final String TIMEOUT_SECONDS = "14400";
    private static final String MEMORY_MIB = "7000";

    private static @Nullable SharedCluster instance;

    private final NodeLab lab = new NodeLab("shared");
    private final FutureTask<Void> guest;

    private SharedCluster() throws IOException, InterruptedException {
        Lab.run(
                new ProcessBuilder(Lab.DIRECTORY.resolve("exam/build-image").toString(), lab.share.toString()),
                lab.share.resolve("trouble.log"));
        String images =
                lab.packageProduct() + " " + lab.share.resolve("trouble.tar") + " " + lab.share.resolve("programs.tar");
        Map<String, String> settings = Map.of("IMAGES", images, "TIMEOUT", TIMEOUT_SECONDS, "MEM", MEMORY_MIB);
        guest = new FutureTask<>(() -> {
            lab.run("cluster", settings);
            return null;
        });
        Thread thread = new Thread(guest);
        thread.setDaemon(true);
        thread.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            thread.interrupt();
            try {
                thread.join();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    /** Runs the guest.sh of a test. */
    static synchronized void run(String name, NodeLab test) throws IOException, InterruptedException {
        if (instance == null) {
            instance = new SharedCluster();
        }
        instance.await(name, test);
        if (!test.text("status").equals("0\n")) {
            throw new AssertionError(name + "/guest.sh has failed:\n" + test.text("console") + test.text("steps"));
        }
    }

    private void await(String name, NodeLab test) throws IOException, InterruptedException {
        Path next = lab.share.resolve("next");
        Files.move(Files.writeString(lab.share.resolve("next.new"), name), next, StandardCopyOption.ATOMIC_MOVE);
        while (Files.exists(next) && !guest.isDone()) {
            Thread.sleep(200);
        }
        try {
            if (guest.isDone()) {
                guest.get();
            }
        } catch (ExecutionException e) {
            throw new AssertionError("The cluster has ended before " + name + ". See " + test.out, e);
        }
    }
}
