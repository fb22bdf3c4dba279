package io.kubepods.agent.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.agent.kubernetes.kube.ErrorMessages;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContentDecompressor;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandler;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** One GET, with or without TLS, on the caller's thread. The JDK's client cannot use a connection that is not a socket. */
public final class HttpExchange {
    /** The largest body in bytes. The report of a node with 900 pods has 4 MiB. */
    private static final int MAX_BODY = 16 << 20;

    public interface Sender {
        void send(byte[] data, Duration timeout) throws IOException, InterruptedException;
    }

    public interface Receiver {
        /** Returns the next bytes. Throws an exception after the timeout, and at the end of the connection. */
        ByteBuffer receive(Duration timeout) throws IOException, InterruptedException;
    }

    public record Reply(int status, HttpHeaders headers, String body) {
        public boolean asksFor(String scheme) {
            return status == 401
                    && headers.get(HttpHeaderNames.WWW_AUTHENTICATE, "").startsWith(scheme);
        }
    }

    private final Sender sender;
    private final Receiver receiver;
    private final long deadline;

    /** Creates an exchange that must finish before the deadline, which is a {@link System#nanoTime}. */
    public HttpExchange(Sender sender, Receiver receiver, long deadline) {
        this.sender = sender;
        this.receiver = receiver;
        this.deadline = deadline;
    }

    /** Sends the request, and waits for the reply. {@code authorization} is the header's value, or "" for none. */
    public Reply get(String path, @Nullable SSLEngine tls, String authorization)
            throws IOException, InterruptedException {
        EmbeddedChannel channel = new EmbeddedChannel(
                new HttpClientCodec(), new HttpContentDecompressor(MAX_BODY), new HttpObjectAggregator(MAX_BODY));
        channel.config().setAllocator(new UnpooledByteBufAllocator(false));
        try {
            if (tls != null) {
                SslHandler handler = new SslHandler(tls);
                handler.setHandshakeTimeoutMillis(0);
                channel.pipeline().addFirst(handler);
            }
            var _ = channel.writeAndFlush(request(path, authorization));
            while (channel.inboundMessages().isEmpty()) {
                sendPending(channel);
                channel.writeInbound(Unpooled.wrappedBuffer(receiver.receive(timeLeft())));
            }
            return reply(channel.readInbound());
        } catch (CodecException e) {
            throw e.getCause() instanceof SSLException failure
                    ? new SSLException("TLS: " + ErrorMessages.of(failure))
                    : new IOException(e);
        } finally {
            channel.releaseInbound();
            channel.releaseOutbound();
            var _ = channel.pipeline().close();
        }
    }

    private static FullHttpRequest request(String path, String authorization) {
        FullHttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, path);
        request.headers().set(HttpHeaderNames.HOST, "localhost").set(HttpHeaderNames.ACCEPT_ENCODING, "gzip");
        if (!authorization.isEmpty()) {
            request.headers().set(HttpHeaderNames.AUTHORIZATION, authorization);
        }
        return request;
    }

    private void sendPending(EmbeddedChannel channel) throws IOException, InterruptedException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            part.readBytes(all, part.readableBytes()).release();
        }
        if (all.size() > 0) {
            sender.send(all.toByteArray(), timeLeft());
        }
    }

    private Duration timeLeft() throws SocketTimeoutException {
        Duration left = Duration.ofNanos(deadline - System.nanoTime());
        if (left.toMillis() <= 0) {
            throw new SocketTimeoutException();
        }
        return left;
    }

    private static Reply reply(FullHttpResponse response) throws IOException {
        try {
            if (response.decoderResult().isFailure()) {
                throw new IOException("the response is not HTTP");
            }
            return new Reply(
                    response.status().code(),
                    response.headers(),
                    response.content().toString(UTF_8));
        } finally {
            response.release();
        }
    }
}
