package io.kubepods.measure.readers;

import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.throttling.NeighbourWaits;
import io.kubepods.measure.throttling.ShortageStep;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long containers wait for CPUs that others use. It reads each container's cpu.pressure every ten seconds.
 *
 * <p>While the node is short of CPU, it also reads once a second, but only the containers that have recently waited.
 */
final class CpuPressureReader {
    static final CgroupFile[] PRESSURE = {CgroupFile.CPU_PRESSURE};

    /** Slightly less than ten seconds, because ticks are never exactly on time. */
    private static final long INTERVAL_NANOS = 9_500_000_000L;

    private final CgroupReader reader;
    private final CpuShortageReader shortages;
    private final CgroupSample sample = new CgroupSample();
    private final List<Track> tracks = new ArrayList<>();
    private double longestWaitSeconds = Double.NaN;

    /** One container, and the start of its current interval of ten seconds. */
    private static final class Track {
        private final ContainerState container;
        private boolean hasInterval;
        private long intervalStart;

        Track(ContainerState container) {
            this.container = container;
        }

        boolean isIntervalOver(long now) {
            return !hasInterval || now - intervalStart >= INTERVAL_NANOS;
        }

        void startInterval(long now) {
            hasInterval = true;
            intervalStart = now;
        }
    }

    CpuPressureReader(CgroupReader reader, CpuShortageReader shortages) {
        this.reader = reader;
        this.shortages = shortages;
    }

    void add(ContainerState container) {
        tracks.add(new Track(container));
    }

    void remove(ContainerState container) {
        tracks.removeIf(track -> track.container == container);
    }

    /**
     * Reads the pressure that is due. Call after the containers' throttled time was read, which is subtracted from it.
     *
     * @param throttledMicros the throttled time of all containers so far, summed over CPUs
     */
    void tick(long now, long throttledMicros) {
        longestWaitSeconds = Double.NaN;
        if (!shortages.isDue(now)) {
            return;
        }
        ShortageStep shortage = shortages.read(now, throttledMicros);
        double longestSeconds = 0;
        for (int i = 0; i < tracks.size(); i++) {
            longestSeconds = Math.max(longestSeconds, readIfDue(tracks.get(i), shortage, now));
        }
        longestWaitSeconds = longestSeconds;
    }

    double longestWait() {
        return longestWaitSeconds;
    }

    /**
     * Reads the pressure if it is due. Returns the seconds that the container waited in this step of a shortage, or 0.
     *
     * @param shortage null if the node has enough CPU
     */
    private double readIfDue(Track track, @Nullable ShortageStep shortage, long now) {
        if (UsageReader.isKnownSandbox(track.container)) {
            return 0;
        }
        if (shortage != null && track.container.cpu().neighbours().hasWaited()) {
            return read(track, shortage, now);
        }
        return track.isIntervalOver(now) ? read(track, /* shortage= */ null, now) : 0;
    }

    /** Reads cpu.pressure into the container's waits. Returns its wait in this step of a shortage, in seconds. */
    private double read(Track track, @Nullable ShortageStep shortage, long now) {
        ContainerState container = track.container;
        NeighbourWaits waits = container.cpu().neighbours();
        reader.readInto(sample, container.cgroup(), PRESSURE, now);
        long fullMicros = sample.pressure(CgroupFile.CPU_PRESSURE).fullMicros();
        if (track.isIntervalOver(now)) {
            track.startInterval(now);
            long throttledMicros = Math.max(0, container.throttling().stalled().micros());
            waits.contention().add(now, fullMicros, throttledMicros, container.usageMicros());
        }
        long weight = container.cgroup().sample().single(CgroupFile.CPU_WEIGHT); // from the last scrape
        return waits.addPressure(now, container.hasQuotaAbovePod() ? Value.ABSENT : fullMicros, weight, shortage);
    }
}
