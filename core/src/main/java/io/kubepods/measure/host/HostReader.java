package io.kubepods.measure.host;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.kernel.PosixFiles;
import io.kubepods.linux.kernel.ValueReader;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Connects the parts of this package for the node's readers. */
public final class HostReader implements Host.Source {
    /** Slightly less than ten seconds, because ticks are never exactly on time. */
    private static final long INTERVAL_NANOS = 9_500_000_000L;

    private final StealReader steal;
    private final DiskUsers disks;
    private final OomHandlers handlers;
    private boolean hasBegun;
    private long readAt;

    /** @param isService false for a group of services */
    public HostReader(
            PosixFiles posix, ValueReader values, CgroupReader cgroups, Path procfs, Predicate<Cgroup> isService) {
        steal = new StealReader(posix, values, procfs);
        disks = new DiskUsers(values, cgroups, procfs, isService.or(each -> each.role() == CgroupName.Role.POD));
        handlers = new OomHandlers(posix, values, procfs);
    }

    public void add(Cgroup cgroup, boolean mayBeService) {
        if (mayBeService || cgroup.role() == CgroupName.Role.POD) {
            disks.add(cgroup);
        }
        handlers.add(cgroup);
    }

    /** Call before the cgroup's directory is closed. */
    public void remove(Cgroup cgroup) {
        disks.remove(cgroup);
        handlers.remove(cgroup);
    }

    public void tick(BooleanSupplier doesAnyWaitForIo, long now) {
        handlers.tick(now);
        if (!hasBegun || now - readAt >= INTERVAL_NANOS) {
            hasBegun = true;
            readAt = now;
            steal.read(now);
            disks.update(doesAnyWaitForIo.getAsBoolean(), now);
        }
    }

    @Override
    public Host of(Cgroup container, @Nullable Cgroup pod, Function<Cgroup, String> names) {
        return new Host(steal.lastMinute(), disks.of(pod, names), container.isOutsidePod());
    }

    /** See {@link Host.Steal#explainedWaiting()}. */
    public double waitingByStealTime() {
        return steal.explainedWaiting();
    }

    /** The number of the machine's CPUs; NaN if it is unknown. */
    public double cpus() {
        return steal.cpus();
    }

    /** Returns the steal time of an average CPU since /proc/stat was last read. */
    public double readStolenSeconds(long now) {
        return steal.readStolenSeconds(now);
    }

    public OomHandlers oomHandlers() {
        return handlers;
    }

    public void close() {
        handlers.close();
    }
}
