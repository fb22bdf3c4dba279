package io.kubepods.node;

import io.kubepods.cgroup.Cgroup;
import io.kubepods.cgroup.CgroupFile;
import io.kubepods.cgroup.CgroupName;
import io.kubepods.cgroup.CgroupReader;
import io.kubepods.cgroup.CgroupSample;
import io.kubepods.cgroup.MemoryStat;
import io.kubepods.cgroup.Value;
import io.kubepods.history.MemoryHistory;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records the working sets of containers, pods and system services: every second if one is new, growing or near its limit, and otherwise every
 * ten seconds. It usually reads only memory.current, because memory.stat costs twenty times as much.
 */
public final class MemoryHistories {
    private static final long SECOND = 1_000_000_000L;
    private static final int CALM_SECONDS = 10;
    /** How long a cgroup is read every second after it has grown. */
    private static final long ALERT_NANOS = 15 * SECOND;

    private static final long MAX_STAT_AGE_NANOS = 60 * SECOND;
    private static final int STATS_PER_TICK = 64;
    /** A privileged pod can create any number. */
    private static final int MAX_SERVICES = 128;

    private static final long MIN_CHANGE_BYTES = 1 << 20;
    private static final CgroupFile[] USAGE = {CgroupFile.MEMORY_CURRENT};
    private static final CgroupFile[] STAT = {CgroupFile.MEMORY_STAT};

    private final CgroupReader reader;
    private final CgroupSample sample = new CgroupSample();
    private final IdentityHashMap<Cgroup, Track> byCgroup = new IdentityHashMap<>();
    private final List<Track> tracks = new ArrayList<>();
    private final List<Cgroup> services = new ArrayList<>();
    private final PollSchedule<Track> schedule = new PollSchedule<>(CALM_SECONDS, this::needsEveryTick, this::read);

    private boolean areTicksSlow;
    private int statsLeft;
    private long ticks;
    private long now;

    private static final class Track {
        final Cgroup cgroup;
        final @Nullable ContainerState container;
        final MemoryHistory history;
        long alertUntil;
        /** The working set that growth is measured from. */
        long baseline = Value.MAX;
        /** The next four are from the last read of memory.stat. */
        long statTime;

        long statUsage;
        long otherCache;
        long inactiveFile = Value.ABSENT;

        Track(Cgroup cgroup, @Nullable ContainerState container, long now) {
            this.cgroup = cgroup;
            this.container = container;
            history = new MemoryHistory(now);
            alertUntil = now;
            if (cgroup.isSeenFromBirth()) {
                history.add(now - SECOND, 0);
                alertUntil += ALERT_NANOS;
            }
        }
    }

    public MemoryHistories(CgroupReader reader) {
        this.reader = reader;
    }

    /** @param container null if the cgroup is none */
    public void add(Cgroup cgroup, @Nullable ContainerState container, long time) {
        boolean isService = cgroup.role() == CgroupName.Role.OUTSIDE
                && services.size() < MAX_SERVICES
                && mayBeService(cgroup.path());
        if (isService) {
            services.add(cgroup);
        }
        if (isService || container != null || cgroup.role() == CgroupName.Role.POD) {
            Track track = new Track(cgroup, container, time);
            byCgroup.put(cgroup, track);
            tracks.add(track);
            schedule.add(track);
        }
    }

    /** Such as /system.slice/containerd.service, /user.slice/user-1000.slice, or /podruntime/kubelet on Talos. */
    private static boolean mayBeService(String path) {
        return path.matches("(/[^/]+){1,2}(?<!\\.(mount|socket|swap))");
    }

    /** False for a group of services or pods, whose memory would be counted twice. */
    private static boolean isService(Cgroup cgroup) {
        Cgroup parent = cgroup.parent();
        boolean isTopLevel = parent != null && parent.parent() == null;
        return isTopLevel ? !cgroup.hasChildren() : !cgroup.hasPodsBelow();
    }

    public void remove(Cgroup cgroup) {
        Track track = byCgroup.remove(cgroup);
        if (track != null) {
            tracks.remove(track);
            schedule.remove(track);
        }
        services.remove(cgroup);
    }

    public @Nullable MemoryHistory of(@Nullable Cgroup cgroup) {
        Track track = byCgroup.get(cgroup);
        return track == null ? null : track.history;
    }

    public List<Cgroup> services() {
        return services.stream().filter(MemoryHistories::isService).toList();
    }

    public void tick(long time) {
        if (ticks > 0 && time - now < SECOND * 9 / 10) {
            return;
        }
        boolean isSlow = ticks > 0 && time - now > 3 * SECOND;
        if (isSlow != areTicksSlow) {
            schedule.wakeAll();
        }
        areTicksSlow = isSlow;
        statsLeft = isSlow ? CALM_SECONDS * STATS_PER_TICK : STATS_PER_TICK;
        now = time;
        ticks++;
        schedule.tick();
    }

    /** Reads all pods and services out of turn, because one of them may have filled the node within seconds. */
    public void readConsumers() {
        statsLeft = tracks.size();
        tracks.stream().filter(track -> track.container == null).forEach(this::read);
        schedule.wakeAll();
    }

    private boolean needsEveryTick(Track track) {
        return areTicksSlow || track.alertUntil - now > 0;
    }

    private void read(Track track) {
        Cgroup cgroup = track.cgroup;
        boolean isNeeded = track.container != null
                ? !track.container.isSandbox()
                : cgroup.role() == CgroupName.Role.POD || isService(cgroup);
        if (!isNeeded || !reader.readInto(sample, cgroup, USAGE, now)) {
            return;
        }
        long usage = sample.single(CgroupFile.MEMORY_CURRENT);
        long limit = cgroup.sample().single(CgroupFile.MEMORY_MAX);
        long change = Math.max(MIN_CHANGE_BYTES, usage / 50);
        // At the limit, a program can replace the page cache without a change of the usage.
        boolean mayHideGrowth = track.inactiveFile > change && LimitUse.isNear(LimitUse.share(usage, limit));
        boolean needsStat = track.inactiveFile == Value.ABSENT
                || mayHideGrowth
                || Math.abs(usage - track.statUsage) > change
                || now - track.statTime > MAX_STAT_AGE_NANOS;
        if (needsStat && !readStat(track, usage)) {
            return;
        }
        long workingSet = Math.max(0, usage - track.inactiveFile);
        track.history.add(now, workingSet);
        if (track.container != null) {
            track.container.advice().memory().between(now, workingSet, workingSet - track.otherCache);
        }
        boolean hasGrown = workingSet - change > track.baseline;
        track.baseline = hasGrown ? workingSet : Math.min(track.baseline, workingSet);
        if (hasGrown || (track.container != null && LimitUse.isNear(LimitUse.share(workingSet, limit)))) {
            track.alertUntil = now + ALERT_NANOS;
        }
    }

    /** If many cgroups change at once, most of them get a value every ten seconds only. */
    private boolean readStat(Track track, long usage) {
        boolean mayWait = track.inactiveFile != Value.ABSENT && now - track.statTime < (CALM_SECONDS - 1) * SECOND;
        if (mayWait && statsLeft-- <= 0) {
            return false;
        }
        reader.readInto(sample, track.cgroup, STAT, now);
        track.statTime = now;
        track.statUsage = usage;
        track.otherCache = Math.max(0, sample.memoryStat(MemoryStat.ACTIVE_FILE))
                + Math.max(0, sample.memoryStat(MemoryStat.SLAB_RECLAIMABLE));
        track.inactiveFile = sample.memoryStat(MemoryStat.INACTIVE_FILE);
        return track.inactiveFile != Value.ABSENT;
    }
}
