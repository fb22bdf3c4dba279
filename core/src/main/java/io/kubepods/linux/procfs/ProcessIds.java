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
    private boolean hasOutsideProcess;
    private boolean isWellFormed;
    /** The line so far: its number, {@link #NO_DIGIT} or {@link #MALFORMED}. */
    private long lineValue;

    void clear() {
        size = 0;
        hasOutsideProcess = false;
        lineValue = NO_DIGIT;
        isWellFormed = true;
    }

    /** Parses the next piece of the file. Skips lines that are not a process id; {@link #end} reports them. */
    void parse(byte[] text, int length) {
        for (int at = 0; at < length; at++) {
            int digit = text[at] - '0';
            if (text[at] == '\n') {
                add(lineValue);
                lineValue = NO_DIGIT;
            } else if (digit >= 0 && digit <= 9 && lineValue <= Integer.MAX_VALUE) {
                lineValue = Math.max(0, lineValue) * 10 + digit;
            } else {
                lineValue = MALFORMED;
            }
        }
    }

    /** Ends a file, so that the next one can be added. Returns false if the file had a malformed line. */
    boolean end() {
        boolean wasWellFormed = isWellFormed && lineValue == NO_DIGIT;
        lineValue = NO_DIGIT;
        isWellFormed = true;
        return wasWellFormed;
    }

    private void add(long pid) {
        if (pid == 0) {
            hasOutsideProcess = true;
        } else if (pid == NO_DIGIT || pid > Integer.MAX_VALUE) {
            isWellFormed = false;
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

    /** Returns true if a process was listed as 0, because the agent's pid namespace does not contain it. */
    boolean isOutsideOurNamespace() {
        return hasOutsideProcess;
    }
}
