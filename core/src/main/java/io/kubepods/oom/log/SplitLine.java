package io.kubepods.oom.log;

/**
 * A line that the kernel prints in several calls ({@code pr_cont}). It is one record, unless it is longer than 1,024 bytes or
 * another processor prints at the same time. Then the rest is in records of their own with the flag {@code c}, and others may come
 * between.
 */
final class SplitLine {
    /** The most records between two fragments. */
    private static final int MAX_DISTANCE = 100;

    private static final int MAX_LENGTH = 4 * 1_024;

    private String text = "";
    private long sequence;

    /** Returns the line as far as it is known; "" if there is none. */
    String text() {
        return text;
    }

    void start(KmsgRecord record) {
        set(record.text(), record);
    }

    /** Returns false if the fragment belongs to no line: none was started, it was too many records ago, or it is too long. */
    boolean append(KmsgRecord fragment) {
        boolean isPart = !text.isEmpty() && fragment.sequence() - sequence <= MAX_DISTANCE;
        set(isPart ? text + fragment.text() : "", fragment);
        return !text.isEmpty();
    }

    private void set(String line, KmsgRecord last) {
        text = line.length() <= MAX_LENGTH ? line : "";
        sequence = last.sequence();
    }

    void clear() {
        text = "";
    }
}
