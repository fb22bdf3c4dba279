package io.kubepods.linux.procfs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.linux.cgroup.LiesToTheParser;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The text is from Linux 6.12, with other numbers. */
class NetDevTest extends LiesToTheParser {
    private static final String HEADERS = """
            Inter-|   Receive                                                |  Transmit
             face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
            """;
    private static final String LO =
            "    lo: 184022    1904    0    0    0     0          0         0   184022    1904    0    0    0     0       0          0\n";
    private static final String ETH0 =
            "  eth0:48211903377 41320017   11  212   13    14         15        16 21700319284 30218843   17   18   19    20      21         22\n";
    private static final String NET1 =
            "  net1:   31032      33   34   35   36    37         38        39    40041      42   43   44   45    46      47         48\n";

    private final NetDev devices = new NetDev(3);

    @Override
    protected String whole() {
        return HEADERS + LO + ETH0 + NET1;
    }

    @Override
    protected Map<String, Object> parsed(byte[] text, int length) {
        devices.begin();
        devices.parse(text, length);
        devices.end();
        Map<String, Object> fields = new HashMap<>();
        for (NetDev.Interface each : devices.interfaces()) {
            for (NetDev.Counter counter : NetDev.Counter.values()) {
                fields.put(each.name() + " " + counter, each.get(counter));
            }
        }
        return fields;
    }

    private List<String> names(String... pieces) {
        devices.begin();
        for (String piece : pieces) {
            assertTrue(devices.parse(piece.getBytes(ISO_8859_1), piece.length()), piece);
        }
        devices.end();
        return devices.interfaces().stream().map(NetDev.Interface::name).toList();
    }

    @Test
    void eachCounterHasItsColumn() {
        assertEquals(List.of("eth0"), names(HEADERS + LO + ETH0));
        assertEquals(
                List.of(48_211_903_377L, 41_320_017L, 11L, 212L, 21_700_319_284L, 30_218_843L, 17L, 18L),
                List.of(NetDev.Counter.values()).stream()
                        .map(devices.interfaces().getFirst()::get)
                        .toList());
    }

    /** The same as in cAdvisor, which ignores the case. */
    @Test
    void interfacesOfContainersAreLeftOut() {
        for (String name : List.of("lo", "veth1f3b9a0c", "docker0", "nerdctl0", "Local", "VETH")) {
            assertEquals(List.of(), names(HEADERS + ETH0.replace("eth0", name)), name);
        }
        for (String name : List.of("l", "vet", "cali7f0a3c2e1d9", "wlo1", "ens5")) {
            assertEquals(List.of(name), names(HEADERS + ETH0.replace("eth0", name)), name);
        }
    }

    @Test
    void theListIsNewOnlyIfTheInterfacesAreOthers() {
        names(whole());
        List<NetDev.Interface> first = devices.interfaces();
        names(HEADERS + NET1.replace("31032", "31999") + ETH0);
        assertSame(first, devices.interfaces());
        assertEquals(31_999, first.get(1).get(NetDev.Counter.RECEIVED_BYTES));
        assertEquals(List.of("net1"), names(HEADERS + NET1));
        assertNotSame(first, devices.interfaces());
        assertEquals(List.of("net1", "eth0"), names(HEADERS + ETH0 + NET1));
    }

    @Test
    void inPieces() {
        assertEquals(List.of("eth0", "net1"), names(HEADERS + ETH0, NET1));
        assertEquals(List.of("eth0", "net1"), names(HEADERS + ETH0, ETH0.replace("48", "99") + NET1));
        assertEquals(48_211_903_377L, devices.interfaces().getFirst().get(NetDev.Counter.RECEIVED_BYTES));
    }

    @Test
    void notMoreThanAllowed() {
        StringBuilder many = new StringBuilder(HEADERS);
        for (int i = 0; i < 100; i++) {
            many.append(ETH0.replace("eth0", "dummy" + i));
        }
        assertEquals(List.of("dummy0", "dummy1", "dummy2"), names(many.toString()));
    }

    /** A pod may give its interfaces any name. Two that cannot be told apart would be one series with two values. */
    @Test
    void namesThatAreNoText() {
        assertEquals(List.of("eth0"), names(HEADERS + ETH0.replace("eth0", "\u00ff") + ETH0));
        assertEquals(List.of("eth0", "é"), names(HEADERS + ETH0 + ETH0.replace("eth0", "\u00c3\u00a9")));
    }

    @Test
    void malformed() {
        for (String line : List.of(
                ETH0.strip(),
                ETH0.replace(" 22\n", "\n"),
                ETH0.replace("\n", " 23\n"),
                ETH0.replace("212", "x"),
                ": 1\n")) {
            devices.begin();
            assertFalse(devices.parse(line.getBytes(ISO_8859_1), line.length()), line);
            devices.end();
            assertEquals(List.of(), devices.interfaces(), line);
        }
    }
}
