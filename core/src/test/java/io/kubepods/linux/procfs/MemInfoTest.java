package io.kubepods.linux.procfs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two lines of /proc/meminfo. A missing line is not zero. */
class MemInfoTest {
    private final MemInfo memInfo = new MemInfo(Path.of("/proc"));
    private final ErrorCounts readErrors = new ErrorCounts("read");
    private final ErrorCounts malformed = new ErrorCounts("malformed");

    private void says(String text) {
        read((_, _, into) -> {
            byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
            System.arraycopy(bytes, 0, into, 0, bytes.length);
            return bytes.length;
        });
    }

    private void read(KernelFiles files) {
        KernelFiles withoutVmStat =
                (file, offset, into) -> file.name().equals("meminfo") ? files.read(file, offset, into) : -Errno.ENOENT;
        memInfo.read(new ValueReader(withoutVmStat, readErrors, malformed), 0);
    }

    private int errors() {
        int[] count = {0};
        readErrors.forEach((_, _) -> count[0]++);
        malformed.forEach((_, _) -> count[0]++);
        return count[0];
    }

    @Test
    void twoLines() {
        says("MemTotal:        8129684 kB\nMemFree:         6281980 kB\nMemAvailable:    6879790 kB\nBuffers: 1 kB\n");
        assertEquals(8_129_684L * 1_024, memInfo.total());
        assertEquals(6_879_790L * 1_024, memInfo.available());
        says("MemTotal:        8129684 kB\nMemFree:         6281980 kB\n");
        assertEquals(Value.ABSENT, memInfo.available());
        assertEquals(0, errors());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "MemTotal:        8129684 kB",
                "MemTotal:        8129684\n",
                "MemTotal: kB\n",
                "MemTotal:\n",
                "MemTotal: -5 kB\n",
                "MemTotal: 9223372036854775807 kB\n",
                "MemTotal: x kB\n",
                "XMemTotal: 5 kB\n",
            })
    void whatIsNoAmount(String text) {
        says("MemTotal: 1 kB\n");
        says(text);
        assertEquals(Value.ABSENT, memInfo.total());
        assertEquals(1, errors());
    }

    @Test
    void trouble() {
        read((_, _, _) -> -Errno.ENOENT);
        assertEquals(0, errors());
        read((_, _, _) -> -Errno.EACCES);
        assertEquals(1, errors());
        assertEquals(Value.ABSENT, memInfo.total());
    }
}
