package io.kubepods.agent.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A client that sends raw bytes and reads responses by their Content-Length. */
final class Wire implements AutoCloseable {

    record Reply(int status, Map<String, String> headers, String body) {}

    private final Socket socket = new Socket();
    private final InputStream in;

    Wire(InetSocketAddress address) throws IOException {
        this(address, new InetSocketAddress(0));
    }

    Wire(InetSocketAddress address, InetSocketAddress own) throws IOException {
        socket.bind(own);
        socket.connect(address);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Sends the text with the line ends of HTTP. */
    Wire send(String text) throws IOException {
        return send(text.replace("\n", "\r\n").getBytes(ISO_8859_1));
    }

    Wire send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
        return this;
    }

    Wire get(String path) throws IOException {
        return send("GET " + path + " HTTP/1.1\nHost: here\n\n");
    }

    Reply read() throws IOException {
        Reply head = readHead();
        byte[] body = in.readNBytes(Integer.parseInt(head.headers().get("content-length")));
        return new Reply(head.status(), head.headers(), new String(body, ISO_8859_1));
    }

    /** Reads the response to a HEAD request. */
    Reply readHead() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line = line(); !line.isEmpty(); line = line()) {
            lines.add(line);
        }
        assertTrue(lines.getFirst().startsWith("HTTP/1.1 "), lines.getFirst());
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line : lines.subList(1, lines.size())) {
            int colon = line.indexOf(": ");
            headers.put(line.substring(0, colon), line.substring(colon + 2));
        }
        return new Reply(Integer.parseInt(lines.getFirst().substring(9, 12)), headers, "");
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new EOFException("after: " + line);
            }
            line.append((char) c);
        }
        assertEquals('\r', line.charAt(line.length() - 1), "bare line feed");
        return line.substring(0, line.length() - 1);
    }

    /** Waits until the server closes the connection without sending more. */
    void assertEnds() throws IOException {
        assertEquals(-1, in.read());
    }

    /** Like {@link #assertEnds}, but allows a reset, which the kernel sends if the server has not read all bytes. */
    void assertEndsOrIsReset() throws IOException {
        try {
            assertEnds();
        } catch (SocketException e) {
            assertEquals("Connection reset", e.getMessage());
        }
    }

    /** Sends data until the server closes the connection, without reading. */
    void assertIsClosed() {
        assertThrows(SocketException.class, () -> {
            while (true) {
                send(new byte[1 << 20]);
            }
        });
    }

    /** Waits until the server closes the connection, and ignores what it sends. */
    void assertEndsSomehow() throws IOException {
        while (in.read() >= 0) {
            // Ignore a response, or a part of one.
        }
    }

    /** Reads a body of this length. */
    void assertHas(int bytes) throws IOException {
        in.skipNBytes(bytes);
    }

    /** Waits until the server closes the connection, which must happen before it has sent this many bytes. */
    void assertEndsBefore(int bytes) {
        assertThrows(IOException.class, () -> assertHas(bytes));
    }

    void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    /** Closes the connection like a killed client. */
    void reset() throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
