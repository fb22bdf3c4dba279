package io.kubepods.diagnosis.readers;

import io.kubepods.linux.cgroup.InterfaceFile;
import io.kubepods.linux.cgroup.IoStat;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The traffic of the whole machine in /proc/diskstats (Documentation/admin-guide/iostats.rst). It includes what belongs to no cgroup.
 *
 * <pre>
 *    8       0 sda 4561 12 380414 2301 9120 88 1410072 7011 0 5120 9312 …
 * </pre>
 */
final class DiskStats {
    private static final int NAME_COLUMN = 2;
    private static final int READS_COLUMN = 3;
    private static final int SECTORS_READ_COLUMN = 5;
    private static final int WRITES_COLUMN = 7;
    private static final int SECTORS_WRITTEN_COLUMN = 9;
    private static final int BUSY_MILLIS_COLUMN = 12;
    private static final int SECTOR_BYTES = 512;

    record Disk(String name, Traffic traffic) {}

    private final KernelFile file;
    private final List<Disk> disks = new ArrayList<>();
    private final long[] columns = new long[BUSY_MILLIS_COLUMN + 1];
    private final long[] reading = new long[Traffic.COUNTERS];
    private byte[] text = {};

    DiskStats(Path procfs) {
        file = new KernelFile(new KernelDirectory(procfs), new KernelFile.Name("diskstats"), KernelFile.Use.IN_PIECES);
    }

    /** Reads the file, adds each line to its disk, and forgets the disks that are gone. */
    void read(ValueReader reader, long now) {
        int size = 0;
        int length;
        while ((length = reader.readText(file, size, now)) > 0) {
            if (size + length > text.length) {
                text = Arrays.copyOf(text, 2 * (size + length));
            }
            System.arraycopy(reader.text(), 0, text, size, length);
            size += length;
        }
        for (int line = 0, end; (end = InterfaceFile.endOfLine(text, line, size)) < size; line = end + 1) {
            if (!parse(line, end, now)) {
                reader.countMalformed(file, now);
            }
        }
        for (int i = disks.size() - 1; i >= 0; i--) {
            if (disks.get(i).traffic.readAt != now) {
                disks.remove(i);
            }
        }
    }

    /** Adds one line of the text to its disk. Returns false if the line is malformed. */
    private boolean parse(int lineStart, int lineEnd, long now) {
        int nameFrom = 0;
        int nameTo = 0;
        for (int column = 0, at = lineStart; column < columns.length; column++) {
            int from = InterfaceFile.skipBlanks(text, at, lineEnd);
            at = InterfaceFile.endOfWord(text, from, lineEnd);
            columns[column] = Value.parse(text, from, at);
            if (column == NAME_COLUMN) {
                nameFrom = from;
                nameTo = at;
            } else if (!Value.isNumber(columns[column])) {
                return false;
            }
        }
        int device = IoStat.device(columns[0], columns[1]);
        Disk disk = find(device);
        if (disk == null) {
            disk = new Disk(new String(text, nameFrom, nameTo - nameFrom, StandardCharsets.UTF_8), new Traffic(device));
            disks.add(disk);
        }
        reading[Traffic.READ] = SECTOR_BYTES * columns[SECTORS_READ_COLUMN];
        reading[Traffic.WRITTEN] = SECTOR_BYTES * columns[SECTORS_WRITTEN_COLUMN];
        reading[Traffic.REQUESTS] = columns[READS_COLUMN] + columns[WRITES_COLUMN];
        reading[Traffic.BUSY_MILLIS] = columns[BUSY_MILLIS_COLUMN];
        disk.traffic.add(now, reading);
        return true;
    }

    @Nullable
    Disk find(int device) {
        for (int i = 0; i < disks.size(); i++) {
            if (disks.get(i).traffic.device == device) {
                return disks.get(i);
            }
        }
        return null;
    }

    void clear() {
        disks.clear();
    }
}
