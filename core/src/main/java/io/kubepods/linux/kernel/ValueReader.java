package io.kubepods.linux.kernel;

/**
 * Reads pseudo-files into their values, and counts errors. It is not an error if the file does not exist (ENOENT), its process or cgroup is
 * gone (ESRCH, ENODEV), or the cgroup is threaded and lists no processes (EOPNOTSUPP).
 *
 * <p>Used by the thread that holds the sampler's lock.
 */
public final class ValueReader {
    /** The values of one file, with their parser. */
    public interface Values {
        /** Makes every value absent. */
        void clear();

        /**
         * Parses the file's text. Values that are missing in the text become absent.
         *
         * @return false if a part of the text is malformed; only the values of that part are absent
         */
        boolean parse(byte[] text, int length);
    }

    private final KernelFiles files;
    private final ErrorCounts readErrors;
    private final ErrorCounts malformed;
    private final byte[] text = new byte[64 * 1024];

    public ValueReader(KernelFiles files, ErrorCounts readErrors, ErrorCounts malformed) {
        this.files = files;
        this.readErrors = readErrors;
        this.malformed = malformed;
    }

    /** Reads a file. Clears its values if it cannot be read. Returns its length, or the negative errno. */
    public int read(KernelFile file, Values values, long now) {
        int length = readText(file, 0, now);
        if (length < 0) {
            values.clear();
        } else if (!values.parse(text, length)) {
            countMalformed(file, now);
        }
        return length;
    }

    /** Reads from this offset into {@link #text}, and counts errors. Returns the length, or the negative errno. */
    public int readText(KernelFile file, long offset, long now) {
        int length = files.read(file, offset, text);
        countUnlessGone(file, length, now);
        return length;
    }

    public KernelFiles files() {
        return files;
    }

    /** The text that was read last. */
    public byte[] text() {
        return text;
    }

    public void countMalformed(KernelFile file, long now) {
        malformed.count(file.name(), "malformed", file, now);
    }

    /** Counts a negative result of a call as an error, unless it {@linkplain #isGone is an expected one}. */
    public void countUnlessGone(KernelFile file, long result, long now) {
        if (result < 0 && !isGone(result)) {
            readErrors.count(file.name(), Errno.name((int) -result), file, now);
        }
    }

    /** Returns true if the result is one of the four negative errnos that do not count as errors. */
    public static boolean isGone(long result) {
        return result == -Errno.ENOENT
                || result == -Errno.ESRCH
                || result == -Errno.ENODEV
                || result == -Errno.EOPNOTSUPP;
    }
}
