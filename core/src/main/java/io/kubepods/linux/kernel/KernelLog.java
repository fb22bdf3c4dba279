package io.kubepods.linux.kernel;

/** Reads the records of the kernel log. Tests replace this interface. */
@FunctionalInterface
public interface KernelLog {
    /** The highest length of a record in bytes. The kernel's buffer for a record has 8 KiB (2 KiB since Linux 6.x). */
    int LONGEST_RECORD = 8 * 1024;

    /**
     * Reads the next record, without waiting for it.
     *
     * @param into room for {@link #LONGEST_RECORD}
     * @return the number of bytes in {@code into}, or the negative errno: -{@link Errno#EAGAIN} if there is no new record,
     *     -{@link Errno#EPIPE} if records were overwritten before they were read, -{@link Errno#EINVAL} if the record was longer than
     *     {@code into}. After the last two, the next call returns the next record.
     */
    int next(byte[] into);
}
