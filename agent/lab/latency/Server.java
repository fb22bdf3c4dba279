import com.sun.net.httpserver.HttpServer;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.concurrent.Executors;

/** Answers /MICROS after it has computed for that much CPU time. */
class Server {
    public static void main(String[] arguments) throws Exception {
        var threads = ManagementFactory.getThreadMXBean();
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(System.getenv("PORT"))), 4096);
        server.setExecutor(Executors.newFixedThreadPool(16));
        server.createContext("/", exchange -> {
            long micros = Long.parseLong(exchange.getRequestURI().getPath().substring(1));
            long end = threads.getCurrentThreadCpuTime() + 1_000 * micros;
            while (threads.getCurrentThreadCpuTime() < end) {}
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }
}
