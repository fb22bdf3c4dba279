package io.kubepods.agent.server.http;

/**
 * Computes the CRC-32 of two texts from those of each. A checksum is a polynomial over GF(2), and appending a byte multiplies it by
 * x<sup>8</sup>. As in {@link java.util.zip.CRC32}, the highest bit is the coefficient of x<sup>0</sup>.
 */
final class Crc32 {
    private static final int POLYNOMIAL = 0xedb8_8320;
    private static final int ONE = 1 << 31;
    private static final int BYTE = ONE >>> 8; // x^8

    private Crc32() {}

    static int ofBoth(int first, int second, int secondLength) {
        int shift = ONE;
        int power = BYTE;
        for (int rest = secondLength; rest != 0; rest >>>= 1) {
            if ((rest & 1) != 0) {
                shift = product(shift, power);
            }
            power = product(power, power);
        }
        return product(first, shift) ^ second;
    }

    private static int product(int a, int b) {
        int sum = 0;
        int shifted = b;
        for (int rest = a; rest != 0; rest <<= 1) {
            if (rest < 0) {
                sum ^= shifted;
            }
            shifted = (shifted & 1) == 0 ? shifted >>> 1 : (shifted >>> 1) ^ POLYNOMIAL;
        }
        return sum;
    }
}
