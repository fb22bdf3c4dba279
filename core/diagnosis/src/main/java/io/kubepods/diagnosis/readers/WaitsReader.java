package io.kubepods.diagnosis.readers;

import io.kubepods.diagnosis.readers.Waits.Counter;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.CpuStat;
import io.kubepods.linux.cgroup.MemoryEvents;
import io.kubepods.linux.cgroup.MemoryStat;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.Recheck;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.readers.MemoryReader;
import io.kubepods.measure.readers.PodFiles;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Updates the {@link Waits} of all containers every ten seconds. A pressure file is read if the container has run and
 * its slice has waited, and at least every five minutes. memory.stat is read only if the container has waited for
 * memory or has reached a limit.
 */
final class WaitsReader {
    /** Slightly less than ten seconds, because ticks are never exactly on time. */
    private static final long INTERVAL_NANOS = 9_500_000_000L;

    /**
     * The rise of a slice's pressure at which its containers are read at once, and not within a minute. That pressure
     * averages the busy CPUs (collect_percpu_times of kernel/sched/psi.c). With 50, a wait of 1 s adds this much.
     */
    private static final long MIN_SLICE_WAIT_MICROS = 20_000;

    /** The wait for memory from which memory.stat is read: 1 % of an interval. */
    private static final long MIN_MEMORY_WAIT_MICROS = 100_000;

    private static final double MIN_IO_WAIT_SHARE = 0.05;

    private static final CgroupFile[] MEMORY_PRESSURE = {CgroupFile.MEMORY_PRESSURE};
    private static final CgroupFile[] IO_PRESSURE = {CgroupFile.IO_PRESSURE};
    private static final CgroupFile[] LOCAL_EVENTS = {CgroupFile.MEMORY_EVENTS_LOCAL};
    private static final CgroupFile[] LIMITS = {CgroupFile.MEMORY_MAX, CgroupFile.MEMORY_HIGH};

    private final NodeModel model;
    private final CgroupReader reader;
    private final MemoryReader memories;
    private final long pageSize = PosixFiles.pageSize();
    private final CgroupSample scratch = new CgroupSample();
    private final List<Slice> slices = new ArrayList<>();
    private final List<Track> tracks = new ArrayList<>();
    private boolean hasBegun;
    private long now;

    /** The counters of a slice. Its hits include those of the slices above, whose limits hold for it too. */
    private static final class Slice {
        final Cgroup cgroup;
        private long memoryWait;
        private long ioWait;
        private long hits;

        Slice(Cgroup cgroup) {
            this.cgroup = cgroup;
        }
    }

    /** The last read of one pressure file of a container. */
    private static final class LastRead {
        private boolean exists;
        private long time;
        private long someMicros;
        private long sliceWait;
        private long usageMicros;
        private boolean hadRisen;

        /** Returns true if the file should be read again, given the slice's total wait and the container's CPU time. */
        boolean isDue(long now, long sliceMicros, long usage) {
            long age = now - time;
            if (!exists || age >= Recheck.FIVE_MINUTES) {
                return true;
            }
            // A task must run before it can begin to wait.
            boolean mayWait = someMicros != Value.ABSENT && (usage != usageMicros || hadRisen);
            if (sliceMicros == Value.ABSENT) {
                return mayWait;
            }
            long rise = sliceMicros - sliceWait;
            return mayWait && rise != 0 && (rise >= MIN_SLICE_WAIT_MICROS || age >= Recheck.MINUTE);
        }

        void record(long now, long some, long sliceMicros, long usage) {
            hadRisen = some > someMicros;
            exists = true;
            time = now;
            someMicros = some;
            sliceWait = sliceMicros;
            usageMicros = usage;
        }
    }

    /** This reader's notes about one container. */
    private record Track(ContainerState container, Waits waits, LastRead memory, LastRead io) {}

    WaitsReader(NodeModel model, CgroupReader reader, MemoryReader memories) {
        this.model = model;
        this.reader = reader;
        this.memories = memories;
    }

    /** Starts to track a container. If the agent has seen its birth, it was created after {@code lastTick}. */
    void add(ContainerDiagnostics diagnostics, long lastTick) {
        ContainerState container = diagnostics.container();
        Cgroup pod = container.pod().cgroup();
        boolean isNew = hasBegun && container.cgroup().isSeenFromBirth();
        Waits waits = new Waits(isNew, lastTick);
        if (isNew) { // what its pod and its slice have counted so far is not its own
            Slice slice = sliceOf(container);
            if (pod != null && pod.sample().limitHits() > 0) {
                reader.read(pod, LOCAL_EVENTS, lastTick);
            }
            waits.start(Counter.POD_LIMIT, Reclaims.localEvents(pod, MemoryEvents.MAX));
            waits.start(Counter.HIGH, Reclaims.localEvents(pod, MemoryEvents.HIGH));
            waits.start(Counter.SLICE_LIMIT, slice == null ? Value.ABSENT : readHits(slice.cgroup, lastTick));
        }
        diagnostics.waits = waits;
        tracks.add(new Track(container, waits, new LastRead(), new LastRead()));
    }

    void remove(Cgroup cgroup) {
        tracks.removeIf(track -> track.container.cgroup() == cgroup);
    }

    /** Reads all waits if an interval has ended, and returns true then. Call after memory.events was read. */
    boolean tick(long time) {
        if (hasBegun && time - now < INTERVAL_NANOS) {
            return false;
        }
        hasBegun = true;
        now = time;
        readSlices();
        for (int i = 0; i < tracks.size(); i++) {
            Track track = tracks.get(i);
            if (!track.container.isSandbox()) {
                read(track);
            }
        }
        return true;
    }

    /** Reads io.pressure of a container that was just found, so that checks can use the kernel's own average. */
    void readWithoutHistory(ContainerDiagnostics diagnostics, long time) {
        if (!diagnostics.container().isSandbox() && !diagnostics.waits.hasHistory()) {
            reader.read(diagnostics.container().cgroup(), IO_PRESSURE, time);
        }
    }

    /** True if a container has waited for I/O in 5 % of the last minute, which is half of what makes a problem. */
    boolean doesAnyWaitForIo() {
        for (int i = 0; i < tracks.size(); i++) {
            if (tracks.get(i).waits.minute().share(Counter.IO_WAIT) >= MIN_IO_WAIT_SHARE) {
                return true;
            }
        }
        return false;
    }

    private void readSlices() {
        List<Cgroup> all = model.slices();
        while (slices.size() > all.size()) {
            slices.removeLast();
        }
        for (int i = 0; i < all.size(); i++) {
            Cgroup cgroup = all.get(i);
            if (i == slices.size()) {
                slices.add(new Slice(cgroup));
            } else if (slices.get(i).cgroup != cgroup) {
                slices.set(i, new Slice(cgroup));
            }
            Slice slice = slices.get(i);
            slice.memoryWait = readSomeMicros(cgroup, MEMORY_PRESSURE);
            slice.ioWait = readSomeMicros(cgroup, IO_PRESSURE);
            slice.hits = readHits(cgroup, now);
        }
    }

    /** Returns how often memory.max was reached by this slice and the slices above it. */
    private long readHits(Cgroup slice, long time) {
        reader.read(slice, LOCAL_EVENTS, time);
        Cgroup above = slice.role() == CgroupName.Role.QOS ? slice.parent() : null;
        return Reclaims.localEvents(slice, MemoryEvents.MAX) + (above == null ? 0 : readHits(above, time));
    }

    private long readSomeMicros(Cgroup cgroup, CgroupFile[] pressure) {
        reader.readInto(scratch, cgroup, pressure, now);
        return scratch.pressure(pressure[0]).someMicros();
    }

    /** Returns the slice of the container's pod; null if the container is outside the kubelet's tree. */
    private @Nullable Slice sliceOf(ContainerState container) {
        Cgroup pod = container.cgroup().parent();
        for (int i = 0; pod != null && i < slices.size(); i++) {
            if (slices.get(i).cgroup == pod.parent()) {
                return slices.get(i);
            }
        }
        return null;
    }

    private void read(Track track) {
        ContainerState container = track.container;
        Waits waits = track.waits;
        Cgroup cgroup = container.cgroup();
        Slice slice = sliceOf(container);
        boolean isLimitRaised = waits.lastShortage()
                .isBelow(container.limit(CgroupFile.MEMORY_MAX), Reclaims.podLimit(container, CgroupFile.MEMORY_MAX));
        waits.next(now);
        if (readIfDue(cgroup, track.io, slice == null ? Value.ABSENT : slice.ioWait, IO_PRESSURE)) {
            waits.set(Counter.IO_WAIT, scratch.pressure(CgroupFile.IO_PRESSURE).fullMicros());
        }
        long waitedMicros = 0;
        if (readIfDue(cgroup, track.memory, slice == null ? Value.ABSENT : slice.memoryWait, MEMORY_PRESSURE)) {
            waitedMicros = waits.set(
                    Counter.MEMORY_WAIT,
                    scratch.pressure(CgroupFile.MEMORY_PRESSURE).fullMicros());
        }
        waits.set(Counter.SLICE_LIMIT, slice == null ? Value.ABSENT : slice.hits);
        if (recordHits(container, waits) > 0 || waitedMicros >= MIN_MEMORY_WAIT_MICROS) {
            readMemory(container, waits);
        } else {
            waits.set(Counter.RECLAIMED, Value.ABSENT);
            waits.set(Counter.REFAULTED, Value.ABSENT);
            waits.set(Counter.SWAPPED_IN, Value.ABSENT);
        }
        if (isLimitRaised) {
            waits.forgetShortage(); // also that of this interval, which began under the old limit
        }
    }

    /** Reads the pressure file into {@link #scratch} if it may have changed, and returns true then. */
    private boolean readIfDue(Cgroup cgroup, LastRead last, long sliceWait, CgroupFile[] pressure) {
        long usage = cgroup.sample().cpuStat(CpuStat.USAGE_USEC);
        if (!last.isDue(now, sliceWait, usage)) {
            return false;
        }
        last.record(now, readSomeMicros(cgroup, pressure), sliceWait, usage);
        return true;
    }

    /** Returns how often the container or its pod has reached a limit in this interval. */
    private long recordHits(ContainerState container, Waits waits) {
        Cgroup pod = container.pod().cgroup();
        CgroupSample sample = container.cgroup().sample();
        if (pod != null && pod.sample().limitHits() > 0) {
            reader.readLocalEvents(pod, now);
        }
        long allHits = Math.max(0, sample.memoryEvents(MemoryEvents.MAX));
        if (allHits > 0) {
            reader.readLocalEvents(container.cgroup(), now);
            if (container.inner() != null) {
                reader.readLocalEvents(container.inner(), now);
            }
        }
        long ownHits = Math.max(0, container.localEvents(MemoryEvents.MAX));
        long high = Math.max(0, sample.memoryEvents(MemoryEvents.HIGH)) + Reclaims.localEvents(pod, MemoryEvents.HIGH);
        return waits.set(Counter.OWN_LIMIT, ownHits)
                + waits.set(Counter.INNER_LIMIT, Math.max(0, allHits - ownHits))
                + waits.set(Counter.POD_LIMIT, Reclaims.localEvents(pod, MemoryEvents.MAX))
                + waits.set(Counter.HIGH, high);
    }

    private void readMemory(ContainerState container, Waits waits) {
        if (!memories.readInto(scratch, container, now)) {
            return;
        }
        waits.set(Counter.RECLAIMED, bytes(MemoryStat.PGSTEAL));
        waits.set(Counter.REFAULTED, bytes(MemoryStat.WORKINGSET_REFAULT_FILE) + bytes(MemoryStat.WORKINGSET_REFAULT));
        waits.set(Counter.SWAPPED_IN, bytes(MemoryStat.WORKINGSET_REFAULT_ANON));
        PodFiles.read(reader, container.pod(), LIMITS, now);
        Waits.LastShortage shortage = waits.lastShortage();
        shortage.record(
                scratch.single(CgroupFile.MEMORY_CURRENT),
                Reclaims.cache(scratch),
                container.limit(CgroupFile.MEMORY_MAX),
                Reclaims.podLimit(container, CgroupFile.MEMORY_MAX),
                Reclaims.high(container));
    }

    private long bytes(MemoryStat pages) {
        return pageSize * Math.max(0, scratch.memoryStat(pages));
    }
}
