package io.kubepods.oom.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kubepods.linux.cgroup.InterfaceFile;
import io.kubepods.linux.cgroup.Value;

/**
 * One record of /dev/kmsg (Documentation/ABI/testing/dev-kmsg): priority, sequence number, microseconds since boot, flags, and
 * fields that later kernels add. The text follows the semicolon. The lines after it are the record's properties, which are ignored.
 *
 * <pre>
 * 6,392,4393760,-,caller=T9694;oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),…
 * 4,393,4393801,-;usb 1-1: reset
 *  SUBSYSTEM=usb
 * </pre>
 *
 * <p>The text is escaped: see {@link EscapedText}. The object is reused for all records.
 */
final class KmsgRecord {
    /** The number of log levels in each facility. The kernel has facility 0, which user space cannot use. */
    private static final int LEVELS = 8;

    private byte[] bytes = {};
    private long priority;
    private long sequence;
    private long timestampUsec;
    private boolean isFragment;

    private int textStart;
    private int textEnd;

    /** Parses the first {@code length} bytes and keeps a reference to them. Returns false if they are no complete record. */
    boolean parse(byte[] record, int length) {
        bytes = record;
        textStart = 0;
        textEnd = 0;
        int lineEnd = InterfaceFile.endOfLine(record, 0, length);
        int priorityEnd = InterfaceFile.indexOf(',', record, 0, lineEnd);
        int sequenceEnd = InterfaceFile.indexOf(',', record, priorityEnd + 1, lineEnd);
        int timestampEnd = InterfaceFile.indexOf(',', record, sequenceEnd + 1, lineEnd);
        int headerEnd = InterfaceFile.indexOf(';', record, timestampEnd + 1, lineEnd);
        boolean hasWholeHeader = headerEnd < lineEnd && headerEnd != timestampEnd + 1;
        if (lineEnd == length || !hasWholeHeader) { // a complete record has a newline
            return false;
        }
        priority = Value.parse(record, 0, priorityEnd);
        sequence = Value.parse(record, priorityEnd + 1, sequenceEnd);
        timestampUsec = Value.parse(record, sequenceEnd + 1, timestampEnd);
        isFragment = record[timestampEnd + 1] == 'c';
        if (priority < 0 || sequence < 0 || timestampUsec < 0) {
            return false;
        }
        textStart = headerEnd + 1;
        textEnd = lineEnd;
        return true;
    }

    long priority() {
        return priority;
    }

    /** Returns the record's sequence number, which counts the records since boot. */
    long sequence() {
        return sequence;
    }

    /** Time since boot without suspend. Close to CLOCK_MONOTONIC, but not equal. */
    long timestampUsec() {
        return timestampUsec;
    }

    /** True if the text continues a line from another record. Other records may be between the two. */
    boolean isFragment() {
        return isFragment;
    }

    /** Returns false for a record from a process. A container with access to /dev/kmsg can write any text. */
    boolean isFromKernel() {
        return priority < LEVELS;
    }

    /** Returns true if the text contains the word. Allocates nothing. */
    boolean contains(String word) {
        for (int at = textStart; at + word.length() <= textEnd; at++) {
            int matchedChars = 0;
            while (matchedChars < word.length() && bytes[at + matchedChars] == word.charAt(matchedChars)) {
                matchedChars++;
            }
            if (matchedChars == word.length()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the text, without the newline. */
    String text() {
        return new String(bytes, textStart, textEnd - textStart, ISO_8859_1);
    }
}
