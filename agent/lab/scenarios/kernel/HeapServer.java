import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Queue;

/** A server for runtimes.sh, in Java 8. It holds 125 MiB of data, and each request replaces 4 MiB of it. */
class HeapServer {
    private static final int BLOCK = 1 << 16;

    public static void main(String[] arguments) throws Exception {
        Queue<byte[]> data = new ArrayDeque<>();
        while (data.size() < (125 << 20) / BLOCK) {
            data.add(new byte[BLOCK]);
        }
        ServerSocket server = new ServerSocket(8080, 1, InetAddress.getLoopbackAddress());
        while (true) {
            try (Socket client = server.accept()) {
                for (int i = 0; i < (4 << 20) / BLOCK; i++) {
                    data.remove();
                    data.add(new byte[BLOCK]);
                }
                client.getOutputStream().write("ok\n".getBytes());
            }
        }
    }
}
