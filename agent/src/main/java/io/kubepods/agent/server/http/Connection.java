package io.kubepods.agent.server.http;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection: receives requests, sends the responses one after the other, and ends. Runs on the loop.
 *
 * <p>Nothing is read while a response is pending. Requests that the client had already sent, at most one read of the socket, are
 * answered in order.
 *
 * <p>A connection that ends is first closed for writing only, and completely after the client has closed its side. Closing a socket
 * with unread bytes resets it, and the client could then lose a response that it has not read yet (RFC 9112 §9.6).
 */
@SuppressWarnings("FutureReturnValueIgnored") // channelInactive is called after each close
final class Connection extends SimpleChannelInboundHandler<HttpObject> {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** The time that clients have to close their side when the server shuts down. */
    private static final Duration LAST_LINGER = Duration.ofMillis(500);

    private enum Phase {
        IDLE,
        RECEIVING,
        ANSWERING,
        WRITING,
        LINGERING
    }

    private final Connections connections;
    private final @Nullable SslContext tls;
    private final ServerLimits limits;

    private final Queue<IncomingRequest> received = new ArrayDeque<>();
    private @Nullable HttpRequest receiving;
    private boolean isHead;
    private long bodyBytes;
    private Phase phase = Phase.IDLE;
    private @Nullable Future<?> deadline;

    Connection(Connections connections, @Nullable SslContext tls) {
        this.connections = connections;
        this.tls = tls;
        this.limits = connections.limits;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        enter(ctx, Phase.IDLE);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        received.clear();
        connections.waiting.remove(ctx.channel());
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, HttpObject message) {
        if (phase == Phase.LINGERING) {
            return;
        }
        if (message instanceof HttpRequest head) {
            receiving = head;
            bodyBytes = 0;
            isHead = head.method().equals(HttpMethod.HEAD);
            if (isHead) {
                // Both get the same headers and compressed length.
                head.setMethod(HttpMethod.GET);
            }
        }
        HttpRequest head = receiving;
        if (head == null) {
            return;
        }
        if (message instanceof HttpContent content) {
            bodyBytes += content.content().readableBytes();
        }
        Response refusal = IncomingRequest.refusal(message, head, bodyBytes, limits);
        if (refusal != null || message instanceof LastHttpContent) {
            receiving = null;
            received.add(new IncomingRequest(head, isHead, refusal));
            ctx.channel().config().setAutoRead(false);
            if (phase == Phase.IDLE || phase == Phase.RECEIVING) {
                answerNext(ctx);
            }
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        // A complete request has changed the phase by now, so these bytes are the beginning of one.
        if (phase == Phase.IDLE) {
            enter(ctx, Phase.RECEIVING);
        }
    }

    private void answerNext(ChannelHandlerContext ctx) {
        IncomingRequest next = connections.isClosing ? null : received.poll();
        if (next != null) {
            enter(ctx, Phase.ANSWERING);
            if (next.refusal() != null) {
                send(ctx, EncodedResponse.ofLine(next.refusal(), ctx.alloc()), next);
            } else {
                connections.authorizer.answer(next.head(), ctx.channel(), response -> sendOnLoop(ctx, response, next));
            }
        } else if (connections.isClosing) {
            linger(ctx);
        } else {
            enter(ctx, receiving == null ? Phase.IDLE : Phase.RECEIVING);
            ctx.channel().config().setAutoRead(true);
        }
    }

    private void sendOnLoop(ChannelHandlerContext ctx, EncodedResponse response, IncomingRequest request) {
        try {
            ctx.executor().execute(() -> send(ctx, response, request));
        } catch (RejectedExecutionException _) {
            response.release(); // the server has closed, and this connection with it
        }
    }

    @SuppressWarnings("ReferenceEquality") // reloaded TLS settings are another object
    private void send(ChannelHandlerContext ctx, EncodedResponse encoded, IncomingRequest request) {
        if (!ctx.channel().isActive()) {
            encoded.release();
            return;
        }
        HttpResponse response = encoded.newHead();
        Object body = request.isHead() ? LastHttpContent.EMPTY_LAST_CONTENT : encoded.newBody();
        encoded.release();
        HttpRequest head = request.head();
        boolean isKept = request.refusal() == null
                && HttpUtil.isKeepAlive(head)
                && tls == connections.security.tls()
                && !connections.isClosing;
        connections.security.headers().forEach(response.headers()::set);
        HttpUtil.setKeepAlive(response.headers(), head.protocolVersion(), isKept);
        enter(ctx, Phase.WRITING);
        connections.beginWrite(ctx.channel(), encoded);
        ctx.write(response);
        ctx.writeAndFlush(body).addListener((ChannelFutureListener) written -> {
            connections.endWrite(ctx.channel());
            if (!written.isSuccess()) {
                LOG.debug("{} did not receive its response", ctx.channel(), written.cause());
                ctx.close();
            } else if (isKept) {
                answerNext(ctx);
            } else {
                linger(ctx);
            }
        });
    }

    private void linger(ChannelHandlerContext ctx) {
        received.clear();
        enter(ctx, Phase.LINGERING);
        SslHandler ssl = ctx.pipeline().get(SslHandler.class);
        SocketChannel channel = (SocketChannel) ctx.channel();
        if (ssl == null) {
            channel.shutdownOutput();
        } else {
            ssl.closeOutbound().addListener(_ -> channel.shutdownOutput());
        }
        channel.config().setAutoRead(true);
    }

    private void enter(ChannelHandlerContext ctx, Phase next) {
        phase = next;
        if (next == Phase.ANSWERING) {
            connections.waiting.remove(ctx.channel());
        } else {
            connections.waiting.add(ctx.channel());
        }
        if (deadline != null) {
            deadline.cancel(false);
        }
        Duration limit = limitOf(next);
        deadline = limit == null ? null : limits.deadlines.end(ctx.executor(), limit, ctx::close);
    }

    private @Nullable Duration limitOf(Phase phase) {
        return switch (phase) {
            case IDLE -> limits.idle;
            case RECEIVING -> limits.receive;
            case ANSWERING -> null; // the client waits for the worker, whose queue is bounded
            case WRITING -> limits.write;
            case LINGERING -> connections.isClosing ? LAST_LINGER : limits.linger;
        };
    }

    /** Errors here come from the client: it has closed the connection, or does not send HTTP. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        LOG.debug("{} is closed", ctx.channel(), cause);
        ctx.close();
    }
}
