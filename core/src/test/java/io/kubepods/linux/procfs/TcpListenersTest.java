package io.kubepods.linux.procfs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class TcpListenersTest {
    @Test
    void listenersOfBothVersionsWithoutConnections() {
        byte[] text = """
                  sl  local_address rem_address   st tx_queue rx_queue
                   0: 0100007F:1F90 00000000:0000 0A 00000000:00000000
                   1: 00000000000000000000000000000000:0050 00000000000000000000000000000000:0000 0A 00000000:00000000
                   2: 00000000000000000000000001000000:0051 00000000000000000000000000000000:0000 0A 00000000:00000000
                   3: 0000000000000000FFFF00000100007F:0052 00000000000000000000000000000000:0000 0A 00000000:00000000
                   4: 0800580A:1F90 0100580A:C350 01 00000000:00000000
                """.getBytes(UTF_8);
        assertEquals(
                List.of("127.0.0.1:8080", "*:80", "[::1]:81", "127.0.0.1:82"), TcpListeners.parse(text, text.length));
    }
}
