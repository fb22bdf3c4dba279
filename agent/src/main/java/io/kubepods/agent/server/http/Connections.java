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
 * All open connections, and the handlers of each. Used by the loop, except {@link #open}.
 *
 * <p>If connections or memory are short, the address with the most connections loses its oldest one. Connections that receive a scrape
 * go last. So idle and slow clients cannot keep others out. A new connection is refused only if all open ones wait for the server.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Connection.channelInactive is called after each close
final class Connections extends ChannelInitializer<SocketChannel> {
    final RequestAuthorizer authorizer;
    final ServerSecurity security;
    final ServerLimits limits;
    /** May be used from any thread. */
    final ChannelGroup open;

    /** Connections that wait for the client, to send a request or to read a response. The oldest is first. */
    final Set<Channel> waiting = new LinkedHashSet<>();

    /** Connections that are receiving their response, the oldest first. */
    private final Map<Channel, EncodedResponse> writes = new LinkedHashMap<>();

    /** The memory of all these responses. */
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
        if (open.size() >= limits.connections && !replaceOne()) {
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

    private boolean replaceOne() {
        return dropOne(waiting.stream().sorted(Comparator.comparing(this::receivesScrape)));
    }

    /** Call before a response is sent. If all pending responses need too much memory, other clients lose theirs. */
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

    private void freeMemory(Predicate<Channel> mayLose) {
        while (pendingBytes > limits.underWayBytes
                && dropOne(writes.keySet().stream().filter(mayLose))) {
            // dropOne() has freed a response
        }
    }

    private boolean receivesScrape(Channel channel) {
        EncodedResponse response = writes.get(channel);
        return response != null && response.isScrape;
    }

    /** Call when the client has received the response, or the connection has ended. */
    void endWrite(Channel channel) {
        EncodedResponse ended = writes.remove(channel);
        if (ended != null && ended.unshare()) {
            pendingBytes -= ended.bytes;
        }
    }

    /** Closes the first connection of the address that has most of these. Returns false if there is none. */
    private boolean dropOne(Stream<Channel> candidates) {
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
