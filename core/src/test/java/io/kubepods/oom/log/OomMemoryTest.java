package io.kubepods.oom.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class OomMemoryTest {
    /** The amounts are from Linux 6.12, where dd wrote to a slow loop device. That does not end in a kill every time. */
    @Test
    void findsThePagesThatWaitForTheDisk() {
        Map<String, Long> values = new HashMap<>();
        """
        memory: usage 32768kB, limit 32768kB, failcnt 85
        anon 385024
        file 32051200
        file_dirty 16384
        file_writeback 32034816
        """.lines().forEach(line -> OomMemory.parse(line, values));
        assertEquals(32_051_200, Objects.requireNonNull(OomMemory.of(values)).unwritten());
    }
}
