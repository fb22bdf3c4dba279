package io.kubepods.diagnosis.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.FlatKeyed;
import io.kubepods.linux.cgroup.SingleValue;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.Recheck;
import io.kubepods.linux.kernel.ValueReader;
import io.kubepods.measure.limits.Limits;
import io.kubepods.measure.node.ContainerState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Notices when a pids.max refuses a thread or process. It reads pids.events when inotify reports a change, once a minute, and for reports.
 *
 * <p>Up to Linux 6.10, only the cgroup that asked counts a refusal, whichever limit it was. Since 6.11, the cgroup with the limit counts it in
 * pids.events.local, and in pids.events like all cgroups above (pids_event of kernel/cgroup/pids.c).
 * So since 6.11, a refusal at the pod's limit names no container.
 *
 * <p>Refusals by kernel.pid_max, kernel.threads-max and ulimit -u are not counted, because pids.events does not have them.
 */
final class ThreadRefusals {
    private enum Key {
        MAX
    }

    /** A container's cgroup is removed within this time after its last process has ended. */
    private static final long REMOVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** How often ticks look for due counters without an event. In every tick, that took 3 % of the agent's CPU. */
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final KernelFile eventsFile = file("pids.events");
    private final KernelFile localFile = file("pids.events.local");
    private final KernelFile maxFile = file("pids.max");
    private final KernelFile currentFile = file("pids.current");

    /** Since Linux 6.1. */
    private final KernelFile peakFile = file("pids.peak");

    private final ValueReader reader;
    private final FlatKeyed<Key> events = new FlatKeyed<>(new FlatKeyed.Keys<>(Key.class));
    private final SingleValue single = new SingleValue();
    private final IdentityHashMap<Cgroup, Counter> byCgroup = new IdentityHashMap<>();
    private final List<Counter> all = new ArrayList<>();
    private final Recheck search = new Recheck(0);
    private long now;

    /** The refusals of a container, or those at the limit of a pod or of all pods. */
    final class Counter {
        private final Cgroup cgroup;
        private final @Nullable ContainerState container;
        private final Recheck recheck;
        private boolean isRead;
        private long count;

        private boolean hasRefused;
        private boolean isTimeKnown;
        private long refusedAt;
        private @Nullable String level;
        private long limit = Value.ABSENT;

        /** Of a pod: the refusals at its containers' limits, and when they last rose. */
        private long refusalsBelow;

        private long belowRoseAt;

        /** Of a pod: the part of {@link #refusalsBelow} whose container is known. */
        private long attributedBelow;

        private Counter(Cgroup cgroup, @Nullable ContainerState container) {
            this.cgroup = cgroup;
            this.container = container;
            recheck = new Recheck(cgroup.id());
        }

        /** Returns the newest refusal of this cgroup, or at a limit above it. */
        Limits.@Nullable Refusal last() {
            Counter last = hasRefused ? this : null;
            for (Cgroup each = cgroup.parent(); each != null; each = each.parent()) {
                Counter counter = byCgroup.get(each);
                if (counter != null && counter.hasRefused && (last == null || counter.isClearlyAfter(last))) {
                    last = counter;
                }
            }
            if (last == null) {
                return null;
            }
            return new Limits.Refusal(
                    last.level,
                    Value.isNumber(last.limit) ? last.limit : null,
                    last == this,
                    last.isTimeKnown ? TimeUnit.NANOSECONDS.toSeconds(Math.max(0, now - last.refusedAt)) : null);
        }

        private boolean isClearlyAfter(Counter other) {
            return isTimeKnown && (!other.isTimeKnown || refusedAt - other.refusedAt > Recheck.MINUTE);
        }

        private void recordRefusal(@Nullable String limitLevel, long max) {
            hasRefused = true;
            isTimeKnown = isRead || cgroup.isSeenFromBirth();
            refusedAt = now;
            level = limitLevel;
            limit = max;
        }
    }

    ThreadRefusals(ValueReader reader) {
        this.reader = reader;
    }

    private static KernelFile file(String name) {
        return new KernelFile(new KernelDirectory(Path.of("")), new KernelFile.Name(name), KernelFile.Use.RARELY);
    }

    /** Starts to count a cgroup's refusals. The container is null for a pod, and for the cgroup of all pods. */
    Counter add(Cgroup cgroup, @Nullable ContainerState container) {
        Counter counter = new Counter(cgroup, container);
        byCgroup.put(cgroup, counter);
        all.add(counter);
        return counter;
    }

    void remove(Cgroup cgroup, long time) {
        Counter counter = byCgroup.get(cgroup);
        try {
            if (counter != null && counter.container != null) {
                inferLastRefusal(counter, time);
            }
        } finally {
            all.remove(byCgroup.remove(cgroup));
        }
    }

    /** Reads the changed and the due counters. {@code hasEvent} is true if inotify has reported any change. */
    void tick(boolean hasEvent, long time) {
        now = time;
        if (!search.isDue(SEARCH_NANOS, time) && !hasEvent) {
            return;
        }
        for (int i = 0; i < all.size(); i++) {
            Counter each = all.get(i);
            if (hasChanged(each) || each.recheck.isDue(Recheck.MINUTE - SEARCH_NANOS, time)) {
                read(each);
            }
        }
    }

    void readAll(long time) {
        now = time;
        all.forEach(this::read);
    }

    private static boolean hasChanged(Counter counter) {
        return counter.cgroup.hasPidsEvent()
                || (counter.container != null && counter.container.processes().hasPidsEvent());
    }

    private void read(Counter counter) {
        ContainerState container = counter.container;
        if (container == null) {
            readShared(counter);
            return;
        }
        long count = container.isSandbox() ? 0 : readRefusals(eventsFile, counter.cgroup);
        if (count == Value.ABSENT && counter.count == 0 && hasChanged(counter)) {
            return; // it has just been removed, and inferLastRefusal() needs the event
        }
        counter.cgroup.clearPidsEvent();
        container.processes().clearPidsEvent();
        if (count == 0 && container.processes() != counter.cgroup) {
            count = readRefusals(eventsFile, container.processes());
        }
        if (count > counter.count) {
            Counter pod = byCgroup.get(counter.cgroup.parent());
            if (pod != null) {
                pod.attributedBelow += count - counter.count;
            }
            counter.count = count;
            blameLimit(counter, container.processes());
        }
        counter.isRead = true;
    }

    /** Reads the counter of a pod or of all pods: the refusals at its own limit, and those below it. */
    private void readShared(Counter counter) {
        Cgroup cgroup = counter.cgroup;
        cgroup.clearPidsEvent();
        long total = readRefusals(eventsFile, cgroup);
        long own = total > 0 ? readRefusals(localFile, cgroup) : 0;
        if (own > counter.count) {
            counter.count = own;
            counter.recordRefusal(level(cgroup), readLong(maxFile, cgroup));
        }
        if (own >= 0 && total - own > counter.refusalsBelow) {
            counter.refusalsBelow = total - own;
            // Containers that have terminated before the agent started have left their counts here.
            boolean isNew = counter.isRead || cgroup.isSeenFromBirth();
            counter.belowRoseAt = isNew ? now : now - 2 * REMOVAL_NANOS;
        }
        counter.isRead = true;
    }

    /** Infers a removed container's unread refusal from its pod's counter. Many programs exit at once after one. */
    private void inferLastRefusal(Counter counter, long time) {
        now = time;
        Counter pod = byCgroup.get(counter.cgroup.parent());
        if (pod == null || counter.container == null || counter.container.isSandbox()) {
            return;
        }
        long belowBefore = pod.refusalsBelow;
        readShared(pod);
        if (pod.refusalsBelow > pod.attributedBelow) {
            pod.cgroup.children().stream().map(byCgroup::get).forEach(sibling -> {
                if (sibling != null && sibling != counter) {
                    read(sibling);
                }
            });
        }
        boolean isRecent = pod.refusalsBelow > belowBefore || time - pod.belowRoseAt <= REMOVAL_NANOS;
        long ownLimit = counter.container.processes().sample().single(CgroupFile.PIDS_MAX);
        counter.isRead = true;
        if (pod.refusalsBelow > pod.attributedBelow && isRecent) {
            counter.recordRefusal(Limits.Refusal.CONTAINER, ownLimit);
        } else if (hasChanged(counter) && !blameLimit(counter, pod.cgroup) && Value.isNumber(ownLimit)) {
            counter.recordRefusal(Limits.Refusal.CONTAINER, ownLimit);
        }
        pod.attributedBelow = Math.max(pod.attributedBelow, pod.refusalsBelow);
    }

    /** Records a refusal, with the nearest reached limit from this cgroup upwards. Returns false if none is known. */
    private boolean blameLimit(Counter counter, Cgroup lowest) {
        for (Cgroup each = lowest; each != null; each = each.parent()) {
            long max = readLong(maxFile, each);
            if (Value.isNumber(max) && (readLong(peakFile, each) >= max || readLong(currentFile, each) >= 0.9 * max)) {
                counter.recordRefusal(level(each), max);
                return true;
            }
        }
        counter.recordRefusal(null, Value.ABSENT);
        return false;
    }

    private static String level(Cgroup cgroup) {
        return switch (cgroup.role()) {
            case CONTAINER, INNER -> Limits.Refusal.CONTAINER;
            case POD -> Limits.Refusal.POD;
            default -> Limits.Refusal.NODE;
        };
    }

    private long readRefusals(KernelFile file, Cgroup cgroup) {
        reader.read(file.in(cgroup.directory()), events, now);
        return events.get(Key.MAX);
    }

    private long readLong(KernelFile file, Cgroup cgroup) {
        reader.read(file.in(cgroup.directory()), single, now);
        return single.get();
    }
}
