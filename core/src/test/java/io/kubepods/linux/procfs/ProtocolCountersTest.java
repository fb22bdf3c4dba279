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

/** The text is from Linux 6.12, shortened and with other numbers. */
class ProtocolCountersTest extends LiesToTheParser {
    private static final String SNMP = """
            Ip: Forwarding DefaultTTL InReceives
            Ip: 2 64 390
            Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens CurrEstab InSegs OutSegs RetransSegs InErrs
            Tcp: 1 200 120000 -1 46 42 3 284 810 127 99
            Udp: InDatagrams NoPorts
            Udp: 17 18
            """;

    private final ProtocolCounters tcp = new ProtocolCounters("Tcp", "InSegs", "OutSegs", "RetransSegs");

    @Override
    protected String whole() {
        return SNMP;
    }

    @Override
    protected Map<String, Object> parsed(byte[] text, int length) {
        tcp.parse(text, length);
        Map<String, Object> fields = new HashMap<>();
        for (int i = 0; i < 3; i++) {
            if (tcp.get(i) != Value.ABSENT) {
                fields.put("counter " + i, tcp.get(i));
            }
        }
        return fields;
    }

    private static boolean parses(ProtocolCounters counters, String text) {
        return counters.parse(text.getBytes(StandardCharsets.US_ASCII), text.length());
    }

    @Test
    void theColumnsWithTheseNames() {
        assertTrue(parses(tcp, SNMP));
        assertEquals(284, tcp.get(0));
        assertEquals(810, tcp.get(1));
        assertEquals(127, tcp.get(2));
    }

    /** TcpExt is another protocol than Tcp. */
    @Test
    void netstat() {
        ProtocolCounters listening = new ProtocolCounters("TcpExt", "ListenOverflows", "ListenDrops");
        String netstat = "TcpExt: SyncookiesSent ListenOverflows New ListenDrops TCPHPHits\nTcpExt: 5 16 3 18 7\n";
        assertTrue(parses(listening, netstat));
        assertEquals(16, listening.get(0));
        assertEquals(18, listening.get(1));
        assertFalse(parses(tcp, netstat));
        assertEquals(Value.ABSENT, tcp.get(0));
    }

    @Test
    void malformed() {
        assertFalse(parses(tcp, ""));
        assertFalse(parses(tcp, SNMP.replace("OutSegs", "Sent")));
        assertFalse(parses(tcp, SNMP.replace("810", "-1")));
        assertFalse(parses(tcp, SNMP.replace("\nTcp: 1", "\nUdp: 1")));
    }
}
