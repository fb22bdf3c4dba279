package io.kubepods.measure;

import io.kubepods.linux.cgroup.Value;

/** Computes the used share of a limit, from 0 to 1, and decides whether it is a problem. */
public final class LimitUse {
    private static final double NEAR_LIMIT_SHARE = 0.9;
    private static final double CROWDED_OUT_SHARE = 0.25;

    private LimitUse() {}

    /** Divides the used amount by its limit. Returns NaN if one of them is unknown, or without a limit. */
    public static double share(long used, long limit) {
        return used >= 0 && limit > 0 && limit != Value.MAX ? (double) used / limit : Double.NaN;
    }

    /** True if the used share is so high that the limit may soon be reached. */
    public static boolean isNear(double share) {
        return share >= NEAR_LIMIT_SHARE;
    }

    /** Returns true if a container suffers from waiting for this share of the time, for CPUs that others used. */
    public static boolean isCrowdedOut(double share) {
        return share >= CROWDED_OUT_SHARE;
    }
}
