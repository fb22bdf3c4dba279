package io.kubepods.agent.kubernetes.kube;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A proxy for HTTP, HTTPS and SOCKS 5. It connects to one local port, whatever the client asks for. */
public final class TestProxy implements AutoCloseable {
    private static final int SOCKS = 5;

    private final ServerSocket listening = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final int target;
    private final String login;

    TestProxy(int target) throws IOException {
        this(target, "");
    }

    /** @param login NAME:PASSWORD that a client must send; "" for none */
    public TestProxy(int target, String login) throws IOException {
        this.target = target;
        this.login = login;
        start(() -> {
            while (true) {
                Socket client = listening.accept();
                start(() -> serve(client));
            }
        });
    }

    /** Ends with an exception when a socket is closed. */
    interface Work {
        void run() throws IOException;
    }

    static void start(Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException _) {
                        // closed
                    }
                },
                "test-server");
        thread.setDaemon(true);
        thread.start();
    }

    @SuppressWarnings("ReferenceEquality") // TLS wraps the socket
    private void serve(Socket accepted) throws IOException {
        try (accepted) {
            int first = accepted.getInputStream().read();
            Socket client = FaultyApiServer.withTlsIfAsked(accepted, first);
            if (first == SOCKS
                    ? acceptSocks(client)
                    : acceptHttp(client, client == accepted ? Character.toString(first) : "")) {
                Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
                start(() -> copy(server, client));
                copy(client, server);
            }
        }
    }

    private boolean acceptHttp(Socket client, String start) throws IOException {
        List<String> head = FaultyApiServer.head(client.getInputStream(), start);
        boolean isAllowed = login.isEmpty()
                || head.contains(
                        "Proxy-Authorization: Basic " + Base64.getEncoder().encodeToString(login.getBytes(US_ASCII)));
        requests.add(head.getFirst());
        client.getOutputStream()
                .write(("HTTP/1.1 " + (isAllowed ? "200 OK" : "407 Log in") + "\r\n\r\n").getBytes(US_ASCII));
        return isAllowed;
    }

    private boolean acceptSocks(Socket client) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        in.skipNBytes(in.read()); // the methods
        client.getOutputStream().write(new byte[] {SOCKS, (byte) (login.isEmpty() ? 0 : 2)});
        if (!login.isEmpty()) {
            in.skipNBytes(1);
            boolean isAllowed = login.equals(text(in) + ":" + text(in));
            client.getOutputStream().write(new byte[] {1, (byte) (isAllowed ? 0 : 1)});
            if (!isAllowed) {
                return false;
            }
        }
        boolean isName = (in.readInt() & 0xff) == 3;
        String host =
                isName ? text(in) : InetAddress.getByAddress(in.readNBytes(4)).getHostAddress();
        requests.add("SOCKS " + host + ":" + in.readUnsignedShort());
        client.getOutputStream().write(new byte[] {SOCKS, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        return true;
    }

    private static String text(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readUnsignedByte()), US_ASCII);
    }

    private static void copy(Socket from, Socket to) throws IOException {
        try (from;
                to;
                InputStream in = from.getInputStream()) {
            in.transferTo(to.getOutputStream());
        }
    }

    public int port() {
        return listening.getLocalPort();
    }

    /** The first lines. */
    public List<String> requests() {
        return requests;
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
