package io.kubepods.agent.metrics.exposition;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;

/**
 * Buffers a response, and formats most numbers as text without allocating. For example, 541 becomes {@code 541.0}, 0.25
 * becomes {@code 0.25}, and 170917888 becomes {@code 1.70917888E8}.
 */
final class OutputBuffer extends OutputStream {
    private static final int CAPACITY_BYTES = 16 * 1024;

    /** The bytes that stay in a full buffer when it is written out, so that {@link #removeLast} can remove them. */
    private static final int KEPT_BYTES = 16;

    /** The decimal places of a time in seconds that the kernel has counted in microseconds. */
    private static final int MICROS_DECIMALS = 6;

    private static final double MICROS_PER_SECOND = 1e6;

    /** Numbers below this have at most 15 digits, so no two of them are the same double. */
    private static final double EXACT_BELOW = 1e15;

    /** The decimal point's lowest position without an exponent. {@link Double#toString} has none from 0.001 to 10^7. */
    private static final int MIN_POINT_POSITION = -2;

    private static final int MAX_POINT_POSITION = 7;

    private static final long MAX_UNSIGNED_INT = 0xffff_ffffL;
    /** 2<sup>35</sup> / 10, rounded up: exact for all numbers up to {@link #MAX_UNSIGNED_INT}. */
    private static final long TENTH_FACTOR = 0xcccc_cccdL;

    private static final int TENTH_BITS = 35;

    private static final byte[] ZERO = "0.0".getBytes(US_ASCII);

    private final OutputStream out;
    private final byte[] bytes = new byte[CAPACITY_BYTES];
    private final byte[] digits = new byte[20];
    private int length;

    OutputBuffer(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(int b) throws IOException {
        if (length == CAPACITY_BYTES) {
            makeRoom();
        }
        bytes[length++] = (byte) b;
    }

    @Override
    public void write(byte[] text, int from, int count) throws IOException {
        int at = from;
        for (int left = count; left > 0; ) {
            if (length == CAPACITY_BYTES) {
                makeRoom();
            }
            int part = Math.min(left, CAPACITY_BYTES - length);
            System.arraycopy(text, at, bytes, length, part);
            length += part;
            at += part;
            left -= part;
        }
    }

    private void makeRoom() throws IOException {
        out.write(bytes, 0, CAPACITY_BYTES - KEPT_BYTES);
        System.arraycopy(bytes, CAPACITY_BYTES - KEPT_BYTES, bytes, 0, KEPT_BYTES);
        length = KEPT_BYTES;
    }

    /** Removes text from the end, at most {@link #KEPT_BYTES} bytes. */
    void removeLast(int count) {
        length -= count;
    }

    /** Writes out the buffered bytes. {@link #flush} does not, because the library calls it after each family. */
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
        int first = storeDigits(number);
        write(digits, first, digits.length - first);
    }

    /** Writes the number to the end of {@link #digits}. Returns the position of its first digit. */
    private int storeDigits(long number) {
        long rest = number;
        int first = digits.length;
        do {
            long tenth = tenth(rest);
            digits[--first] = (byte) ('0' + (rest - 10 * tenth));
            rest = tenth;
        } while (rest != 0);
        return first;
    }

    /** Divides by ten, mostly by multiplying. The JVM's first compiler calls a slow function to divide a long. */
    private static long tenth(long number) {
        return number <= MAX_UNSIGNED_INT ? (number * TENTH_FACTOR) >>> TENTH_BITS : number / 10;
    }

    /** Appends milliseconds since 1970 as seconds with three decimal places. */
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
        double magnitude = Math.abs(value);
        if (magnitude < EXACT_BELOW && magnitude == (long) magnitude && magnitude != 0) {
            appendDecimal(value < 0, (long) magnitude, 0);
            return;
        }
        double micros = Math.rint(magnitude * MICROS_PER_SECOND);
        if (micros < EXACT_BELOW && micros > 0 && micros / MICROS_PER_SECOND == magnitude) {
            appendDecimal(value < 0, (long) micros, MICROS_DECIMALS);
        } else if (Double.isInfinite(value)) {
            append(value > 0 ? "+Inf" : "-Inf");
        } else {
            append(Double.toString(value));
        }
    }

    /** Appends {@code number}, whose last {@code decimals} digits are decimal places: 2500 with 3 gives 2.5. */
    private void appendDecimal(boolean isNegative, long number, int decimals) throws IOException {
        long rest = number;
        int scale = decimals;
        for (long tenth = tenth(rest); 10 * tenth == rest && rest != 0; tenth = tenth(rest)) {
            rest = tenth; // removes a trailing zero
            scale--;
        }
        int firstDigit = storeDigits(rest);
        int digitCount = digits.length - firstDigit;
        int point = digitCount - scale; // position of the decimal point in the digits
        if (isNegative) {
            append('-');
        }
        if (point < MIN_POINT_POSITION || point > MAX_POINT_POSITION) {
            append((char) digits[firstDigit]);
            append('.');
            appendDigitsOrZero(firstDigit + 1, digitCount - 1);
            append('E');
            if (point < 1) {
                append('-');
            }
            appendWhole(Math.abs(point - 1));
        } else if (point <= 0) {
            append('0');
            append('.');
            appendZeros(-point);
            write(digits, firstDigit, digitCount);
        } else {
            write(digits, firstDigit, Math.min(point, digitCount));
            appendZeros(point - digitCount);
            append('.');
            appendDigitsOrZero(firstDigit + point, digitCount - point);
        }
    }

    private void appendDigitsOrZero(int from, int count) throws IOException {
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
