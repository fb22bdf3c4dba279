package io.kubepods.agent.kubernetes.kube;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import org.junit.jupiter.api.Test;

class TunnelTest {
    private static String ask(Tunnel tunnel, String secret) throws IOException {
        try (Socket socket =
                new Socket(tunnel.address().getAddress(), tunnel.address().getPort())) {
            String request = "GET http://other.invalid/api HTTP/1.1\r\nProxy-Authorization: " + secret + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }

    @Test
    void leadsOnlyToItsServerAndOnlyWithTheSecret() throws IOException {
        try (FaultyApiServer server = new FaultyApiServer();
                Tunnel tunnel = new Tunnel(URI.create("http://127.0.0.1:" + server.port()), null, () -> {
                    throw new AssertionError("no TLS");
                })) {
            assertEquals("", ask(tunnel, "Bearer guess"));
            assertTrue(ask(tunnel, tunnel.secret()).contains("APIVersions"));
        }
    }

    @Test
    void theAddressOfAllInterfacesMeansLoopback() {
        assertTrue(Tunnel.hasOtherAddress("0.0.0.0"));
        assertFalse(Tunnel.hasOtherAddress("127.0.0.1"));
    }
}
