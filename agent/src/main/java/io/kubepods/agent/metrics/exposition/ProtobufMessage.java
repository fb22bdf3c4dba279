package io.kubepods.agent.metrics.exposition;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Arrays;

/** Builds a short message in protobuf's wire format (protobuf.dev/programming-guides/encoding). */
final class ProtobufMessage {
    private static final int VARINT = 0; // this and the next two are wire types
    private static final int FIXED64 = 1;
    private static final int DELIMITED = 2;
    private static final int MAX_VARINT_BYTES = 10;

    private byte[] bytes = new byte[32];
    private int length;

    /** Returns the bytes of a nested message of this length, with its tag and length. For field numbers 1 to 15. */
    static int nestedLength(int length) {
        int totalBytes = 2 + length;
        for (int rest = length >>> 7; rest != 0; rest >>>= 7) {
            totalBytes++;
        }
        return totalBytes;
    }

    ProtobufMessage clear() {
        length = 0;
        return this;
    }

    ProtobufMessage unsigned(int field, long value) {
        return varint(field << 3 | VARINT).varint(value);
    }

    /** Adds a {@code sint32} or {@code sint64}. */
    ProtobufMessage signed(int field, long value) {
        return unsigned(field, (value << 1) ^ (value >> 63));
    }

    /** Adds a {@code double}. */
    ProtobufMessage decimal(int field, double value) {
        varint(field << 3 | FIXED64);
        reserve(Double.BYTES);
        long bits = Double.doubleToRawLongBits(value);
        for (int i = 0; i < Double.BYTES; i++, bits >>>= 8) {
            bytes[length + i] = (byte) bits;
        }
        length += Double.BYTES;
        return this;
    }

    ProtobufMessage string(int field, String value) {
        byte[] text = value.getBytes(UTF_8);
        return prefix(field, text.length).append(text, text.length);
    }

    /** Adds a {@code google.protobuf.Timestamp}. */
    ProtobufMessage timestamp(int field, long millis) {
        return message(
                field, new ProtobufMessage().unsigned(1, millis / 1_000).unsigned(2, millis % 1_000 * 1_000_000));
    }

    ProtobufMessage message(int field, ProtobufMessage nested) {
        return prefix(field, nested.length).fields(nested);
    }

    /** Adds the other message's fields to this message, without nesting them. */
    ProtobufMessage fields(ProtobufMessage other) {
        return append(other.bytes, other.length);
    }

    /** Adds the tag and the length of a string or nested message. Its {@code count} bytes must follow. */
    ProtobufMessage prefix(int field, int count) {
        return varint(field << 3 | DELIMITED).varint(count);
    }

    /** Adds a number without a tag, at seven bits a byte. For example, 300 becomes 0xAC 0x02. */
    ProtobufMessage varint(long value) {
        reserve(MAX_VARINT_BYTES);
        long rest = value;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            bytes[length++] = (byte) (rest | 0x80);
        }
        bytes[length++] = (byte) rest;
        return this;
    }

    private ProtobufMessage append(byte[] more, int count) {
        reserve(count);
        System.arraycopy(more, 0, bytes, length, count);
        length += count;
        return this;
    }

    private void reserve(int count) {
        if (length + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + count, 2 * bytes.length));
        }
    }

    int length() {
        return length;
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes, length);
    }

    void writeTo(OutputBuffer buffer) throws IOException {
        buffer.write(bytes, 0, length);
    }
}
