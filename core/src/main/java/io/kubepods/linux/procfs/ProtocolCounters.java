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

    /** @param names in the kernel's order, in which they are found faster */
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

    /** Returns false if the protocol's lines are missing or malformed. */
    @Override
    public boolean parse(byte[] text, int length) {
        clear();
        int line = 0;
        while (line < length && !InterfaceFile.startsWith(text, line, length, protocol)) {
            line = InterfaceFile.endOfLine(text, line, length) + 1;
        }
        int nameEnd = InterfaceFile.endOfLine(text, line, length);
        int numbers = nameEnd + 1;
        if (!InterfaceFile.startsWith(text, numbers, length, protocol)) {
            return false;
        }
        int end = InterfaceFile.endOfLine(text, numbers, length);
        int name = line + protocol.length;
        int number = numbers + protocol.length;
        int found = 0;
        while (found < names.length && name < nameEnd && number < end) {
            int nameTo = InterfaceFile.endOfWord(text, name, nameEnd);
            int numberTo = InterfaceFile.endOfWord(text, number, end);
            int index = InterfaceFile.find(names, found, text, name, nameTo);
            if (index >= 0) {
                // A number at the end of the text may be incomplete.
                values[index] = numberTo < length ? Value.parse(text, number, numberTo) : Value.ABSENT;
                if (values[index] < 0) {
                    clear();
                    return false;
                }
                found++;
            }
            name = nameTo + 1;
            number = numberTo + 1;
        }
        return found == names.length;
    }
}
