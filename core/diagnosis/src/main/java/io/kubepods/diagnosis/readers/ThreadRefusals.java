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

    /** Without an event, ticks look only this often for counters that are due. Looking at each in every tick took 3 % of the agent's CPU time. */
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
        private long below;

        private long belowRoseAt;

        /** Of a pod: the part of {@link #below} whose container is known. */
        private long attributed;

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

        private void refused(@Nullable String whose, long max) {
            hasRefused = true;
            isTimeKnown = isRead || cgroup.isSeenFromBirth();
            refusedAt = now;
            level = whose;
            limit = max;
        }
    }

    ThreadRefusals(ValueReader reader) {
        this.reader = reader;
    }

    private static KernelFile file(String name) {
        return new KernelFile(new KernelDirectory(Path.of("")), new KernelFile.Name(name), KernelFile.Use.RARELY);
    }

    /** @param container null for a pod, and for the cgroup of all pods */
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
                ended(counter, time);
            }
        } finally {
            all.remove(byCgroup.remove(cgroup));
        }
    }

    /** @param hasEvent true if inotify has reported a change in any cgroup */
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
        long count = container.isSandbox() ? 0 : count(eventsFile, counter.cgroup);
        if (count == Value.ABSENT && counter.count == 0 && hasChanged(counter)) {
            return; // it has just been removed, and ended() needs the event
        }
        counter.cgroup.clearPidsEvent();
        container.processes().clearPidsEvent();
        if (count == 0 && container.processes() != counter.cgroup) {
            count = count(eventsFile, container.processes());
        }
        if (count > counter.count) {
            Counter pod = byCgroup.get(counter.cgroup.parent());
            if (pod != null) {
                pod.attributed += count - counter.count;
            }
            counter.count = count;
            blame(counter, container.processes());
        }
        counter.isRead = true;
    }

    private void readShared(Counter counter) {
        Cgroup cgroup = counter.cgroup;
        cgroup.clearPidsEvent();
        long total = count(eventsFile, cgroup);
        long own = total > 0 ? count(localFile, cgroup) : 0;
        if (own > counter.count) {
            counter.count = own;
            counter.refused(level(cgroup), number(maxFile, cgroup));
        }
        if (own >= 0 && total - own > counter.below) {
            counter.below = total - own;
            // Containers that have ended before the agent started have left their counts here.
            boolean isNew = counter.isRead || cgroup.isSeenFromBirth();
            counter.belowRoseAt = isNew ? now : now - 2 * REMOVAL_NANOS;
        }
        counter.isRead = true;
    }

    /** Call when a container's cgroup was removed. Many programs end at once after a refusal, so no tick has read it. */
    private void ended(Counter counter, long time) {
        now = time;
        Counter pod = byCgroup.get(counter.cgroup.parent());
        if (pod == null || counter.container == null || counter.container.isSandbox()) {
            return;
        }
        long before = pod.below;
        readShared(pod);
        if (pod.below > pod.attributed) {
            pod.cgroup.children().stream().map(byCgroup::get).forEach(sibling -> {
                if (sibling != null && sibling != counter) {
                    read(sibling);
                }
            });
        }
        boolean isRecent = pod.below > before || time - pod.belowRoseAt <= REMOVAL_NANOS;
        long ownLimit = counter.container.processes().sample().single(CgroupFile.PIDS_MAX);
        counter.isRead = true;
        if (pod.below > pod.attributed && isRecent) {
            counter.refused(Limits.Refusal.CONTAINER, ownLimit);
        } else if (hasChanged(counter) && !blame(counter, pod.cgroup) && Value.isNumber(ownLimit)) {
            counter.refused(Limits.Refusal.CONTAINER, ownLimit);
        }
        pod.attributed = Math.max(pod.attributed, pod.below);
    }

    /** Records a refusal at the lowest limit that was reached. Returns false if none is known. */
    private boolean blame(Counter counter, Cgroup lowest) {
        for (Cgroup each = lowest; each != null; each = each.parent()) {
            long max = number(maxFile, each);
            if (Value.isNumber(max) && (number(peakFile, each) >= max || number(currentFile, each) >= 0.9 * max)) {
                counter.refused(level(each), max);
                return true;
            }
        }
        counter.refused(null, Value.ABSENT);
        return false;
    }

    private static String level(Cgroup cgroup) {
        return switch (cgroup.role()) {
            case CONTAINER, INNER -> Limits.Refusal.CONTAINER;
            case POD -> Limits.Refusal.POD;
            default -> Limits.Refusal.NODE;
        };
    }

    private long count(KernelFile file, Cgroup cgroup) {
        reader.read(file.in(cgroup.directory()), events, now);
        return events.get(Key.MAX);
    }

    private long number(KernelFile file, Cgroup cgroup) {
        reader.read(file.in(cgroup.directory()), single, now);
        return single.get();
    }
}
