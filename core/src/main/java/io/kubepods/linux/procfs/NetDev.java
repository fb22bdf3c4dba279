package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.InterfaceFile;
import io.kubepods.linux.cgroup.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The network interfaces in /proc/PID/net/dev (net/core/net-procfs.c, Linux 6.12), without those that cAdvisor leaves out.
 *
 * <pre>
 * Inter-|   Receive                                                |  Transmit
 *  face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed
 *   eth0:  116840    1131    0    0    0     0          0         0   105282    1023    0    0    0     0       0          0
 * </pre>
 *
 * <p>The kernel returns the file in pieces of about 4 KiB, which end with a line.
 */
public final class NetDev {
    /** The counters that are kept, with their column. */
    public enum Counter {
        RECEIVED_BYTES(0),
        RECEIVED_PACKETS(1),
        RECEIVE_ERRORS(2),
        RECEIVE_DROPS(3),
        SENT_BYTES(8),
        SENT_PACKETS(9),
        SEND_ERRORS(10),
        SEND_DROPS(11);

        private final int column;

        Counter(int column) {
            this.column = column;
        }
    }

    private static final Counter[] COUNTERS = Counter.values();
    private static final int COLUMNS = 16;
    private static final int MAX_LINE_BYTES = 512;

    /** cAdvisor leaves out interfaces whose names begin like this: loopback, and the node's ends of containers' interfaces. */
    private static final String[] LEFT_OUT_PREFIXES = {"lo", "veth", "docker", "nerdctl"};

    /** One network interface, with the counters of the last read. */
    public static final class Interface {
        private final String name;
        private final byte[] nameBytes;
        private final long[] counters = new long[COUNTERS.length];
        private boolean isSeen;

        private Interface(String name, byte[] nameBytes) {
            this.name = name;
            this.nameBytes = nameBytes;
        }

        public String name() {
            return name;
        }

        public long get(Counter counter) {
            return counters[counter.ordinal()];
        }
    }

    private final int maxInterfaces;
    private final List<Interface> known = new ArrayList<>(1);
    private final long[] columns = new long[COLUMNS];
    private List<Interface> interfaces = List.of();

    /** Keeps at most this many interfaces, because a pod can create any number. */
    NetDev(int maxInterfaces) {
        this.maxInterfaces = maxInterfaces;
    }

    /** The most bytes to read from the file. */
    int maxBytes() {
        return maxInterfaces * MAX_LINE_BYTES;
    }

    /** The interfaces of the last read. The list is replaced only if an interface was added or removed. */
    public List<Interface> interfaces() {
        return interfaces;
    }

    /** Begins a read of the file, by marking all interfaces as not seen. Call before the first piece. */
    void begin() {
        for (int i = 0; i < known.size(); i++) {
            known.get(i).isSeen = false;
        }
    }

    /** Parses a piece. Returns false if a line is malformed; its interface is left out. */
    boolean parse(byte[] text, int length) {
        boolean isWellFormed = true;
        int expectedIndex = 0;
        for (int line = 0; line < length; ) {
            int end = InterfaceFile.endOfLine(text, line, length);
            int from = InterfaceFile.skipBlanks(text, line, end);
            int colon = InterfaceFile.indexOf(':', text, from, end);
            if (colon < end) { // the two header lines have no colon
                if (end == length || colon == from || !parseColumns(text, colon + 1, end)) {
                    isWellFormed = false;
                } else if (!isLeftOut(text, from, colon)) {
                    expectedIndex = storeInterface(expectedIndex, text, from, colon);
                }
            }
            line = end + 1;
        }
        return isWellFormed;
    }

    /** Ends a read, and drops the interfaces that were not seen. Returns true if {@link #interfaces} is a new list. */
    boolean end() {
        boolean isNew = known.removeIf(each -> !each.isSeen) || known.size() > interfaces.size();
        if (isNew) {
            interfaces = List.copyOf(known);
        }
        return isNew;
    }

    /** Parses a line's numbers into {@link #columns}. Returns false unless there are exactly 16 valid ones. */
    private boolean parseColumns(byte[] text, int from, int end) {
        int at = InterfaceFile.skipBlanks(text, from, end);
        int count = 0;
        for (; at < end && count < COLUMNS; count++) {
            int to = InterfaceFile.endOfWord(text, at, end);
            columns[count] = Value.parse(text, at, to);
            if (columns[count] < 0) {
                return false;
            }
            at = InterfaceFile.skipBlanks(text, to, end);
        }
        return count == COLUMNS && at == end;
    }

    private static boolean isLeftOut(byte[] text, int from, int to) {
        for (String prefix : LEFT_OUT_PREFIXES) {
            int end = Math.min(to, from + prefix.length());
            int at = from;
            while (at < end && (text[at] | 0x20) == prefix.charAt(at - from)) { // in lower case
                at++;
            }
            if (at == from + prefix.length()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Stores the columns of an interface. The kernel can list one twice if the interfaces change between two pieces. The first line then counts.
     *
     * @param expected the interface's index if nothing has changed
     * @return the expected index of the next one
     */
    private int storeInterface(int expected, byte[] text, int from, int to) {
        int count = known.size();
        for (int i = 0, at = expected; i < count; i++, at++) {
            if (at >= count) {
                at -= count;
            }
            Interface each = known.get(at);
            if (Arrays.equals(each.nameBytes, 0, each.nameBytes.length, text, from, to)) {
                if (!each.isSeen) {
                    storeCounters(each);
                }
                return at + 1;
            }
        }
        if (count < maxInterfaces) {
            String name = new String(text, from, to - from, StandardCharsets.UTF_8);
            if (name.indexOf('\uFFFD') < 0) { // otherwise two interfaces could have the same label
                Interface found = new Interface(name, Arrays.copyOfRange(text, from, to));
                known.add(found);
                storeCounters(found);
            }
        }
        return known.size();
    }

    private void storeCounters(Interface each) {
        each.isSeen = true;
        for (Counter counter : COUNTERS) {
            each.counters[counter.ordinal()] = columns[counter.column];
        }
    }
}
