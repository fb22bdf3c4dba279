package io.kubepods.linux.procfs;

import io.kubepods.linux.cgroup.InterfaceFile;
import io.kubepods.linux.cgroup.Value;
import java.nio.charset.StandardCharsets;

/**
 * The lines of /proc/PID/status that identify a container's first process (Documentation/filesystems/proc.rst, "Process-Specific
 * Subdirectories").
 *
 * <pre>
 * Name:	java
 * PPid:	4690
 * NSpid:	4711	1
 * </pre>
 *
 * @param innermostPid the last number of NSpid: the pid in the process's own namespace
 * @param namespaces how many numbers NSpid has, one for each level of pid namespaces from that of /proc down
 */
record ProcessStatus(String name, int parentPid, int innermostPid, int namespaces) {
    /** Stands for a number whose line is missing or malformed. */
    static final int UNKNOWN = -1;

    static final byte[] NAME = "Name:\t".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PARENT = "PPid:\t".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NAMESPACE_PIDS = "NSpid:\t".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_DIGITS = 9;

    static ProcessStatus parse(byte[] text, int length) {
        String name = "";
        int parent = UNKNOWN;
        int innermost = UNKNOWN;
        int namespaces = 0;
        // Text after the last newline is an incomplete line.
        for (int line = 0, end; (end = InterfaceFile.endOfLine(text, line, length)) < length; line = end + 1) {
            if (InterfaceFile.startsWith(text, line, end, NAME)) {
                name = new String(text, line + NAME.length, end - line - NAME.length, StandardCharsets.UTF_8);
            } else if (InterfaceFile.startsWith(text, line, end, PARENT)) {
                parent = lastNumber(text, end);
            } else if (InterfaceFile.startsWith(text, line, end, NAMESPACE_PIDS)) {
                innermost = lastNumber(text, end);
                namespaces = 0;
                for (int at = line; at < end; at++) {
                    namespaces += text[at] == '\t' ? 1 : 0;
                }
            }
        }
        return new ProcessStatus(name, parent, innermost, namespaces);
    }

    /** The number after the last tab of the line that ends here. */
    private static int lastNumber(byte[] text, int end) {
        int from = end;
        while (text[from - 1] != '\t') {
            from--;
        }
        long number = Value.parse(text, from, end);
        return number < 0 || end - from > MAX_DIGITS ? UNKNOWN : (int) number;
    }

    /** True if all lines were found that are needed to identify the first process. */
    boolean isComplete() {
        return parentPid != UNKNOWN && innermostPid != UNKNOWN;
    }

    /** True for the first process of a pid namespace below this agent's. */
    boolean isInit() {
        return innermostPid == 1 && namespaces > 1;
    }
}
