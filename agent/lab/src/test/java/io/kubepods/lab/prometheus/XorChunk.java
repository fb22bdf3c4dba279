package io.kubepods.lab.prometheus;

import java.io.ByteArrayOutputStream;

/** Encodes samples with equal distances as Prometheus does (tsdb/docs/format/chunks.md, 2.42). */
final class XorChunk {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    /** The bits of the next byte, after a leading 1. */
    private int pending = 1;

    private int leading = Long.SIZE;
    private int trailing;

    private XorChunk() {}

    static byte[] of(long firstMillis, long stepMillis, double[] values) {
        XorChunk chunk = new XorChunk();
        chunk.bits(values.length, Short.SIZE);
        signed(chunk.bytes, firstMillis);
        chunk.bits(Double.doubleToLongBits(values[0]), Long.SIZE);
        for (int i = 1; i < values.length; i++) {
            if (i == 1) {
                unsigned(chunk.bytes, stepMillis);
            } else {
                chunk.bits(0, 1); // the same distance
            }
            chunk.difference(Double.doubleToLongBits(values[i]) ^ Double.doubleToLongBits(values[i - 1]));
        }
        chunk.bits(0, Byte.SIZE - 1);
        return chunk.bytes.toByteArray();
    }

    private void difference(long xor) {
        if (xor == 0) {
            bits(0, 1);
            return;
        }
        if (Long.numberOfLeadingZeros(xor) >= leading && Long.numberOfTrailingZeros(xor) >= trailing) {
            bits(0b10, 2);
        } else {
            leading = Math.min(31, Long.numberOfLeadingZeros(xor));
            trailing = Long.numberOfTrailingZeros(xor);
            bits(0b11, 2);
            bits(leading, 5);
            bits(Long.SIZE - leading - trailing, 6);
        }
        bits(xor >>> trailing, Long.SIZE - leading - trailing);
    }

    private void bits(long value, int count) {
        for (int bit = count - 1; bit >= 0; bit--) {
            pending = (pending << 1) | (int) ((value >>> bit) & 1);
            if (pending > 0xff) {
                bytes.write(pending);
                pending = 1;
            }
        }
    }

    /** Writes Go's uvarint. */
    static void unsigned(ByteArrayOutputStream out, long value) {
        long rest = value;
        for (; rest > 0x7f; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
    }

    /** Writes Go's varint. */
    static void signed(ByteArrayOutputStream out, long value) {
        unsigned(out, (value << 1) ^ (value >> 63));
    }
}
