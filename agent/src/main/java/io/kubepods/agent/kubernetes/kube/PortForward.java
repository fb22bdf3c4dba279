package io.kubepods.agent.kubernetes.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.http.WebSocket;
import io.kubepods.agent.kubernetes.kube.Credentials.Login;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * One connection to a port of a pod, through the API server and the kubelet, for one thread. fabric8's own needs a local port or two more
 * threads, and reports errors only when asked.
 *
 * <p>The first byte of a message is its channel: 0 for data, 1 for errors. The first message of each channel repeats the port
 * (k8s.io/kubelet/pkg/cri/streaming/portforward/websocket.go, 1.34).
 */
public final class PortForward implements WebSocket.Listener, AutoCloseable {
    private static final String PROTOCOL = "v4.channel.k8s.io";
    private static final byte DATA_CHANNEL = 0;
    private static final int NORMAL_CLOSURE = 1_000;

    /** An entry of the queue: either data, or a failure that {@link #data} throws. */
    private interface Received {
        ByteBuffer data() throws IOException;
    }

    private final CompletableFuture<WebSocket> socket = new CompletableFuture<>();
    private final BlockingQueue<Received> received = new LinkedBlockingQueue<>();
    private int messageCount;

    private PortForward() {}

    static PortForward open(Connection connection, Login login, URI address, Duration timeout)
            throws ApiException, InterruptedException {
        PortForward forward = new PortForward();
        try {
            connection
                    .clientFor(login)
                    .getHttpClient()
                    .newWebSocketBuilder()
                    .uri(address)
                    .subprotocol(PROTOCOL)
                    .connectTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .buildAsync(forward)
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return forward;
        } catch (ExecutionException | TimeoutException | UncheckedIOException e) {
            forward.close();
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof WebSocketHandshakeException refusal) {
                    throw refused(refusal.getResponse());
                }
            }
            throw connection.failed(e, timeout);
        }
    }

    private static ApiException refused(HttpResponse<?> response) {
        String body = Objects.toString(response.body(), "");
        String statusMessage = ErrorResponses.message(new ByteArrayInputStream(body.getBytes(UTF_8)));
        String message = "from the API server: " + (statusMessage.isEmpty() ? body : statusMessage);
        String retryAfter = response.headers().firstValue("Retry-After").orElse("");
        return ErrorResponses.toException(response.statusCode(), message, /* rule= */ "", retryAfter);
    }

    public void send(byte[] data, Duration timeout) throws IOException, InterruptedException {
        WebSocket open = socket.join();
        // The JDK refuses a message while the previous one is pending.
        for (long waitedMillis = 0; open.queueSize() > 0; waitedMillis++) {
            if (waitedMillis > timeout.toMillis()) {
                throw new SocketTimeoutException();
            }
            Thread.sleep(1);
        }
        // After a failure, receive() has the reason.
        open.send(
                ByteBuffer.allocate(1 + data.length).put(DATA_CHANNEL).put(data).flip());
    }

    public ByteBuffer receive(Duration timeout) throws IOException, InterruptedException {
        Received next = received.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        if (next == null) {
            throw new SocketTimeoutException();
        }
        socket.join().request();
        return next.data();
    }

    @Override
    public void onOpen(WebSocket opened) {
        socket.complete(opened);
    }

    @Override
    public void onMessage(WebSocket from, ByteBuffer message) {
        if (!message.hasRemaining() || ++messageCount <= 2) {
            from.request();
        } else if (message.get() == DATA_CHANNEL) {
            received.add(() -> message);
        } else {
            String error = UTF_8.decode(message).toString();
            fail(new IOException(error.contains("connection refused") ? "connection refused" : error));
        }
    }

    @Override
    public void onClose(WebSocket from, int code, String reason) {
        fail(new EOFException());
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        fail(new IOException(error));
    }

    private void fail(IOException reason) {
        received.add(() -> {
            throw reason;
        });
    }

    /** Closes the connection, even if it opens only later. */
    @Override
    public void close() {
        var _ = socket.thenAccept(open -> open.sendClose(NORMAL_CLOSURE, ""));
    }
}
