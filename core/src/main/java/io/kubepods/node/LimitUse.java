package io.kubepods.node;

import io.kubepods.cgroup.CgroupFile;
import io.kubepods.cgroup.CgroupSample;
import io.kubepods.cgroup.Value;

/** Computes the used share of a limit, from 0 to 1, and decides whether it is a problem. */
public final class LimitUse {
    private static final double OFTEN_THROTTLED = 0.05;
    private static final double NEAR_LIMIT = 0.9;
    private static final double MUCH_WAITING = 0.1;
    private static final double MUCH_CONTENTION = 0.25;

    private LimitUse() {}

    /** Divides the used amount by its limit. Returns NaN if one of them is unknown, or without a limit. */
    public static double share(long used, long limit) {
        return used >= 0 && limit > 0 && limit != Value.MAX ? (double) used / limit : Double.NaN;
    }

    /** True if the used share is so high that the limit may soon be reached. */
    public static boolean isNear(double share) {
        return share >= NEAR_LIMIT;
    }

    /** @param ratio share of periods that ended throttled */
    public static boolean isOftenThrottled(double ratio) {
        return ratio >= OFTEN_THROTTLED;
    }

    /** @param share of the time in which a container waited for CPUs that others used */
    public static boolean isCrowdedOut(double share) {
        return share >= MUCH_CONTENTION;
    }

    /** The share of the last minute in which all tasks of a cgroup waited for a resource; 0 if it is too small to matter. */
    public static double waiting(CgroupSample sample, CgroupFile pressure) {
        double share = sample.pressure(pressure).fullLastMinute();
        return share >= MUCH_WAITING ? share : 0;
    }
}
