package io.kubepods.agent.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;

/** A server on a free port of 127.0.0.1. Closing it checks that all buffers were released. */
final class RunningServer implements AutoCloseable {

    static final Duration LONG = Duration.ofMinutes(10);
    static final Duration SHORT = Duration.ofMillis(100);

    /** Timeouts are so long that they end only forgotten connections. */
    static final ServerLimits PATIENT = limits(512, 64, LONG, LONG, LONG);

    // An unpooled allocator knows the exact number of unreleased bytes. The server uses both kinds in the same way.
    private final UnpooledByteBufAllocator alloc = new UnpooledByteBufAllocator(true, true);
    private final HttpServer server;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    RunningServer(Map<String, Route> routes) throws IOException {
        this(PATIENT, routes);
    }

    RunningServer(ServerLimits limits, Map<String, Route> routes) throws IOException {
        this(limits, routes, ServerSecurity.NONE);
    }

    RunningServer(ServerLimits limits, Map<String, Route> routes, ServerSecurity security) throws IOException {
        server = new HttpServer(ListenAddress.parse("127.0.0.1:0"), routes, security, limits, alloc);
    }

    static ServerLimits limits(int connections, int queued, Duration idle, Duration receive, Duration write) {
        return limits(connections, queued, 36 << 20, 36 << 20, idle, receive, write, LONG, LONG);
    }

    static ServerLimits limits(
            int connections,
            int queued,
            int responseBytes,
            int underWayBytes,
            Duration idle,
            Duration receive,
            Duration write,
            Duration linger,
            Duration grace) {
        ServerLimits limits = new ServerLimits();
        limits.connections = connections;
        limits.queued = queued;
        limits.lineBytes = 200;
        limits.headBytes = 1_000;
        limits.requestBytes = 2_000;
        limits.responseBytes = responseBytes;
        limits.underWayBytes = underWayBytes;
        limits.idle = idle;
        limits.receive = receive;
        limits.write = write;
        limits.linger = linger;
        limits.grace = grace;
        return limits;
    }

    HttpServer server() {
        return server;
    }

    Wire connect() throws IOException {
        return new Wire(server.address());
    }

    /** Connects from another address of this machine, 127.0.0.x. */
    Wire connectFrom(String host) throws IOException {
        return new Wire(server.address(), new InetSocketAddress(host, 0));
    }

    long bufferBytes() {
        return alloc.metric().usedDirectMemory() + alloc.metric().usedHeapMemory();
    }

    HttpClient client() {
        return client;
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + server.address().getPort() + path));
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return client.send(request(path).build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        server.close();
        assertEquals(0, alloc.metric().usedDirectMemory(), "direct bytes not released");
        assertEquals(0, alloc.metric().usedHeapMemory(), "heap bytes not released");
    }
}
