package io.kubepods.agent.server.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.stream.ChunkedWriteHandler;
import io.netty.util.concurrent.EventExecutor;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All open connections, and the handlers of each. Used by the event loop, except {@link #open}.
 *
 * <p>If connections or memory are short, the address with the most connections loses its oldest one. Connections that receive a scrape
 * go last. So idle and slow clients cannot keep others out. A new connection is refused only if all open ones wait for the server.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Connection.channelInactive is called after each close
final class Connections extends ChannelInitializer<SocketChannel> {
    final RequestAuthorizer authorizer;
    final ServerSecurity security;
    final ServerLimits limits;
    /** All open connections. May be used from any thread. */
    final ChannelGroup open;

    /** Connections that wait for the client, to send a request or to read a response. The oldest is first. */
    final Set<Channel> waiting = new LinkedHashSet<>();

    /** Connections that are receiving their response, the oldest first. */
    private final Map<Channel, EncodedResponse> writes = new LinkedHashMap<>();

    /** The memory of the responses in {@link #writes}. A shared response counts once. */
    private long pendingBytes;

    /** True if each connection must end after its current response. */
    boolean isClosing;

    Connections(RequestAuthorizer authorizer, ServerSecurity security, ServerLimits limits, EventExecutor loop) {
        this.authorizer = authorizer;
        this.security = security;
        this.limits = limits;
        this.open = new DefaultChannelGroup(loop, true);
    }

    @Override
    protected void initChannel(SocketChannel channel) {
        if (open.size() >= limits.connections && !dropWaitingConnection()) {
            channel.close();
            return;
        }
        open.add(channel);
        HttpDecoderConfig config = new HttpDecoderConfig()
                .setMaxInitialLineLength(limits.lineBytes)
                .setMaxHeaderSize(limits.headBytes);
        security.refresh();
        SslContext tls = security.tls();
        if (tls != null) {
            SslHandler handler = tls.newHandler(channel.alloc());
            handler.setHandshakeTimeoutMillis(limits.receive.toMillis());
            channel.pipeline().addLast(handler);
        }
        channel.pipeline().addLast(new HttpServerCodec(config), new ChunkedWriteHandler(), new Connection(this, tls));
    }

    /** Closes one connection that waits for its client, to make room for a new one. Returns false if none waits. */
    private boolean dropWaitingConnection() {
        return dropOneOf(waiting.stream().sorted(Comparator.comparing(this::receivesScrape)));
    }

    /** Counts a response's memory before it is sent. If all responses need too much, closes other connections. */
    void beginWrite(Channel channel, EncodedResponse response) {
        writes.put(channel, response);
        if (response.share()) {
            pendingBytes += response.bytes;
        }
        freeMemory(other -> !other.equals(channel) && !receivesScrape(other));
        if (response.isScrape) {
            freeMemory(other -> !other.equals(channel));
        }
    }

    /** Closes matching connections until the responses fit into their memory limit, or none matches. */
    private void freeMemory(Predicate<Channel> mayDrop) {
        while (pendingBytes > limits.underWayBytes
                && dropOneOf(writes.keySet().stream().filter(mayDrop))) {
            // dropOneOf() has freed a response
        }
    }

    private boolean receivesScrape(Channel channel) {
        EncodedResponse response = writes.get(channel);
        return response != null && response.isScrape;
    }

    /** Stops counting a response's memory. Call when the client has received it, or the connection has ended. */
    void endWrite(Channel channel) {
        EncodedResponse ended = writes.remove(channel);
        if (ended != null && ended.unshare()) {
            pendingBytes -= ended.bytes;
        }
    }

    /** Closes the first candidate of the address with the most candidates. Returns false if there is no candidate. */
    private boolean dropOneOf(Stream<Channel> candidates) {
        Channel dropped = Client.firstOfBusiest(candidates.toList()).orElse(null);
        if (dropped == null) {
            return false;
        }
        waiting.remove(dropped);
        endWrite(dropped);
        // Skips the TLS handler, which would wait for the client to read.
        ChannelHandlerContext first = dropped.pipeline().firstContext();
        if (first == null) {
            dropped.close();
        } else {
            first.close();
        }
        return true;
    }

    /** Closes connections without a complete request. The others end after their current response. */
    void drain() {
        isClosing = true;
        waiting.stream().filter(each -> !writes.containsKey(each)).toList().forEach(Channel::close);
    }
}
