package io.kubepods.agent.server.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.UnresolvedAddressException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Serves routes over HTTP/1.1, with or without TLS: exact paths, GET and HEAD, gzip if the client accepts it.
 *
 * <p>Its thread keeps the process alive until {@link #close}.
 */
public final class HttpServer implements AutoCloseable {
    /** How long the event loop may take to end, after its connections have closed. */
    private static final int SHUTDOWN_SECONDS = 5;

    /**
     * The kernel's buffer for a client that does not read its response. The default is up to 4 MiB for each connection (tcp_wmem).
     * That counts against the agent's memory limit, so 500 slow clients would cause an OOM kill.
     */
    private static final int SEND_BUFFER_BYTES = 64 << 10;

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("http-loop"), NioIoHandler.newFactory());
    private final Router router;
    private final RequestAuthorizer authorizer;
    private final Connections connections;
    private final Channel listeningChannel;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /** Opens the port, and starts to serve the routes. Their keys are paths, such as {@code /metrics}. */
    public static HttpServer start(ListenAddress address, Map<String, Route> routes, ServerSecurity security)
            throws IOException {
        return new HttpServer(address, routes, security, new ServerLimits(), ByteBufAllocator.DEFAULT);
    }

    HttpServer(
            ListenAddress address,
            Map<String, Route> routes,
            ServerSecurity security,
            ServerLimits limits,
            ByteBufAllocator alloc)
            throws IOException {
        router = new Router(routes, limits);
        authorizer = new RequestAuthorizer(security, router, limits);
        connections = new Connections(authorizer, security, limits, loop.next());
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, 1_024)
                .childOption(ChannelOption.ALLOCATOR, alloc)
                .childOption(ChannelOption.SO_SNDBUF, SEND_BUFFER_BYTES)
                .childOption(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(BodyChunks.CHUNK_BYTES / 2, BodyChunks.CHUNK_BYTES))
                .childHandler(connections)
                .bind(address.resolve())
                .awaitUninterruptibly();
        listeningChannel = bound.channel();
        if (!bound.isSuccess()) {
            stopThreads();
            String reason = explainBindFailure(bound.cause());
            throw new IOException("Cannot listen on " + address + ": " + reason + ".", bound.cause());
        }
    }

    /** Returns the reason, and what the user can do. The JDK distinguishes most errors only by the kernel's text. */
    private static String explainBindFailure(Throwable cause) {
        String text = String.valueOf(cause.getMessage());
        if (cause instanceof UnresolvedAddressException) {
            return "unknown host";
        } else if (text.contains("in use")) {
            return "the port is in use; stop the other process, or choose another address or port";
        } else if (text.contains("assign requested address")) {
            return "this host does not have the address; choose another one, or leave the host out";
        } else if (text.contains("ermission denied")) {
            return "permission denied; choose a port from 1024, or grant CAP_NET_BIND_SERVICE";
        }
        return text;
    }

    /** The paths of all routes. */
    public Set<String> paths() {
        return router.paths();
    }

    /** The server's address with the actual port. */
    public InetSocketAddress address() {
        return (InetSocketAddress) listeningChannel.localAddress();
    }

    /** Returns true if the server listens on 127.0.0.1 or ::1, which a {@link Route#loopbackOnly} route needs. */
    public boolean listensOnLoopback() {
        return address().getAddress().isAnyLocalAddress() || Client.isLoopback(address());
    }

    /**
     * Stops accepting connections, waits up to ten seconds for running responses, and closes. Must not be called from a
     * route.
     */
    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        listeningChannel.close().awaitUninterruptibly();
        loop.submit(connections::drain).awaitUninterruptibly();
        connections.open.newCloseFuture().awaitUninterruptibly(connections.limits.grace.toMillis());
        connections.open.close().awaitUninterruptibly();
        stopThreads();
    }

    private void stopThreads() {
        authorizer.close();
        router.close();
        loop.shutdownGracefully(0, SHUTDOWN_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
