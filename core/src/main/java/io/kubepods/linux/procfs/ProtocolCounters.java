package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.InterfaceFile;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * One protocol's counters in /proc/PID/net/snmp or /proc/PID/net/netstat (net/ipv4/proc.c, Linux 6.12): a line of names and a line of
 * numbers. Newer kernels add names anywhere.
 *
 * <pre>
 * Tcp: RtoAlgorithm RtoMin RtoMax MaxConn ActiveOpens PassiveOpens AttemptFails EstabResets CurrEstab InSegs OutSegs RetransSegs InErrs
 * Tcp: 1 200 120000 -1 14 9 1 0 3 60214 60870 12 0
 * </pre>
 */
final class ProtocolCounters implements ValueReader.Values {
    private final byte[] protocol;
    private final byte[][] names;
    private final long[] values;

    /** Takes the names of the wanted counters. They are found fastest if they are in the kernel's order. */
    ProtocolCounters(String protocol, String... names) {
        this.protocol = (protocol + ": ").getBytes(StandardCharsets.US_ASCII);
        this.names = Arrays.stream(names)
                .map(name -> name.getBytes(StandardCharsets.US_ASCII))
                .toArray(byte[][]::new);
        values = new long[names.length];
        clear();
    }

    /** The counter with this position among the constructor's names; {@link Value#ABSENT} if the file did not have it. */
    long get(int index) {
        return values[index];
    }

    @Override
    public void clear() {
        Arrays.fill(values, Value.ABSENT);
    }

    /** Reads both lines word by word. Returns false if they are missing or malformed, or lack a wanted counter. */
    @Override
    public boolean parse(byte[] text, int length) {
        clear();
        int namesStart = 0;
        while (namesStart < length && !InterfaceFile.startsWith(text, namesStart, length, protocol)) {
            namesStart = InterfaceFile.endOfLine(text, namesStart, length) + 1;
        }
        int namesEnd = InterfaceFile.endOfLine(text, namesStart, length);
        int numbersStart = namesEnd + 1;
        if (!InterfaceFile.startsWith(text, numbersStart, length, protocol)) {
            return false;
        }
        int numbersEnd = InterfaceFile.endOfLine(text, numbersStart, length);
        int nameFrom = namesStart + protocol.length;
        int numberFrom = numbersStart + protocol.length;
        int foundCount = 0;
        while (foundCount < names.length && nameFrom < namesEnd && numberFrom < numbersEnd) {
            int nameTo = InterfaceFile.endOfWord(text, nameFrom, namesEnd);
            int numberTo = InterfaceFile.endOfWord(text, numberFrom, numbersEnd);
            int index = InterfaceFile.find(names, foundCount, text, nameFrom, nameTo);
            if (index >= 0) {
                // A number at the end of the text may be incomplete.
                values[index] = numberTo < length ? Value.parse(text, numberFrom, numberTo) : Value.ABSENT;
                if (values[index] < 0) {
                    clear();
                    return false;
                }
                foundCount++;
            }
            nameFrom = nameTo + 1;
            numberFrom = numberTo + 1;
        }
        return foundCount == names.length;
    }
}
