package io.kubepods.linux.procfs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.linux.cgroup.LiesToTheParser;
import io.kubepods.linux.cgroup.Value;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The texts are from Linux 6.12, with other numbers. */
class SockStatTest extends LiesToTheParser {
    private final NetworkNamespace network = new NetworkNamespace();
    private final LabelledNumbers sockets = network.sockets;

    @Override
    protected String whole() {
        return """
            sockets: used 61
            TCP: inuse 24 orphan 10 tw 42 alloc 55 mem 11
            UDP: inuse 13 mem 12
            UDPLITE: inuse 14
            RAW: inuse 15
            FRAG: inuse 16 memory 17
            """;
    }

    @Override
    protected Map<String, Object> parsed(byte[] text, int length) {
        sockets.parse(text, length);
        Map<String, Object> fields = new HashMap<>();
        Map.of(
                        "tcp",
                        sockets.get(NetworkNamespace.TCP_SOCKETS),
                        "tw",
                        sockets.get(NetworkNamespace.TIME_WAIT),
                        "udp",
                        sockets.get(NetworkNamespace.UDP_SOCKETS))
                .forEach((name, value) -> {
                    if (value != Value.ABSENT) {
                        fields.put(name, value);
                    }
                });
        return fields;
    }

    private static boolean parses(LabelledNumbers sockets, String text) {
        return sockets.parse(text.getBytes(StandardCharsets.US_ASCII), text.length());
    }

    @Test
    void ofTheNamespace() {
        assertTrue(parses(sockets, whole()));
        assertEquals(24, sockets.get(NetworkNamespace.TCP_SOCKETS));
        assertEquals(42, sockets.get(NetworkNamespace.TIME_WAIT));
        assertEquals(13, sockets.get(NetworkNamespace.UDP_SOCKETS));
    }

    @Test
    void ofIpv6() {
        LabelledNumbers sockets6 = network.sockets6;
        assertTrue(parses(sockets6, "TCP6: inuse 7\nUDP6: inuse 8\nUDPLITE6: inuse 9\nRAW6: inuse 10\n"));
        assertEquals(7, sockets6.get(NetworkNamespace.TCP_SOCKETS));
        assertEquals(8, sockets6.get(NetworkNamespace.UDP_SOCKETS));
        assertFalse(parses(sockets6, whole()));
    }
}
