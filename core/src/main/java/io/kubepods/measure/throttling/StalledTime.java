package io.kubepods.measure.throttling;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.linux.cgroup.Value;
import org.jspecify.annotations.Nullable;

/**
 * The time in which a container wanted to run but its own quota or an ancestor's prevented it. Since Linux 6.6 the kernel reports it
 * in cpu.stat.local. On older kernels it is estimated: it grows by the throttled time of the container or of its pod, whichever is
 * larger. The two are not added, because both count the same wait. The value never falls.
 *
 * <p>Newer kernels record only a part of the wait in each of two cgroups with equal quotas. One thread that spins for 20 s with a quota of 20 ms
 * is stopped for 16.0 s. Linux 6.12 counts 13.7 s for the container, 14.1 s for the pod, and 15.8 s in cpu.stat.local.
 * Linux 6.1 counts 15.7 s for both cgroups.
 */
public final class StalledTime {
    private final Counter local = new Counter();
    private final Counter innerLocal = new Counter();
    private final Counter own = new Counter();
    private final Counter innerOwn = new Counter();
    private final Counter pod = new Counter();
    private long sum = Value.ABSENT; // less than any other value

    private long byOwnAndPod;

    /** One counter of one cgroup. It forgets its last value if it has to follow another cgroup. */
    private static final class Counter {
        private @Nullable Cgroup cgroup;
        private long last = Value.ABSENT;
        private boolean hasValue;

        void follow(@Nullable Cgroup which, boolean beganAtZero) {
            if (which != cgroup) {
                cgroup = which;
                last = beganAtZero ? 0 : Value.ABSENT;
            }
        }

        /** Returns the increase since the last read. */
        long increase(long value) {
            if (value == Value.ABSENT) {
                return 0;
            }
            long increase = last == Value.ABSENT ? 0 : value < last ? value : value - last;
            last = value;
            hasValue = true;
            return increase;
        }
    }

    /**
     * Updates the time from the values read last.
     *
     * @param inner crun's second cgroup
     * @param podMicros throttled time of the pod's own quota; {@link Value#ABSENT} if it has none
     */
    public void read(Cgroup scope, @Nullable Cgroup inner, @Nullable Cgroup podCgroup, long podMicros) {
        local.follow(scope, scope.isSeenFromBirth());
        own.follow(scope, scope.isSeenFromBirth());
        innerLocal.follow(inner, inner != null && inner.isSeenFromBirth());
        innerOwn.follow(inner, inner != null && inner.isSeenFromBirth());
        pod.follow(podCgroup, false); // the pod may have been throttled before the container existed
        long before = Math.max(sum, 0);
        readStalled(local(scope), local(inner));
        long throttled = readThrottled(own(scope), own(inner), podMicros);
        byOwnAndPod += Math.min(Math.max(sum, 0) - before, throttled);
    }

    private static long own(@Nullable Cgroup cgroup) {
        return cgroup == null ? Value.ABSENT : cgroup.sample().cpuStat(CpuStat.THROTTLED_USEC);
    }

    private static long local(@Nullable Cgroup cgroup) {
        return cgroup == null ? Value.ABSENT : cgroup.sample().stalledMicros();
    }

    /** Prefers the inner cgroup, because it has the processes. After its first value, the scope's is not used, even if a read fails. */
    private void readStalled(long scopeMicros, long innerMicros) {
        boolean isInner = innerMicros != Value.ABSENT || (innerLocal.cgroup != null && innerLocal.hasValue);
        boolean isFirst = isInner ? !innerLocal.hasValue : !isReported();
        long moreOfScope = local.increase(scopeMicros);
        long moreOfInner = innerLocal.increase(innerMicros);
        long micros = isInner ? innerMicros : scopeMicros;
        if (micros == Value.ABSENT) {
            return;
        }
        // The first value of a cgroup covers its whole life, including the time that was estimated before.
        sum = isFirst ? Math.max(sum, micros) : sum + (isInner ? moreOfInner : moreOfScope);
    }

    /** Returns the increase in throttled time, summed over the scope, the inner cgroup and the pod. */
    private long readThrottled(long ownMicros, long innerMicros, long podMicros) {
        long ofContainer = Math.max(ownMicros, innerMicros);
        long moreOwn = own.increase(ownMicros);
        long moreInner = innerOwn.increase(innerMicros);
        long morePod = pod.increase(podMicros);
        if (isReported()) {
            return moreOwn + moreInner + morePod;
        }
        if (sum != Value.ABSENT) {
            sum += Math.max(Math.max(moreOwn, moreInner), morePod);
        } else if (ofContainer != Value.ABSENT || podMicros != Value.ABSENT) {
            // An older container starts at 0. Its own counter is a little below the previous agent's estimate,
            // and after such a fall Prometheus would add the whole value again.
            sum = Math.max(moreOwn, moreInner);
        }
        return moreOwn + moreInner + morePod;
    }

    /** True if the kernel reports the time in cpu.stat.local. */
    public boolean isReported() {
        return local.hasValue || innerLocal.hasValue;
    }

    /** The part in microseconds that the container's own quota or its pod's may have caused. It never exceeds their throttled time. */
    public long byOwnAndPodMicros() {
        return byOwnAndPod;
    }

    /** The total in microseconds, summed over CPUs; {@link Value#ABSENT} if nothing was read yet. */
    public long micros() {
        return sum;
    }
}
