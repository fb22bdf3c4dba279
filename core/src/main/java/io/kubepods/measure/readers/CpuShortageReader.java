package io.kubepods.measure.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.host.HostReader;
import io.kubepods.measure.throttling.ShortageStep;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the seconds in which the node is short of CPU, from cpu.pressure of the root cgroup. On a calm node, that is its only read.
 *
 * <p>The containers' waits are measured from the first shortage until 15 quiet minutes have passed. So the first wait has no estimate.
 */
final class CpuShortageReader {
    private static final Logger log = LoggerFactory.getLogger(CpuShortageReader.class);

    /** Shorter ticks are added up to steps of about a second. */
    private static final long MIN_STEP_NANOS = 950_000_000L;

    /** In a longer step, one long wait cannot be told from many short ones. */
    private static final long MAX_STEP_NANOS = 2_500_000_000L;

    /** Half of the shortest delay that is estimated. */
    private static final double MIN_WAIT_SECONDS = 0.05;

    private enum Step {
        NONE,
        CALM,
        SHORT_OF_CPU
    }

    private final CgroupReader reader;
    private final Cgroup root;
    private final HostReader host;
    private final CgroupSample sample = new CgroupSample();
    private final ShortageStep step = new ShortageStep();
    private Step lastStep = Step.NONE;
    private long lastTime;
    private long lastSome = Value.ABSENT;
    private long lastThrottled;

    CpuShortageReader(CgroupReader reader, Cgroup root, HostReader host) {
        this.reader = reader;
        this.root = root;
        this.host = host;
    }

    /** False if the kernel has no pressure files, as on RHEL without the boot option psi=1. */
    boolean hasPressure() {
        return lastStep == Step.NONE || lastSome != Value.ABSENT;
    }

    boolean isDue(long now) {
        return lastStep == Step.NONE || now - lastTime >= MIN_STEP_NANOS;
    }

    /**
     * Ends a step. Returns null if the node had enough CPU in it and in the step before, whose waits may end in this one.
     * A shortage can be missed if many containers are throttled, because their throttled time is subtracted from the node's pressure.
     *
     * @param throttledMicros of all containers so far, summed over CPUs
     */
    @Nullable
    ShortageStep read(long now, long throttledMicros) {
        reader.readInto(sample, root, CpuPressureReader.PRESSURE, now);
        long some = sample.pressure(CgroupFile.CPU_PRESSURE).someMicros();
        if (lastStep == Step.NONE && some == Value.ABSENT) {
            log.info(
                    "The kernel has no pressure files (PSI), so waits for CPUs and memory are neither measured nor alerted. Boot the node with psi=1 to enable them.");
        }
        boolean isKnown = some != Value.ABSENT && lastSome != Value.ABSENT && now - lastTime <= MAX_STEP_NANOS;
        double seconds = (now - lastTime) / 1e9;
        // Pressure includes throttling, and is an average of the CPUs.
        double throttled = host.cpus() > 0 ? (throttledMicros - lastThrottled) / host.cpus() : 0;
        double waited = isKnown ? Math.max(0, some - lastSome - throttled) / 1e6 : 0;
        boolean isShort = waited >= MIN_WAIT_SECONDS;
        boolean mustRead = isShort || (lastStep == Step.SHORT_OF_CPU && isKnown);
        lastTime = now;
        lastSome = some;
        lastThrottled = throttledMicros;
        lastStep = isShort ? Step.SHORT_OF_CPU : Step.CALM;
        if (!mustRead) {
            return null;
        }
        double stolen = Math.max(host.readStolenSeconds(now), host.waitingByStealTime() * seconds);
        return step.set(seconds, stolen);
    }
}
