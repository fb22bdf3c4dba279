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
    private static final byte[] SOME = {'s', 'o', 'm', 'e', ' '};
    private static final byte[] FULL = {'f', 'u', 'l', 'l', ' '};
    private static final byte[] AVG60 = {'a', 'v', 'g', '6', '0', '='};
    private static final byte[] TOTAL = {'t', 'o', 't', 'a', 'l', '='};

    private long someMicros = Value.ABSENT;
    private long fullMicros = Value.ABSENT;
    private long fullAvg60Hundredths;

    Pressure() {}

    /** Time in which at least one task waited, in microseconds. */
    public long someMicros() {
        return someMicros;
    }

    /** Time in which all tasks that were not idle waited, in microseconds. */
    public long fullMicros() {
        return fullMicros;
    }

    /** Share of the last minute in which all tasks that were not idle waited, from 0 to 1. */
    public double fullLastMinute() {
        return fullAvg60Hundredths / 10_000.0;
    }

    /**
     * Returns true if {@link #fullLastMinute} is above zero, so that it can fall while the totals stand still. It falls
     * by a thirtieth every two seconds, and reaches 0.00 after up to nine minutes (calc_avgs of kernel/sched/psi.c).
     */
    boolean mayFall() {
        return fullAvg60Hundredths > 0;
    }

    @Override
    long count() {
        return Math.max(0, someMicros) + Math.max(0, fullMicros);
    }

    @Override
    public void clear() {
        someMicros = Value.ABSENT;
        fullMicros = Value.ABSENT;
        fullAvg60Hundredths = 0;
    }

    @Override
    public boolean parse(byte[] text, int length) {
        clear();
        boolean isWellFormed = true;
        for (int line = 0; line < length; ) {
            int end = endOfLine(text, line, length);
            boolean isSome = startsWith(text, line, end, SOME);
            if (isSome || startsWith(text, line, end, FULL)) {
                long total = end < length ? parseTotalMicros(text, line, end) : Value.ABSENT;
                if (isSome) {
                    someMicros = total;
                } else {
                    fullMicros = total;
                    fullAvg60Hundredths = parseAvg60Hundredths(text, line, end);
                }
                isWellFormed &= total != Value.ABSENT;
            } else {
                isWellFormed = false;
            }
            line = end + 1;
        }
        return isWellFormed && length > 0;
    }

    private static long parseTotalMicros(byte[] text, int from, int to) {
        int at = indexOfValue(TOTAL, text, from, to);
        long total = Value.parse(text, at, endOfWord(text, at, to));
        return total < 0 ? Value.ABSENT : total;
    }

    /** Returns avg60 in hundredths of a percent, such as 804 for 8.04; 0 if it is malformed. */
    private static long parseAvg60Hundredths(byte[] text, int from, int to) {
        int at = indexOfValue(AVG60, text, from, to);
        int point = indexOf('.', text, at, to);
        long value = Value.parse(text, at, point);
        long decimals = Value.parse(text, Math.min(point + 1, to), endOfWord(text, at, to));
        return value < 0 || decimals < 0 ? 0 : 100 * value + decimals;
    }

    /** Where the value begins after {@code key}; {@code to} if the line does not have the key. */
    private static int indexOfValue(byte[] key, byte[] text, int from, int to) {
        for (int word = from; word < to; word = endOfWord(text, word, to) + 1) {
            if (startsWith(text, word, to, key)) {
                return word + key.length;
            }
        }
        return to;
    }
}
