package io.kubepods.linux.cgroup;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * A flat-keyed file: lines of {@code KEY VALUE} (Documentation/admin-guide/cgroup-v2.rst, "Format"). The keys are the
 * names of an enum's constants in lower case. Other keys are skipped, because a newer kernel may add some anywhere.
 *
 * <pre>
 * nr_periods 600
 * nr_throttled 30      get(CpuStat.NR_THROTTLED) returns 30
 * </pre>
 *
 * <p>A kernel always writes its keys in the same order. So the parser learns that order, and first compares each line with the key that it expects.
 */
public final class FlatKeyed<K extends Enum<K>> extends InterfaceFile {
    private static final int NOT_EXPECTED = -1;
    private static final int NO_KEY = -1;
    private static final int NOT_STORED = -1;
    /** Numbers with this many digits fit into a long. */
    private static final int SAFE_DIGITS = 18;

    private final Keys<K> keys;
    private final long[] values;
    private int unknownKeys;

    public FlatKeyed(Keys<K> keys) {
        this.keys = keys;
        values = new long[keys.storedCount];
        clear();
    }

    /** The value of a key, in the unit of the key's description; {@link Value#ABSENT} if the file did not have it. */
    public long get(K key) {
        int slot = keys.slots[key.ordinal()];
        if (slot == NOT_STORED) {
            throw notStored(key);
        }
        return values[slot];
    }

    private static IllegalArgumentException notStored(Enum<?> key) {
        return new IllegalArgumentException("The value of " + key + " is not stored. Mark the key as STORED in "
                + key.getDeclaringClass().getSimpleName() + ".");
    }

    @Override
    long count() {
        long count = 0;
        for (long value : values) {
            count += Math.max(0, value);
        }
        return count;
    }

    @Override
    public void clear() {
        Arrays.fill(values, Value.ABSENT);
        unknownKeys = 0;
    }

    @Override
    public int unknownKeys() {
        return unknownKeys;
    }

    @Override
    public boolean parse(byte[] text, int length) {
        clear();
        boolean isWellFormed = true;
        int previousKey = NO_KEY;
        for (int lineStart = 0; lineStart < length; ) {
            int expectedKey = keys.expectedAfter(previousKey);
            int nextLine = parseExpected(expectedKey, text, lineStart, length);
            if (nextLine != NOT_EXPECTED) {
                previousKey = expectedKey;
                lineStart = nextLine;
                continue;
            }
            // The rare case: another key, or a value that is not a plain number.
            int end = endOfLine(text, lineStart, length);
            int keyEnd = endOfWord(text, lineStart, end);
            int key = find(keys.names, expectedKey, text, lineStart, keyEnd);
            if (key >= 0) {
                keys.learnOrder(previousKey, key);
                previousKey = key;
                // A line without a newline is incomplete: 12 may be the beginning of 1234.
                boolean hasCompleteValue = end < length && keyEnd < end;
                long value = hasCompleteValue ? Value.parse(text, keyEnd + 1, end) : Value.ABSENT;
                store(key, value);
                isWellFormed &= value != Value.ABSENT;
            } else if (keyEnd < end && keyEnd > lineStart) {
                unknownKeys++;
            } else {
                isWellFormed = false;
            }
            lineStart = end + 1;
        }
        return isWellFormed;
    }

    /**
     * Stores the value if the line has this key and a plain number, and returns where the next line begins. Returns
     * {@link #NOT_EXPECTED} for any other line.
     */
    private int parseExpected(int key, byte[] text, int lineStart, int length) {
        byte[] name = keys.names[key];
        int valueStart = lineStart + name.length + 1;
        if (valueStart >= length || text[valueStart - 1] != ' ') {
            return NOT_EXPECTED;
        }
        for (int i = 0; i < name.length; i++) {
            if (text[lineStart + i] != name[i]) {
                return NOT_EXPECTED;
            }
        }
        long value = 0;
        int at = valueStart;
        for (; at < length && text[at] >= '0' && text[at] <= '9'; at++) {
            value = value * 10 + text[at] - '0';
        }
        int digits = at - valueStart;
        if (digits == 0 || digits > SAFE_DIGITS || at == length || text[at] != '\n') {
            return NOT_EXPECTED;
        }
        store(key, value);
        return at + 1;
    }

    private void store(int key, long value) {
        int slot = keys.slots[key];
        if (slot != NOT_STORED) {
            values[slot] = value;
        }
    }

    /** The keys of one kind of file, shared by all cgroups. A key is the ordinal of the enum's constant. */
    public static final class Keys<K extends Enum<K>> {
        final byte[][] names;
        /** The learned order: at index 0 the file's first key, and at index k + 1 the key that follows key k. */
        private final int[] following;
        /** The index of each key's value; {@link #NOT_STORED} for a key whose value nothing needs. */
        private final int[] slots;

        private final int storedCount;

        public Keys(Class<K> keys) {
            this(keys, _ -> true);
        }

        Keys(Class<K> keys, Predicate<K> isStored) {
            K[] constants = keys.getEnumConstants();
            names = new byte[constants.length][];
            following = new int[constants.length + 1];
            slots = new int[constants.length];
            int nextSlot = 0;
            for (K constant : constants) {
                slots[constant.ordinal()] = isStored.test(constant) ? nextSlot++ : NOT_STORED;
                names[constant.ordinal()] =
                        constant.name().toLowerCase(Locale.ROOT).getBytes(StandardCharsets.US_ASCII);
                following[constant.ordinal()] = constant.ordinal();
            }
            storedCount = nextSlot;
        }

        /** Returns the key that is expected after this one. {@link #NO_KEY} gives the file's first key. */
        private int expectedAfter(int previousKey) {
            return following[previousKey + 1];
        }

        private void learnOrder(int previousKey, int key) {
            following[previousKey + 1] = key;
        }
    }
}
