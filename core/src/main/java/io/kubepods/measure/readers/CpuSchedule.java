package io.kubepods.measure.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.CpuUsers;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.readers.CpuReader.PodTrack;
import io.kubepods.measure.readers.CpuReader.Track;
import io.kubepods.measure.throttling.ContentionDelay;
import io.kubepods.measure.throttling.ShortageStep;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Decides when the {@link CpuReader} reads a pod or container. One that may be throttled is read in every tick. Other containers are read in
 * every fifth tick, because only their CPU time is needed. While some wait for a CPU, these and the busy ones are read every second.
 */
final class CpuSchedule {
    private static final int TICKS_PER_TURN = 5;

    /** If ticks are longer than this, everything is read in each: the history needs the CPU time every ten seconds. */
    private static final long SLOW_TICK_NANOS = 2_000_000_000L;

    private final CpuReader reader;
    private final CpuShortageReader shortages;
    private final ServiceCpuReader services;
    private final CpuUsers users;
    private final List<Track> all = new ArrayList<>();
    private final IdentityHashMap<PodState, PodTrack> tracks = new IdentityHashMap<>();
    private final PollSchedule<PodTrack> pods = new PollSchedule<>(TICKS_PER_TURN, this::mayBeThrottled, this::read);
    private final PollSchedule<Track> containers = new PollSchedule<>(TICKS_PER_TURN, this::mayBeThrottled, this::read);
    private boolean isSlow;

    CpuSchedule(CpuReader reader, CpuShortageReader shortages, ServiceCpuReader services, CpuUsers users) {
        this.services = services;
        this.users = users;
        this.shortages = shortages;
        this.reader = reader;
    }

    void add(ContainerState container) {
        Track track = new Track(container);
        trackOf(container.pod()).containers.add(track);
        containers.add(track);
        all.add(track);
    }

    void remove(ContainerState container) {
        List<Track> ofPod = trackOf(container.pod()).containers;
        ofPod.stream().filter(track -> track.container == container).forEach(containers::remove);
        ofPod.removeIf(track -> track.container == container);
        all.removeIf(track -> track.container == container);
    }

    /** Call if one of the pod's cgroups was created or deleted, or a limit was written. */
    void update(PodState pod) {
        PodTrack track = trackOf(pod);
        if (pod.isEmpty()) {
            tracks.remove(pod);
            pods.remove(track);
        } else {
            pods.add(track);
            track.containers.forEach(containers::wake);
        }
    }

    private PodTrack trackOf(PodState pod) {
        return tracks.computeIfAbsent(pod, PodTrack::new);
    }

    void tick(long now, double waitingByStealTime) {
        boolean wasSlow = isSlow;
        isSlow = reader.beginTick(now, waitingByStealTime) > SLOW_TICK_NANOS;
        if (isSlow && !wasSlow) {
            pods.wakeAll();
            containers.wakeAll();
        }
        pods.tick();
        containers.tick();
        if (shortages.isDue(now)) {
            readWaits(now);
        }
    }

    private void readWaits(long now) {
        ShortageStep shortage = shortages.read(now, reader.throttledMicros());
        double longest = 0;
        for (int i = 0; i < all.size(); i++) {
            longest = Math.max(longest, reader.readPressure(all.get(i), shortage));
        }
        double waited = longest >= ContentionDelay.LEAST_SECONDS ? longest : 0;
        users.addWait(now, waited);
        if (users.hasWaits()) {
            for (int i = 0; i < all.size(); i++) {
                reader.readUse(all.get(i), waited);
            }
            services.read(now, waited);
        }
    }

    private void read(PodTrack track) {
        Cgroup cgroup = track.pod.cgroup();
        if (cgroup != null && mayBeThrottled(track)) {
            reader.read(track, cgroup);
        }
    }

    private void read(Track track) {
        reader.read(track, false); // a pod with a quota has already read its containers
    }

    private boolean mayBeThrottled(PodTrack track) {
        Cgroup cgroup = track.pod.cgroup();
        return cgroup == null || track.isNew() || mayHaveQuota(cgroup) || track.hasPeriods(cgroup) || isSlow;
    }

    private boolean mayBeThrottled(Track track) {
        if (track.isKnownSandbox()) {
            return false;
        }
        Cgroup inner = track.container.inner();
        return track.isNew()
                || mayHaveQuota(track.container.cgroup())
                || track.hasPeriods()
                || isSlow
                || (inner != null && reader.hasQuota(inner));
    }

    /** Without inotify, cpu.stat is the only sign of a new quota. */
    private boolean mayHaveQuota(Cgroup cgroup) {
        return !cgroup.isWatched() || reader.hasQuota(cgroup);
    }
}
