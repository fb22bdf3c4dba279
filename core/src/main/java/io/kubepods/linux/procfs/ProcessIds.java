package io.kubepods.linux.procfs;

import java.util.Arrays;

/**
 * cgroup.procs: one process id per line, as seen from the reader's pid namespace, or 0 for a process outside it
 * (Documentation/admin-guide/cgroup-v2.rst, "Core Interface Files"). Not sorted.
 *
 * <pre>
 * 4711
 * 4712
 * </pre>
 *
 * <p>The kernel returns the file in pieces of about 4 KiB, which may end in the middle of a number.
 */
final class ProcessIds {
    private static final long NO_DIGIT = -1;
    private static final long MALFORMED = Long.MAX_VALUE;

    private int[] pids = new int[16];
    private int size;
    private boolean outside;
    private boolean wellFormed;
    /** The line so far: its number, {@link #NO_DIGIT} or {@link #MALFORMED}. */
    private long line;

    void clear() {
        size = 0;
        outside = false;
        line = NO_DIGIT;
        wellFormed = true;
    }

    /** Parses the next piece of the file. Skips lines that are not a process id; {@link #end} reports them. */
    void parse(byte[] text, int length) {
        for (int at = 0; at < length; at++) {
            int digit = text[at] - '0';
            if (text[at] == '\n') {
                add(line);
                line = NO_DIGIT;
            } else if (digit >= 0 && digit <= 9 && line <= Integer.MAX_VALUE) {
                line = Math.max(0, line) * 10 + digit;
            } else {
                line = MALFORMED;
            }
        }
    }

    /** Ends a file, so that the next one can be added. Returns false if the file had a malformed line. */
    boolean end() {
        boolean ended = wellFormed && line == NO_DIGIT;
        line = NO_DIGIT;
        wellFormed = true;
        return ended;
    }

    private void add(long pid) {
        if (pid == 0) {
            outside = true;
        } else if (pid == NO_DIGIT || pid > Integer.MAX_VALUE) {
            wellFormed = false;
        } else {
            if (size == pids.length) {
                pids = Arrays.copyOf(pids, size * 2);
            }
            pids[size++] = (int) pid;
        }
    }

    int size() {
        return size;
    }

    int get(int index) {
        return pids[index];
    }

    boolean contains(int pid) {
        for (int i = 0; i < size; i++) {
            if (pids[i] == pid) {
                return true;
            }
        }
        return false;
    }

    /** True if a process was 0, because this agent's pid namespace does not contain it. */
    boolean isOutsideOurNamespace() {
        return outside;
    }
}
