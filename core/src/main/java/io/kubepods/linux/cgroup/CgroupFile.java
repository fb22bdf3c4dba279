package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.KernelFile.Use;
import java.util.function.Supplier;

/**
 * The interface files that are read, one row each: the name, how often it is read, when it must be read again, and its parser. Any file
 * may be missing, because the controller is off or the kernel is older.
 */
@SuppressWarnings("ImmutableEnumChecker") // a name's bytes and a constructor, neither ever changed
public enum CgroupFile {
    CPU_STAT("cpu.stat", Use.EVERY_TICK, RereadWhen.ALWAYS, flatKeyed(CpuStat.class)),
    MEMORY_EVENTS("memory.events", Use.RARELY, RereadWhen.PARENT_CHANGED, flatKeyed(MemoryEvents.class)),
    CPU_MAX("cpu.max", Use.RARELY, RereadWhen.WRITTEN, CpuMax::new),
    /** Has only throttled_usec (cpu_local_stat_show of kernel/sched/core.c; since 6.6). */
    CPU_STAT_LOCAL("cpu.stat.local", Use.EVERY_SCRAPE, RereadWhen.CPU_LIMIT_EXISTS, flatKeyed(CpuStat.class)),
    /** Microseconds of unused quota that later periods may use; since 5.14. */
    CPU_MAX_BURST("cpu.max.burst", Use.RARELY, RereadWhen.WRITTEN, SingleValue::new),
    /** 1 to 10,000; 0 while cpu.idle is 1. */
    CPU_WEIGHT("cpu.weight", Use.RARELY, RereadWhen.WRITTEN, SingleValue::new),
    /** In bytes, as all memory.* files with a single value. */
    MEMORY_CURRENT("memory.current", Use.EVERY_TICK, RereadWhen.ALWAYS, SingleValue::new),
    /** Since 5.19. */
    MEMORY_PEAK("memory.peak", Use.EVERY_SCRAPE, RereadWhen.ALWAYS, SingleValue::new),
    MEMORY_MAX("memory.max", Use.RARELY, RereadWhen.WRITTEN, SingleValue::new),
    MEMORY_HIGH("memory.high", Use.RARELY, RereadWhen.WRITTEN, SingleValue::new),
    MEMORY_LOW("memory.low", Use.RARELY, RereadWhen.WRITTEN, SingleValue::new),
    MEMORY_MIN("memory.min", Use.RARELY, RereadWhen.WRITTEN, SingleValue::new),
    MEMORY_STAT(
            "memory.stat",
            Use.EVERY_SCRAPE,
            RereadWhen.ALWAYS,
            flatKeyed(new FlatKeyed.Keys<>(MemoryStat.class, MemoryStat::isStored))),
    MEMORY_EVENTS_LOCAL(
            "memory.events.local", Use.RARELY, RereadWhen.MEMORY_EVENTS_CHANGED, flatKeyed(MemoryEvents.class)),
    MEMORY_SWAP_CURRENT("memory.swap.current", Use.RARELY, RereadWhen.SWAP_EXISTS, SingleValue::new),
    /** Since 6.5. */
    MEMORY_SWAP_PEAK("memory.swap.peak", Use.RARELY, RereadWhen.SWAP_EXISTS, SingleValue::new),
    MEMORY_SWAP_MAX("memory.swap.max", Use.RARELY, RereadWhen.WRITTEN, SingleValue::new),
    MEMORY_SWAP_EVENTS("memory.swap.events", Use.RARELY, RereadWhen.PARENT_CHANGED, flatKeyed(SwapEvents.class)),
    /** 1 if the OOM killer kills all processes of the cgroup together. */
    MEMORY_OOM_GROUP("memory.oom.group", Use.RARELY, RereadWhen.WRITTEN, SingleValue::new),
    CPU_PRESSURE("cpu.pressure", Use.EVERY_SCRAPE, RereadWhen.PARENT_CHANGED, Pressure::new),
    MEMORY_PRESSURE("memory.pressure", Use.RARELY, RereadWhen.PARENT_CHANGED, Pressure::new),
    IO_PRESSURE("io.pressure", Use.RARELY, RereadWhen.PARENT_CHANGED, Pressure::new),
    /** The number of threads, despite the name. */
    PIDS_CURRENT("pids.current", Use.EVERY_SCRAPE, RereadWhen.ALWAYS, SingleValue::new),
    PIDS_MAX("pids.max", Use.RARELY, RereadWhen.WRITTEN, SingleValue::new),
    /** Kernels between the commits 3b8cc6298724 and 9d230c09964e add a cgroup's values only to its parent's, not to those above. */
    IO_STAT("io.stat", Use.RARELY, RereadWhen.ALWAYS, IoStat::new),
    CGROUP_EVENTS("cgroup.events", Use.RARELY, RereadWhen.NO_TASKS, flatKeyed(CgroupEvents.class));

    /**
     * When the content of a file may have changed, so that it must be read again. {@link CgroupReader} applies these rules.
     * It also reads a file whose value is five minutes old.
     */
    enum RereadWhen {
        ALWAYS,
        /** If it was written, which inotify reports. */
        WRITTEN,
        /** If the counters of the parent's file have risen, because they include those of this one. */
        PARENT_CHANGED,
        /** If memory.events of the same cgroup has risen, because it includes the local events. */
        MEMORY_EVENTS_CHANGED,
        /** While the cgroup or one above has a CPU limit. */
        CPU_LIMIT_EXISTS,
        /** While the machine has swap space, and until the value is 0. */
        SWAP_EXISTS,
        /** If pids.current is 0 or unknown. */
        NO_TASKS
    }

    private static final CgroupFile[] OOM_LIMITS = {MEMORY_MAX, MEMORY_OOM_GROUP};

    final KernelFile.Name kernelName;
    final Use use;
    final RereadWhen rereadWhen;
    private final Supplier<InterfaceFile> parser;

    CgroupFile(String name, Use use, RereadWhen rereadWhen, Supplier<InterfaceFile> parser) {
        this.kernelName = new KernelFile.Name(name);
        this.use = use;
        this.rereadWhen = rereadWhen;
        this.parser = parser;
    }

    /** All cgroups share the keys. */
    private static <K extends Enum<K>> Supplier<InterfaceFile> flatKeyed(FlatKeyed.Keys<K> shared) {
        return () -> new FlatKeyed<>(shared);
    }

    private static <K extends Enum<K>> Supplier<InterfaceFile> flatKeyed(Class<K> keys) {
        return flatKeyed(new FlatKeyed.Keys<>(keys));
    }

    /** The limits that explain an OOM. They must be read before it, because the killed container's cgroup is deleted. */
    public static CgroupFile[] oomLimits() {
        return OOM_LIMITS;
    }

    public String fileName() {
        return kernelName.text;
    }

    /** True for a flat-keyed file, in which a newer kernel may have keys that this agent does not know. */
    public boolean hasKeys() {
        return newParser() instanceof FlatKeyed;
    }

    public InterfaceFile newParser() {
        return parser.get();
    }
}
