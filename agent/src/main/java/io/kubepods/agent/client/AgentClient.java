package io.kubepods.agent.client;

import io.kubepods.agent.client.HttpExchange.Reply;
import io.kubepods.agent.server.http.ListenAddress;
import io.kubepods.agent.view.ReportJson;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** Gets reports from the agent at an address, usually on this machine. */
public final class AgentClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Set<String> ALL_ADDRESSES = Set.of("", "0.0.0.0", "::");

    /** The fields by which an agent's response is recognised. It has one of them. */
    record Envelope(@Nullable String error, @Nullable Object containers) {}

    private final ListenAddress address;
    private final AgentLogin login;
    private final boolean hasTls;

    public AgentClient(String listenAddress, AgentLogin login) throws InterruptedException {
        ListenAddress given = ListenAddress.parse(listenAddress);
        // For the wildcard address, Java would connect to the host's own address, which gets no private reports.
        address = ALL_ADDRESSES.contains(given.host()) ? new ListenAddress("localhost", given.port()) : given;
        this.login = login;
        hasTls = login.needsTls() || refusesPlainHttp();
    }

    /** Probes without credentials. Returns true for the status 400, and for any failure but a timeout. */
    private boolean refusesPlainHttp() throws InterruptedException {
        try {
            return get("/healthz", /* withTls= */ false, /* authorization= */ "")
                            .status()
                    == 400;
        } catch (IOException e) {
            return !(e instanceof SocketTimeoutException);
        }
    }

    /** True if an agent runs, and accepts this client. */
    public boolean isAvailable() throws InterruptedException {
        try {
            return get("/api/v1/oom", hasTls, login.authorization()).status() == 200;
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns the report at this path. If the agent sends an error, the exception has its message. */
    public <T extends Record> T ask(String path, Class<T> type) throws IOException, InterruptedException {
        Reply reply;
        try {
            reply = get(path, hasTls, login.authorization());
        } catch (IOException e) {
            throw new IOException(
                    "No agent answers on " + address + ": "
                            + (e instanceof SocketTimeoutException ? "timeout" : login.tlsFailure(e))
                            + ". Check that it runs, and that --web.listen-address is the same as the agent's.",
                    e);
        }
        if (Set.of(401, 403, 429, 503).contains(reply.status())) {
            throw new IOException("The agent on " + address + " refuses the request: " + login.refusal(reply) + ".");
        }
        try {
            Envelope envelope = ReportJson.read(reply.body(), Envelope.class);
            if (envelope != null && envelope.error() != null) {
                throw new IOException(envelope.error());
            }
            if (envelope != null && envelope.containers() != null) {
                return AgentAnswer.read(reply, type);
            }
        } catch (JacksonException _) {
            // another server
        }
        throw new IOException(
                "The server on " + address
                        + " is not a kubepods-exporter, or is too old for this command. Set --web.listen-address to the agent's address.");
    }

    private Reply get(String path, boolean withTls, String authorization) throws IOException, InterruptedException {
        try (Socket socket = new Socket()) {
            InetSocketAddress server = new InetSocketAddress(address.host(), address.port());
            socket.connect(server, (int) TIMEOUT.toMillis());
            boolean isLocal = server.getAddress().isLoopbackAddress()
                    || server.getAddress().isAnyLocalAddress();
            SSLEngine tls = withTls ? login.tls(isLocal ? "" : address.host()) : null;
            return new HttpExchange(
                            (data, _) -> socket.getOutputStream().write(data),
                            timeout -> receive(socket, timeout),
                            System.nanoTime() + TIMEOUT.toNanos())
                    .get(path, tls, authorization);
        }
    }

    private static ByteBuffer receive(Socket socket, Duration timeout) throws IOException {
        socket.setSoTimeout((int) timeout.toMillis());
        byte[] data = new byte[16 << 10];
        int length = socket.getInputStream().read(data);
        if (length < 0) {
            throw new EOFException();
        }
        return ByteBuffer.wrap(data, 0, length);
    }
}
