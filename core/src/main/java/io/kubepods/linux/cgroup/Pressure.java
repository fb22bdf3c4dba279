package io.kubepods.linux.cgroup;

/**
 * cpu.pressure, memory.pressure, io.pressure: pressure stall information (Documentation/accounting/psi.rst; since Linux
 * 4.20; cpu.pressure has its {@code full} line since 5.13).
 *
 * <pre>
 * some avg10=37.27 avg60=8.04 avg300=1.73 total=6315536
 * full avg10=37.27 avg60=8.04 avg300=1.73 total=6315536
 * </pre>
 *
 * <p>Metrics use the totals, because the kernel's averages cannot be averaged again. The average of a minute is for people.
 */
public final class Pressure extends InterfaceFile {
    private long some = Value.ABSENT;
    private long full = Value.ABSENT;
    private long fullAverage;

    Pressure() {}

    /** Time in which at least one task waited, in microseconds. */
    public long someMicros() {
        return some;
    }

    /** Time in which all tasks that were not idle waited, in microseconds. */
    public long fullMicros() {
        return full;
    }

    /** Share of the last minute in which all tasks that were not idle waited, from 0 to 1. */
    public double fullLastMinute() {
        return fullAverage / 10_000.0;
    }

    /**
     * True if the average is above zero. While the totals do not rise, it falls by a thirtieth every two seconds, and so reaches 0.00 after up
     * to nine minutes (calc_avgs of kernel/sched/psi.c).
     */
    boolean mayFall() {
        return fullAverage > 0;
    }

    @Override
    long count() {
        return Math.max(0, some) + Math.max(0, full);
    }

    @Override
    public void clear() {
        some = Value.ABSENT;
        full = Value.ABSENT;
        fullAverage = 0;
    }

    @Override
    public boolean parse(byte[] text, int length) {
        clear();
        boolean wellFormed = true;
        for (int line = 0; line < length; ) {
            int end = endOfLine(text, line, length);
            boolean isSome = startsWith(text, line, end, SOME);
            if (isSome || startsWith(text, line, end, FULL)) {
                long total = end < length ? total(text, line, end) : Value.ABSENT;
                if (isSome) {
                    some = total;
                } else {
                    full = total;
                    fullAverage = hundredths(text, line, end);
                }
                wellFormed &= total != Value.ABSENT;
            } else {
                wellFormed = false;
            }
            line = end + 1;
        }
        return wellFormed && length > 0;
    }

    private static final byte[] SOME = {'s', 'o', 'm', 'e', ' '};
    private static final byte[] FULL = {'f', 'u', 'l', 'l', ' '};
    private static final byte[] AVG60 = {'a', 'v', 'g', '6', '0', '='};
    private static final byte[] TOTAL = {'t', 'o', 't', 'a', 'l', '='};

    private static long total(byte[] text, int from, int to) {
        int at = valueOf(TOTAL, text, from, to);
        long total = Value.parse(text, at, endOfWord(text, at, to));
        return total < 0 ? Value.ABSENT : total;
    }

    /** The value of avg60, which has two decimals: 8.04 is 804. */
    private static long hundredths(byte[] text, int from, int to) {
        int at = valueOf(AVG60, text, from, to);
        int point = indexOf('.', text, at, to);
        long value = Value.parse(text, at, point);
        long decimals = Value.parse(text, Math.min(point + 1, to), endOfWord(text, at, to));
        return value < 0 || decimals < 0 ? 0 : 100 * value + decimals;
    }

    /** Where the value begins after {@code key}; {@code to} if the line does not have the key. */
    private static int valueOf(byte[] key, byte[] text, int from, int to) {
        for (int word = from; word < to; word = endOfWord(text, word, to) + 1) {
            if (startsWith(text, word, to, key)) {
                return word + key.length;
            }
        }
        return to;
    }
}
