package io.kubepods.oom.log;

/**
 * A line that the kernel prints in several calls ({@code pr_cont}). It is one record, unless it is longer than 1,024 bytes or
 * another processor prints at the same time. Then the rest is in records of their own with the flag {@code c}, and others may come
 * between.
 */
final class SplitLine {
    /** The largest difference between the sequence numbers of two fragments of one line. */
    private static final int MAX_DISTANCE_RECORDS = 100;

    private static final int MAX_LINE_CHARS = 4 * 1_024;

    private String text = "";
    private long lastSequence;

    /** Returns the line as far as it is known; "" if there is none. */
    String text() {
        return text;
    }

    void start(KmsgRecord record) {
        setUnlessTooLong(record.text(), record);
    }

    /** Appends a fragment. Returns false if no line was started, or the line is too many records ago or too long. */
    boolean append(KmsgRecord fragment) {
        boolean isPartOfLine = !text.isEmpty() && fragment.sequence() - lastSequence <= MAX_DISTANCE_RECORDS;
        setUnlessTooLong(isPartOfLine ? text + fragment.text() : "", fragment);
        return !text.isEmpty();
    }

    private void setUnlessTooLong(String line, KmsgRecord last) {
        text = line.length() <= MAX_LINE_CHARS ? line : "";
        lastSequence = last.sequence();
    }

    void clear() {
        text = "";
    }
}
