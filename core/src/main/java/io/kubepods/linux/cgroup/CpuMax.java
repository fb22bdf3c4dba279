package io.kubepods.linux.cgroup;

/**
 * cpu.max: how much CPU time the cgroup gets in each period (Documentation/admin-guide/cgroup-v2.rst, "CPU Interface
 * Files"; since Linux 4.15).
 *
 * <pre>
 * 20000 100000
 * max 100000
 * </pre>
 *
 * <p>If its period timer cannot keep up, the kernel doubles quota and period together, so only the quotient is the limit.
 */
public final class CpuMax extends InterfaceFile {
    /** A file that could not be read. Must not be changed. */
    public static final CpuMax UNKNOWN = new CpuMax();

    private long quota = Value.ABSENT;
    private long period = Value.ABSENT;

    CpuMax() {}

    /** The quota: microseconds of CPU time in each period; {@link Value#MAX} without a limit. */
    public long quotaMicros() {
        return quota;
    }

    public long periodMicros() {
        return period;
    }

    public boolean hasQuota() {
        return Value.isNumber(quota);
    }

    /** The limit in cores; NaN without one. */
    public double cores() {
        return hasQuota() ? (double) quota / period : Double.NaN;
    }

    @Override
    public void clear() {
        quota = Value.ABSENT;
        period = Value.ABSENT;
    }

    @Override
    public boolean parse(byte[] text, int length) {
        clear();
        int end = endOfLine(text, 0, length);
        int middle = endOfWord(text, 0, end);
        if (end != length - 1 || middle == end) {
            return false;
        }
        long parsedQuota = Value.parseLimit(text, 0, middle);
        long parsedPeriod = Value.parse(text, middle + 1, end);
        if (parsedQuota < 0 || parsedPeriod <= 0) {
            return false;
        }
        quota = parsedQuota;
        period = parsedPeriod;
        return true;
    }
}
