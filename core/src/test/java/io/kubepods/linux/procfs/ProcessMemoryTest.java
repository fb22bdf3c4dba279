package io.kubepods.linux.procfs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.linux.cgroup.Value;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** The lines of /proc/PID/status that predict the OOM killer's choice. */
class ProcessMemoryTest {
    private static final String STATUS = """
            Name:	ingestd
            Umask:	0022
            State:	S (sleeping)
            PPid:	4690
            VmPeak:	 2511240 kB
            VmRSS:	  953556 kB
            RssAnon:	  912340 kB
            VmPTE:	    2512 kB
            VmSwap:	     100 kB
            Threads:	12
            """;

    private final ProcessMemory memory = new ProcessMemory();

    private void parse(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        memory.parse(bytes, bytes.length);
    }

    @Test
    void addsUpWhatCounts() {
        parse(STATUS);
        assertEquals((953_556 + 2_512 + 100) * 1_024L, memory.usedBytes());
        assertEquals(12, memory.threads());
    }

    @Test
    void aKernelThreadHasNone() {
        parse(STATUS);
        parse("Name:	kthreadd\nThreads:	1\n");
        assertEquals(Value.ABSENT, memory.usedBytes());
        assertEquals(1, memory.threads());
    }

    /** If the text is cut anywhere, a number is complete or absent. */
    @Test
    void cutAtEveryOffset() {
        byte[] bytes = STATUS.getBytes(StandardCharsets.UTF_8);
        int rssEnds = STATUS.indexOf('\n', STATUS.indexOf("VmRSS")) + 1;
        int allEnds = STATUS.indexOf('\n', STATUS.indexOf("VmSwap")) + 1;
        for (int length = 0; length < bytes.length; length++) {
            memory.parse(bytes, length);
            if (length < rssEnds) {
                assertEquals(Value.ABSENT, memory.usedBytes(), "cut at " + length);
            } else if (length >= allEnds) {
                assertEquals((953_556 + 2_512 + 100) * 1_024L, memory.usedBytes(), "cut at " + length);
            }
        }
    }

    @Test
    void nonsenseIsAbsent() {
        parse("VmRSS:	x kB\nThreads:\n");
        assertEquals(Value.ABSENT, memory.usedBytes());
        assertEquals(Value.ABSENT, memory.threads());
        parse("VmRSS:	-4 kB\n");
        assertEquals(Value.ABSENT, memory.usedBytes());
    }
}
