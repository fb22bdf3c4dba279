import java.net.ServerSocket;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Listens, but its main thread waits for itself. A timer goes on, as in any framework. */
class Deadlock {
    public static void main(String[] arguments) throws Exception {
        Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> {}, 0, 50, TimeUnit.MILLISECONDS);
        try (ServerSocket socket = new ServerSocket(8080)) {
            Thread.currentThread().join();
        }
    }
}
