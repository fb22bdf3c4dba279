package io.kubepods.linux.cgroup;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * io.stat: what the cgroup and its descendants read from and wrote to each disk since boot (Documentation/admin-guide/cgroup-v2.rst, "IO
 * Interface Files"; block/blk-cgroup.c).
 *
 * <pre>
 * 8:0 rbytes=1459200 wbytes=314773504 rios=192 wios=353 dbytes=0 dios=0
 * </pre>
 *
 * <p>The file is empty before the first access. The root cgroup also lists unused disks, without keys. Linux 5.15 does not end their
 * lines: {@code 7:1 7:0 8:0 rbytes=…}. A disk that was removed while a program had it open is called {@code (unknown)} (mm/backing-dev.c,
 * bdi_dev_name), and left out here.
 */
public final class IoStat extends InterfaceFile {
    /** The keys in use. The kernel has more, depending on its version and the I/O controllers. */
    public enum Key {
        RBYTES,
        WBYTES,
        /** Completed reads. */
        RIOS,
        /** Completed writes. */
        WIOS
    }

    private static final FlatKeyed.Keys<Key> KEYS = new FlatKeyed.Keys<>(Key.class);
    private static final int KEY_COUNT = Key.values().length;
    private static final int NO_DEVICE = -1;
    private static final byte[] REMOVED = "(unknown)".getBytes(StandardCharsets.US_ASCII);
    private static final int MINOR_BITS = 20;
    private static final int MAX_MAJOR = (1 << 11) - 1; // 511 is the highest in use; keeps the device number positive

    private int[] devices = {};
    /** The values of each device, in the order of the keys. */
    private long[] values = {};

    private int size;

    IoStat() {}

    /** The number of disks that have values. */
    public int size() {
        return size;
    }

    /** Returns the device number of the disk with this index, which is below {@link #size()}. */
    public int device(int index) {
        return devices[index];
    }

    /** Returns a value of the disk with this index; {@link Value#ABSENT} if its line lacks the key. */
    public long value(int index, Key key) {
        return values[index * KEY_COUNT + key.ordinal()];
    }

    public static int major(int device) {
        return device >> MINOR_BITS;
    }

    public static int minor(int device) {
        return device & ((1 << MINOR_BITS) - 1);
    }

    /** Packs a major and a minor number into one device number. Returns a negative number if one is out of range. */
    public static int device(long major, long minor) {
        boolean isValid = major >= 0 && major <= MAX_MAJOR && minor >= 0 && minor < 1 << MINOR_BITS;
        return isValid ? (int) (major << MINOR_BITS | minor) : NO_DEVICE;
    }

    @Override
    public void clear() {
        size = 0;
    }

    /** Parses the text word by word, and treats a newline as a blank. A word without {@code =} begins a new disk. */
    @Override
    public boolean parse(byte[] text, int length) {
        clear();
        boolean isWellFormed = true;
        int device = NO_DEVICE;
        int nextKey = 0;
        for (int start = 0; start < length; ) {
            int end = start;
            while (end < length && text[end] != ' ' && text[end] != '\n') {
                end++;
            }
            int equals = indexOf('=', text, start, end);
            if (end == length) {
                return false; // an incomplete word: 12 may be the beginning of 1234
            } else if (end > start && equals == end) {
                device = parseDevice(text, start, end);
                isWellFormed &= device != NO_DEVICE || Arrays.equals(text, start, end, REMOVED, 0, REMOVED.length);
            } else if (end > start && device != NO_DEVICE) {
                int key = find(KEYS.names, nextKey, text, start, equals);
                if (key >= 0) {
                    nextKey = key + 1;
                    long value = Value.parse(text, equals + 1, end);
                    store(device, key, value);
                    isWellFormed &= value >= 0;
                }
            }
            start = end + 1;
        }
        return isWellFormed;
    }

    /** Parses {@code MAJOR:MINOR}. Returns {@link #NO_DEVICE} for any other word. */
    private static int parseDevice(byte[] text, int from, int to) {
        int colon = indexOf(':', text, from, to);
        return colon == to ? NO_DEVICE : device(Value.parse(text, from, colon), Value.parse(text, colon + 1, to));
    }

    private void store(int device, int key, long value) {
        if (size == 0 || devices[size - 1] != device) {
            addDisk(device);
        }
        values[(size - 1) * KEY_COUNT + key] = value < 0 ? Value.ABSENT : value;
    }

    private void addDisk(int device) {
        if (size == devices.length) {
            devices = Arrays.copyOf(devices, size + 1);
            values = Arrays.copyOf(values, (size + 1) * KEY_COUNT);
        }
        devices[size] = device;
        Arrays.fill(values, size * KEY_COUNT, (size + 1) * KEY_COUNT, Value.ABSENT);
        size++;
    }
}
