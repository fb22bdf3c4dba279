package io.kubepods.linux.procfs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.linux.cgroup.IoStat;
import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BlockDevicesTest {
    /** The kernel returns whole lines, at most 4 KiB. */
    private static final int PIECE = 4_080;

    private static final String HEADER = "major minor  #blocks  name\n\n";

    private final BlockDevices devices = new BlockDevices(Path.of("/proc"));
    private final List<String> errors = new ArrayList<>();

    private Map<Integer, String> after(KernelFiles files) {
        ErrorCounts readErrors = new ErrorCounts("read");
        devices.read(new ValueReader(files, readErrors, new ErrorCounts("malformed")), 0);
        readErrors.forEach((kind, _) -> errors.add(kind.toString()));
        return devices.names();
    }

    private Map<Integer, String> after(String text) {
        return after((_, offset, into) -> {
            byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
            int length = Math.min(bytes.length - (int) offset, PIECE);
            System.arraycopy(bytes, (int) offset, into, 0, length);
            return length;
        });
    }

    @Test
    void namesFollowTheFile() {
        String disk = HEADER + "   8        0   52428800 sda\n   8        1   52427776 sda1\n";
        Map<Integer, String> one = Map.of(IoStat.device(8, 0), "sda", IoStat.device(8, 1), "sda1");
        assertEquals(one, after(disk));
        assertEquals(one, after(disk + " 259        4   10485760 nvme1n"), "the last line is not whole");
        assertEquals(
                "nvme1n1", after(disk + " 259        4   10485760 nvme1n1\n").get(IoStat.device(259, 4)));
        assertEquals(one, after(disk));
        assertEquals(Map.of(), after(HEADER));
        assertEquals(List.of(), errors);
    }

    @Test
    void aNodeWithManyDisks() {
        StringBuilder text = new StringBuilder(HEADER);
        for (int i = 0; i < 1_000; i++) {
            text.append(String.format(Locale.ROOT, "%4d  %7d %10d dm-%d\n", 253, i, 1_048_576, i));
        }
        Map<Integer, String> names = after(text.toString());
        assertEquals(1_000, names.size());
        assertEquals("dm-999", names.get(IoStat.device(253, 999)));
    }

    @Test
    void anUnreadableFileChangesNothing() {
        Map<Integer, String> names = after(HEADER + "   8        0   52428800 sda\n");
        assertEquals(names, after((_, _, _) -> -Errno.EMFILE));
        assertEquals(1, errors.size());
        assertEquals(Map.of(), after((_, _, _) -> -Errno.ENOENT));
        assertEquals(1, errors.size());
    }
}
