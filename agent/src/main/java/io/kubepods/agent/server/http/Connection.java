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
 * One connection: receives requests, sends the responses one after the other, and ends. Runs on the event loop.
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
    private static final Duration SHUTDOWN_LINGER = Duration.ofMillis(500);

    private enum Phase {
        IDLE, // no request has begun
        RECEIVING, // a part of a request has arrived
        ANSWERING, // the server authorizes the request and builds the response
        WRITING, // the response is being sent
        LINGERING // closed for writing, until the client closes its side
    }

    private final Connections connections;
    private final @Nullable SslContext tls;
    private final ServerLimits limits;

    private final Queue<IncomingRequest> received = new ArrayDeque<>(); // not answered yet
    private @Nullable HttpRequest incompleteHead; // of the request that is still arriving
    private boolean isHead; // true if that request's method was HEAD
    private long bodyBytes;
    private Phase phase = Phase.IDLE;
    private @Nullable Future<?> deadline; // closes the connection if the phase lasts too long

    Connection(Connections connections, @Nullable SslContext tls) {
        this.connections = connections;
        this.tls = tls;
        this.limits = connections.limits;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        enterPhase(ctx, Phase.IDLE);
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
            incompleteHead = head;
            bodyBytes = 0;
            isHead = head.method().equals(HttpMethod.HEAD);
            if (isHead) {
                // HEAD must get the same headers and compressed length as GET.
                head.setMethod(HttpMethod.GET);
            }
        }
        HttpRequest head = incompleteHead;
        if (head == null) {
            return;
        }
        if (message instanceof HttpContent content) {
            bodyBytes += content.content().readableBytes();
        }
        Response refusal = IncomingRequest.refusal(message, head, bodyBytes, limits);
        if (refusal != null || message instanceof LastHttpContent) {
            incompleteHead = null;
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
            enterPhase(ctx, Phase.RECEIVING);
        }
    }

    /** Answers the next received request. Without one, reads on. If the server is closing, ends the connection. */
    private void answerNext(ChannelHandlerContext ctx) {
        IncomingRequest next = connections.isClosing ? null : received.poll();
        if (next != null) {
            enterPhase(ctx, Phase.ANSWERING);
            if (next.refusal() != null) {
                send(ctx, EncodedResponse.ofLine(next.refusal(), ctx.alloc()), next);
            } else {
                connections.authorizer.answer(next.head(), ctx.channel(), response -> sendOnLoop(ctx, response, next));
            }
        } else if (connections.isClosing) {
            linger(ctx);
        } else {
            enterPhase(ctx, incompleteHead == null ? Phase.IDLE : Phase.RECEIVING);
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

    /** Writes and releases the response. Afterwards, answers the next request or ends the connection. */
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
        boolean isKeptAlive = request.refusal() == null
                && HttpUtil.isKeepAlive(head)
                && tls == connections.security.tls()
                && !connections.isClosing;
        connections.security.headers().forEach(response.headers()::set);
        HttpUtil.setKeepAlive(response.headers(), head.protocolVersion(), isKeptAlive);
        enterPhase(ctx, Phase.WRITING);
        connections.beginWrite(ctx.channel(), encoded);
        ctx.write(response);
        ctx.writeAndFlush(body).addListener((ChannelFutureListener) written -> {
            connections.endWrite(ctx.channel());
            if (!written.isSuccess()) {
                LOG.debug("{} did not receive its response", ctx.channel(), written.cause());
                ctx.close();
            } else if (isKeptAlive) {
                answerNext(ctx);
            } else {
                linger(ctx);
            }
        });
    }

    /** Closes the connection for writing, and discards what the client still sends. */
    private void linger(ChannelHandlerContext ctx) {
        received.clear();
        enterPhase(ctx, Phase.LINGERING);
        SslHandler ssl = ctx.pipeline().get(SslHandler.class);
        SocketChannel channel = (SocketChannel) ctx.channel();
        if (ssl == null) {
            channel.shutdownOutput();
        } else {
            ssl.closeOutbound().addListener(_ -> channel.shutdownOutput());
        }
        channel.config().setAutoRead(true);
    }

    /** Sets the phase and its deadline, and records whether the connection waits for the client. */
    private void enterPhase(ChannelHandlerContext ctx, Phase next) {
        phase = next;
        if (next == Phase.ANSWERING) {
            connections.waiting.remove(ctx.channel());
        } else {
            connections.waiting.add(ctx.channel());
        }
        if (deadline != null) {
            deadline.cancel(false);
        }
        Duration timeout = timeoutOf(next);
        deadline = timeout == null ? null : limits.deadlines.end(ctx.executor(), timeout, ctx::close);
    }

    private @Nullable Duration timeoutOf(Phase phase) {
        return switch (phase) {
            case IDLE -> limits.idle;
            case RECEIVING -> limits.receive;
            case ANSWERING -> null; // the client waits for the worker, whose queue is bounded
            case WRITING -> limits.write;
            case LINGERING -> connections.isClosing ? SHUTDOWN_LINGER : limits.linger;
        };
    }

    /** Closes the connection. Errors here come from the client: it has disconnected, or does not send HTTP. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        LOG.debug("{} is closed", ctx.channel(), cause);
        ctx.close();
    }
}
