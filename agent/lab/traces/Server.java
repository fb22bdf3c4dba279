import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;

/** Answers like server.js. With the key "thread", it leaves a thread that holds KEEP KiB outside the heap. */
class Server {
    public static void main(String[] arguments) throws Exception {
        var kept = new HashMap<String, byte[][]>();
        var recent = new ArrayList<byte[][]>();
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 0);
        server.createContext("/", exchange -> {
            String[] path = exchange.getRequestURI().getPath().split("/");
            int keep = Integer.parseInt(path[2]);
            if (path[1].equals("thread")) {
                var buffer = java.nio.ByteBuffer.allocateDirect(keep * 1024);
                new Thread(() -> {
                            while (buffer.hasRemaining()) java.util.concurrent.locks.LockSupport.park();
                        })
                        .start();
            } else {
                kept.put(path[1], new byte[keep][1004]);
            }
            recent.add(new byte[Integer.parseInt(path[3])][1004]);
            if (recent.size() > 5) recent.remove(0);
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }
}
