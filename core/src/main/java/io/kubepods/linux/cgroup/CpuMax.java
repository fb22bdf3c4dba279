package io.kubepods.linux.cgroup;

/**
 * cpu.max: how much CPU time the cgroup gets in each period (Documentation/admin-guide/cgroup-v2.rst, "CPU Interface
 * Files"; since Linux 4.15).
 *
 * <pre>
 * 20000 100000      20 ms in each period of 100 ms, or 0.2 cores
 * max 100000        no limit
 * </pre>
 *
 * <p>If its period timer cannot keep up, the kernel doubles quota and period together, so only the quotient is the limit.
 */
public final class CpuMax extends InterfaceFile {
    /** Stands for a file that could not be read. Must not be changed. */
    public static final CpuMax UNKNOWN = new CpuMax();

    private long quotaMicros = Value.ABSENT;
    private long periodMicros = Value.ABSENT;

    CpuMax() {}

    /** The quota: microseconds of CPU time in each period; {@link Value#MAX} without a limit. */
    public long quotaMicros() {
        return quotaMicros;
    }

    public long periodMicros() {
        return periodMicros;
    }

    public boolean hasQuota() {
        return Value.isNumber(quotaMicros);
    }

    /** The limit in cores; NaN without one. */
    public double cores() {
        return hasQuota() ? (double) quotaMicros / periodMicros : Double.NaN;
    }

    @Override
    public void clear() {
        quotaMicros = Value.ABSENT;
        periodMicros = Value.ABSENT;
    }

    @Override
    public boolean parse(byte[] text, int length) {
        clear();
        int end = endOfLine(text, 0, length);
        int quotaEnd = endOfWord(text, 0, end);
        if (end != length - 1 || quotaEnd == end) {
            return false;
        }
        long parsedQuota = Value.parseLimit(text, 0, quotaEnd);
        long parsedPeriod = Value.parse(text, quotaEnd + 1, end);
        if (parsedQuota < 0 || parsedPeriod <= 0) {
            return false;
        }
        quotaMicros = parsedQuota;
        periodMicros = parsedPeriod;
        return true;
    }
}
