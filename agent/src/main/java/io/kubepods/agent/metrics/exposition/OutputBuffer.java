package io.kubepods.agent.metrics.exposition;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;

/** Buffers a response, and formats most numbers as text without allocating. */
final class OutputBuffer extends OutputStream {
    private static final int CAPACITY = 16 * 1024;

    /** The number of bytes that stay in the buffer when it is written out, so that {@link #removeLast} can remove them. */
    private static final int KEPT = 16;

    /** Decimals of seconds that the kernel counts in microseconds. */
    private static final int MICROS = 6;

    private static final double MICROS_PER_SECOND = 1e6;

    /** Doubles with up to 15 digits are distinct. */
    private static final double EXACT = 1e15;

    /** {@link Double#toString} writes numbers from 10<sup>-3</sup> to 10<sup>7</sup> without an exponent. */
    private static final int MIN_POINT = -2;

    private static final int MAX_POINT = 7;

    private static final long MAX_UNSIGNED_INT = 0xffff_ffffL;
    /** 2<sup>35</sup> / 10, rounded up: exact for all numbers up to {@link #MAX_UNSIGNED_INT}. */
    private static final long TENTH = 0xcccc_cccdL;

    private static final int TENTH_BITS = 35;

    private static final byte[] ZERO = "0.0".getBytes(US_ASCII);

    private final OutputStream out;
    private final byte[] bytes = new byte[CAPACITY];
    private final byte[] digits = new byte[20];
    private int length;

    OutputBuffer(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(int b) throws IOException {
        if (length == CAPACITY) {
            makeRoom();
        }
        bytes[length++] = (byte) b;
    }

    @Override
    public void write(byte[] text, int from, int count) throws IOException {
        int at = from;
        for (int left = count; left > 0; ) {
            if (length == CAPACITY) {
                makeRoom();
            }
            int part = Math.min(left, CAPACITY - length);
            System.arraycopy(text, at, bytes, length, part);
            length += part;
            at += part;
            left -= part;
        }
    }

    private void makeRoom() throws IOException {
        out.write(bytes, 0, CAPACITY - KEPT);
        System.arraycopy(bytes, CAPACITY - KEPT, bytes, 0, KEPT);
        length = KEPT;
    }

    /** Removes text from the end, at most {@link #KEPT} bytes. */
    void removeLast(int count) {
        length -= count;
    }

    /** Writes the rest. {@link #flush} does nothing, because the library calls it after each family. */
    void end() throws IOException {
        out.write(bytes, 0, length);
        length = 0;
    }

    void append(char ascii) throws IOException {
        write(ascii);
    }

    void append(byte[] text) throws IOException {
        write(text, 0, text.length);
    }

    void append(String ascii) throws IOException {
        append(ascii.getBytes(US_ASCII));
    }

    /** Appends a count without a decimal point. Must not be negative. */
    void appendWhole(long number) throws IOException {
        int first = format(number);
        write(digits, first, digits.length - first);
    }

    /** Writes the number to the end of {@link #digits}. Returns the position of its first digit. */
    private int format(long number) {
        long rest = number;
        int first = digits.length;
        do {
            long tenth = tenth(rest);
            digits[--first] = (byte) ('0' + (rest - 10 * tenth));
            rest = tenth;
        } while (rest != 0);
        return first;
    }

    /** Divides by ten. The JVM's first compiler calls a slow function for each division of a long. */
    private static long tenth(long number) {
        return number <= MAX_UNSIGNED_INT ? (number * TENTH) >>> TENTH_BITS : number / 10;
    }

    /** Appends seconds since 1970 with milliseconds. */
    void appendSeconds(long millis) throws IOException {
        appendWhole(millis / 1_000);
        append('.');
        append((char) ('0' + millis / 100 % 10));
        append((char) ('0' + millis / 10 % 10));
        append((char) ('0' + millis % 10));
    }

    /** Appends the shortest text for this number, like {@link Double#toString}; infinities as {@code +Inf}. */
    void append(double value) throws IOException {
        if (Double.doubleToRawLongBits(value) == 0) { // most counters of events
            append(ZERO);
            return;
        }
        double size = Math.abs(value);
        if (size < EXACT && size == (long) size && size != 0) {
            appendDecimal(value < 0, (long) size, 0);
            return;
        }
        double micros = Math.rint(size * MICROS_PER_SECOND);
        if (micros < EXACT && micros > 0 && micros / MICROS_PER_SECOND == size) {
            appendDecimal(value < 0, (long) micros, MICROS);
        } else if (Double.isInfinite(value)) {
            append(value > 0 ? "+Inf" : "-Inf");
        } else {
            append(Double.toString(value));
        }
    }

    /** @param decimals how many of the number's digits are decimals */
    private void appendDecimal(boolean isNegative, long number, int decimals) throws IOException {
        long rest = number;
        int scale = decimals;
        for (long tenth = tenth(rest); 10 * tenth == rest && rest != 0; tenth = tenth(rest)) {
            rest = tenth;
            scale--;
        }
        int first = format(rest);
        int count = digits.length - first;
        int point = count - scale; // position of the decimal point in the digits
        if (isNegative) {
            append('-');
        }
        if (point < MIN_POINT || point > MAX_POINT) {
            append((char) digits[first]);
            append('.');
            appendOrZero(first + 1, count - 1);
            append('E');
            if (point < 1) {
                append('-');
            }
            appendWhole(Math.abs(point - 1));
        } else if (point <= 0) {
            append('0');
            append('.');
            appendZeros(-point);
            write(digits, first, count);
        } else {
            write(digits, first, Math.min(point, count));
            appendZeros(point - count);
            append('.');
            appendOrZero(first + point, count - point);
        }
    }

    private void appendOrZero(int from, int count) throws IOException {
        if (count > 0) {
            write(digits, from, count);
        } else {
            append('0');
        }
    }

    private void appendZeros(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            append('0');
        }
    }
}
