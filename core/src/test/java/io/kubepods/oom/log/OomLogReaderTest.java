package io.kubepods.oom.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.ErrorCounts.Kind;
import io.kubepods.linux.kernel.KernelLog;
import io.kubepods.linux.kernel.KernelLogDevice;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OomLogReaderTest {
    private final ErrorCounts readErrors = new ErrorCounts("read_errors");
    private final ErrorCounts malformed = new ErrorCounts("malformed");
    private final List<OomKill> kills = new ArrayList<>();
    private final Queue<Object> answers = new ArrayDeque<>();
    private final OomLogReader reader = readerOf(this::next);

    private OomLogReader readerOf(KernelLog log) {
        return new OomLogReader(log, OomLogReader.FROM_THE_BEGINNING, kills::add, readErrors, malformed);
    }

    /** Returns the next answer: a text is a record, a number is an errno. */
    private int next(byte[] into) {
        Object answer = answers.poll();
        if (answer instanceof String record) {
            byte[] bytes = (record + "\n").getBytes(ISO_8859_1);
            System.arraycopy(bytes, 0, into, 0, bytes.length);
            return bytes.length;
        }
        return answer instanceof Integer errno ? -errno : -Errno.EAGAIN;
    }

    private void reads(Object... next) {
        answers.addAll(List.of(next));
        assertTrue(reader.read(0));
    }

    private static String kill(int sequence, int pid) {
        return "3," + sequence + ",1,-;" + FakeKernelLog.killed(pid, "x");
    }

    private void noErrors() {
        readErrors.forEach((kind, count) -> assertEquals(0, count, kind.toString()));
        malformed.forEach((kind, count) -> assertEquals(0, count, kind.toString()));
    }

    @Test
    void readsUntilThereAreNoMoreRecords() {
        reads();
        reads("6,1,1,-;x", kill(2, 7));
        assertEquals(1, kills.size());
        assertEquals(2, reader.records());
        reads(kill(3, 8), kill(4, 9));
        assertEquals(3, kills.size());
        noErrors();
    }

    @Test
    void continuesAfterOverwrittenRecords() {
        reads("6,370,1,-;x", Errno.EPIPE, kill(2_230, 7));
        assertEquals(1_859, reader.lost());
        assertEquals(1, kills.size());
        noErrors();
    }

    @Test
    void skipsAndCountsATooLongRecord() {
        reads("6,1,1,-;x", Errno.EINVAL, kill(3, 7));
        assertEquals(1, reader.lost());
        assertEquals(1, kills.size());
        noErrors();
    }

    @Test
    void countsAnErrorAndTriesAgain() {
        reads(kill(1, 7), Errno.EIO, kill(2, 8));
        assertEquals(1, kills.size());
        assertEquals(1, readErrors.count(new Kind("kmsg", "EIO")));
        reads();
        assertEquals(2, kills.size());
        assertEquals(0, reader.lost());
    }

    @Test
    void countsMalformedRecords() {
        reads("", "no record", kill(1, 7));
        assertEquals(2, malformed.count(new Kind("kmsg", "malformed")));
        assertEquals(3, reader.records());
        assertEquals(1, kills.size());
    }

    @Test
    void limitsTheRecordsPerRead() {
        int[] sequence = {0};
        OomLogReader endless = readerOf(into -> {
            byte[] record = kill(++sequence[0], 7).concat("\n").getBytes(ISO_8859_1);
            System.arraycopy(record, 0, into, 0, record.length);
            return record.length;
        });
        assertFalse(endless.read(0));
        assertEquals(OomLogReader.MAX_RECORDS_PER_READ, sequence[0]);
        assertEquals(OomLogReader.MAX_RECORDS_PER_READ - 1, kills.size(), "the last kill is held until the next line");
        assertFalse(endless.read(0));
        assertEquals(2 * OomLogReader.MAX_RECORDS_PER_READ, endless.records());
    }

    /** Repeated errors must not block the reader. */
    @Test
    void limitsTheErrorsPerRead() {
        for (int errno : new int[] {Errno.EPIPE, Errno.EINVAL}) {
            assertFalse(readerOf(_ -> -errno).read(0));
        }
    }

    @Test
    void readsAFile(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("kmsg");
        Files.write(file, FakeKernelLog.capture("6.1.192/oom"));
        KernelLogDevice device = new KernelLogDevice(file);
        assertEquals(0, device.open());
        OomLogReader ofFile = readerOf(device);
        assertTrue(ofFile.read(0));
        assertEquals(237, ofFile.records());
        assertEquals(8, kills.size());
        assertEquals(0, device.open());
        assertTrue(ofFile.read(0));
        assertEquals(8, kills.size(), "reopened");
        device.close();
        noErrors();
    }

    @Test
    void recordsWithoutAKillAllocateNothing() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        List<byte[]> report = FakeKernelLog.capture("6.12.117/global").stream()
                .filter(record -> !record.contains("ill"))
                .map(record ->
                        record.substring(record.indexOf(',', 2)).concat("\n").getBytes(ISO_8859_1))
                .toList();
        int[] state = new int[1];
        byte[][] records = report.toArray(new byte[0][]);
        KernelLog log = into -> {
            int number = 10_000_000 + state[0];
            byte[] rest = records[state[0]++ % records.length];
            into[0] = '6';
            into[1] = ',';
            for (int at = 9; at > 1; at--, number /= 10) {
                into[at] = (byte) ('0' + number % 10);
            }
            System.arraycopy(rest, 0, into, 10, rest.length);
            return 10 + rest.length;
        };
        OomLogReader steady = readerOf(log);
        long least = Long.MAX_VALUE;
        for (int window = 0; window < 12; window++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            steady.read(0);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertEquals(0, least, "bytes for " + OomLogReader.MAX_RECORDS_PER_READ + " records");
        assertEquals(12L * OomLogReader.MAX_RECORDS_PER_READ, steady.records());
        assertEquals(0, steady.lost());
        noErrors();
    }
}
