package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.IoStat;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of disks in /proc/partitions (block/genhd.c). The file is the same in all namespaces, and every user may read it. Unlike
 * /proc/diskstats, it changes only if a disk is added or removed.
 *
 * <pre>
 * major minor  #blocks  name
 *
 *    8        0   52428800 sda
 * </pre>
 */
public final class BlockDevices {
    private static final KernelFile.Name NAME = new KernelFile.Name("partitions");
    private static final Pattern LINE = Pattern.compile(" *(\\d{1,9}) +(\\d{1,9}) +\\d+ (.+)\n");

    private final KernelFile file;
    private byte[] text = {};
    private byte[] parsedText = {};
    private Map<Integer, String> names = Map.of();

    public BlockDevices(Path procfs) {
        file = new KernelFile(new KernelDirectory(procfs), NAME, KernelFile.Use.IN_PIECES);
    }

    /** Reads the file, which the kernel returns in pieces of about 4 KiB. Keeps the names if it cannot be read. */
    public void read(ValueReader reader, long now) {
        int end = 0;
        int length;
        while ((length = reader.readText(file, end, now)) > 0) {
            if (end + length > text.length) {
                text = Arrays.copyOf(text, end + length);
            }
            System.arraycopy(reader.text(), 0, text, end, length);
            end += length;
        }
        boolean isRead = length == 0 || ValueReader.isGone(length);
        if (isRead && !Arrays.equals(parsedText, 0, parsedText.length, text, 0, end)) {
            parsedText = Arrays.copyOf(text, end);
            names = parse(new String(parsedText, StandardCharsets.UTF_8));
        }
    }

    static Map<Integer, String> parse(String text) {
        Map<Integer, String> names = new HashMap<>();
        Matcher line = LINE.matcher(text);
        while (line.find()) {
            names.put(IoStat.device(Integer.parseInt(line.group(1)), Integer.parseInt(line.group(2))), line.group(3));
        }
        return Map.copyOf(names);
    }

    /** Returns the names, such as {@code sda}, by device number. The map is replaced only if the file changes. */
    public Map<Integer, String> names() {
        return names;
    }
}
