package io.kubepods.linux.procfs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A counter of /proc/vmstat. A missing one is not zero. */
class VmStatTest {
    private final MemInfo vmStat = new MemInfo(Path.of("/proc"));
    private final Map<String, Long> errors = new HashMap<>();

    private long oomKillsAfter(KernelFiles files) {
        ErrorCounts readErrors = new ErrorCounts("read");
        ErrorCounts malformed = new ErrorCounts("malformed");
        KernelFiles withoutMemInfo =
                (file, offset, into) -> file.name().equals("vmstat") ? files.read(file, offset, into) : -Errno.ENOENT;
        vmStat.read(new ValueReader(withoutMemInfo, readErrors, malformed), 0);
        readErrors.forEach((kind, count) -> errors.put(kind.toString(), count));
        malformed.forEach((kind, count) -> errors.put(kind.toString(), count));
        return vmStat.oomKills();
    }

    private static KernelFiles saying(String text) {
        return (_, _, into) -> {
            byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
            System.arraycopy(bytes, 0, into, 0, bytes.length);
            return bytes.length;
        };
    }

    @Test
    void theCount() {
        assertEquals(7, oomKillsAfter(saying("pgfault 12\noom_kill 7\ndrop_pagecache 0\n")));
        assertEquals(Map.of(), errors);
    }

    @Test
    void whatIsNotThereIsNotZero() {
        assertEquals(7, oomKillsAfter(saying("oom_kill 7\n")));
        assertEquals(Value.ABSENT, oomKillsAfter(saying("pgfault 12\n")));
        assertEquals(7, oomKillsAfter(saying("oom_kill 7\n")));
        assertEquals(Value.ABSENT, oomKillsAfter((_, _, _) -> -Errno.ENOENT));
        assertEquals(Map.of(), errors);
    }

    @Test
    void trouble() {
        assertEquals(Value.ABSENT, oomKillsAfter((_, _, _) -> -Errno.EACCES));
        assertEquals(1, errors.size());
        assertEquals(Value.ABSENT, oomKillsAfter(saying("oom_kill 7")));
        assertEquals(2, errors.size());
    }
}
