package io.kubepods.linux.cgroup;

import io.kubepods.linux.kernel.Errno;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.KernelDirectory;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.KernelFiles;
import io.kubepods.linux.kernel.Recheck;
import io.kubepods.linux.kernel.ValueReader;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reads the files of cgroups into their samples. Meaning of each errno:
 *
 * <ul>
 *   <li>ENOENT: the controller or the kernel feature is missing, or the cgroup was deleted. Not an error.
 *   <li>ENODEV on an open descriptor: the file was removed, and may exist again (a controller switched off and on). It is opened again,
 *       and then treated as above.
 *   <li>EOPNOTSUPP on *.pressure: PSI is off (Linux up to 5.15; later kernels do not create the files). Not an error.
 *   <li>Anything else is an error and is counted.
 * </ul>
 */
public final class CgroupReader {
    private static final KernelFile.Name CGROUP_PROCS = new KernelFile.Name("cgroup.procs");
    private static final CgroupFile[] FILES = CgroupFile.values();
    private static final long NO_COUNT = -1;

    /** io.stat has about 100 bytes for each disk, so this is enough for 10,000 volumes. */
    private static final int MAX_TEXT_BYTES = 1 << 20;

    private final KernelFiles files;
    private final ErrorCounts readErrors;
    private final ErrorCounts malformed;
    private byte[] text = new byte[64 * 1024];
    /** Has the files that never stay open, which are the same objects for all cgroups. */
    private final CgroupSample shared = new CgroupSample();

    private final int[] unknownKeys = new int[FILES.length];
    /** For each file: how often it was read, and the total time. */
    private final long[] reads = new long[FILES.length];

    private final long[] nanos = new long[FILES.length];
    private boolean parentCountsEvents = true;
    private boolean hasSwap = true;
    private long readings;
    private Consumer<Cgroup> onNewEvents = cgroup -> {};

    public CgroupReader(KernelFiles files, ErrorCounts readErrors, ErrorCounts malformed) {
        this.files = files;
        this.readErrors = readErrors;
        this.malformed = malformed;
    }

    /** @param has true if memory.events does not include descendants (mount option memory_localevents) */
    public void hasLocalEvents(boolean has) {
        parentCountsEvents = !has;
    }

    /**
     * Reads the given files of a cgroup, except those known to be unchanged.
     *
     * @param now {@link System#nanoTime()}
     * @return false if the cgroup was deleted meanwhile; then only the settings in its sample may be used
     */
    public boolean read(Cgroup cgroup, CgroupFile[] which, long now) {
        if (cgroup.recheck.isDue(Recheck.FIVE_MINUTES, now)) {
            cgroup.sample().expire();
        }
        boolean there = true;
        for (CgroupFile file : which) {
            if (isKnown(cgroup, file)) {
                continue;
            }
            boolean found = read(cgroup, file, now);
            if (file == CgroupFile.MEMORY_EVENTS && cgroup.hasNewEvents()) {
                onNewEvents.accept(cgroup);
            }
            boolean inEveryCgroup = file == CgroupFile.CPU_STAT || file == CgroupFile.CGROUP_EVENTS;
            if (inEveryCgroup && !found) {
                there &= isThere(cgroup, now);
            }
        }
        return there;
    }

    /** Reads files of both levels of a container. Returns false if one was deleted meanwhile. */
    public boolean read(ContainerCgroups container, CgroupFile[] which, long now) {
        boolean isThere = read(container.cgroup(), which, now);
        Cgroup inner = container.inner();
        return (inner == null || read(inner, which, now)) && isThere;
    }

    /** Returns false if one of the cgroups was deleted meanwhile. */
    public boolean read(List<Cgroup> cgroups, CgroupFile[] which, long now) {
        boolean areThere = true;
        for (int i = 0; i < cgroups.size(); i++) {
            areThere &= read(cgroups.get(i), which, now);
        }
        return areThere;
    }

    /** True if no process is left in the cgroup and below. False if that is unknown. */
    public boolean isEmpty(KernelDirectory cgroup) {
        int length = files.read(shared.file(cgroup, CgroupFile.CGROUP_EVENTS).in(cgroup), 0, text);
        return length > 0
                && shared.value(CgroupFile.CGROUP_EVENTS).parse(text, length)
                && shared.cgroupEvents(CgroupEvents.POPULATED) == 0;
    }

    public void hasSwap(boolean has) {
        hasSwap = has;
    }

    /** False if the machine has no swap space, or the cgroup is known to get none. */
    public boolean maySwap(Cgroup cgroup) {
        return hasSwap && cgroup.sample().single(CgroupFile.MEMORY_SWAP_MAX) != 0;
    }

    /** @param unknownKeys the highest number of unknown keys that the file had in any cgroup */
    public record Totals(long reads, long nanos, int unknownKeys) {}

    /** For each file: how often it was read in all cgroups together, and the time for opening, reading and closing it. */
    public Map<CgroupFile, Totals> totals() {
        Map<CgroupFile, Totals> totals = new EnumMap<>(CgroupFile.class);
        for (int i = 0; i < FILES.length; i++) {
            totals.put(FILES[i], new Totals(reads[i], nanos[i], unknownKeys[i]));
        }
        return totals;
    }

    /** How often a file was read, in all cgroups together. */
    public long reads(CgroupFile file) {
        return reads[file.ordinal()];
    }

    /** @param listener gets each cgroup whose memory.events had new events or could not be read */
    public void onNewEvents(Consumer<Cgroup> listener) {
        onNewEvents = listener;
    }

    /** Reads files that are assumed to be unchanged only if they were never read, or have reached their longest age. */
    public void readIfOld(Cgroup cgroup, CgroupFile[] which, long now) {
        for (CgroupFile file : which) {
            if (!isValid(cgroup.sample().value(file))) {
                read(cgroup, file, now);
            }
        }
    }

    /** Reads memory.events.local if memory.events has risen since. Call only while memory.events is up to date, as it is in a tick. */
    public void readLocalEvents(Cgroup cgroup, long now) {
        InterfaceFile all = cgroup.sample().value(CgroupFile.MEMORY_EVENTS);
        InterfaceFile local = cgroup.sample().value(CgroupFile.MEMORY_EVENTS_LOCAL);
        if (!isValid(local) || all.knownAt == InterfaceFile.NEVER || all.changedAt > local.knownAt) {
            read(cgroup, CgroupFile.MEMORY_EVENTS_LOCAL, now);
        }
    }

    /** Reads the given files even if they are known to be unchanged. */
    public void readAnew(Cgroup cgroup, CgroupFile[] which, long now) {
        for (CgroupFile file : which) {
            read(cgroup, file, now);
        }
    }

    public void readAnew(ContainerCgroups container, CgroupFile[] which, long now) {
        readAnew(container.cgroup(), which, now);
        if (container.inner() != null) {
            readAnew(container.processes(), which, now);
        }
    }

    /**
     * Reads files into another sample, so that the cgroup's own does not change between two ticks or scrapes.
     *
     * @return false if one of the files has no value
     */
    public boolean readInto(CgroupSample sample, Cgroup cgroup, CgroupFile[] which, long now) {
        boolean complete = true;
        for (CgroupFile file : which) {
            int length = readText(file(cgroup, file), file);
            InterfaceFile value = sample.value(file);
            if (length <= 0 || !value.parse(text, length)) {
                value.clear();
                complete = false;
            }
            if (length < 0 && !ValueReader.isGone(length)) {
                readErrors.count(file.fileName(), Errno.name(-length), file(cgroup, file), now);
            }
        }
        return complete;
    }

    /** True if the file is known to be unchanged since it was last read. */
    private boolean isKnown(Cgroup cgroup, CgroupFile which) {
        InterfaceFile value = cgroup.sample().value(which);
        boolean isKnown = isValid(value)
                && isUnchanged(cgroup, which, value)
                && !(value instanceof Pressure pressure && pressure.mayFall());
        if (isKnown) {
            value.knownAt = ++readings;
        }
        return isKnown;
    }

    private static boolean isValid(InterfaceFile value) {
        return value.knownAt != InterfaceFile.NEVER && !value.isExpired;
    }

    private boolean isUnchanged(Cgroup cgroup, CgroupFile which, InterfaceFile value) {
        Cgroup above = cgroup.parent();
        return switch (which.rereadWhen) {
            case ALWAYS -> false;
            case WRITTEN -> cgroup.isWatched();
            case PARENT_CHANGED ->
                parentCountsEvents
                        && above != null
                        && above.role() != CgroupName.Role.OUTSIDE
                        && isUnchangedSince(above.sample().value(which), value);
            case MEMORY_EVENTS_CHANGED -> isUnchangedSince(cgroup.sample().value(CgroupFile.MEMORY_EVENTS), value);
            case CPU_LIMIT_EXISTS -> Double.isNaN(cgroup.leastCpuLimit());
            case NO_TASKS ->
                cgroup.sample().cgroupEvents(CgroupEvents.POPULATED) == 1
                        && cgroup.sample().single(CgroupFile.PIDS_CURRENT) > 0;
            case SWAP_EXISTS -> !hasSwap && cgroup.sample().single(which) == 0;
        };
    }

    /** True if {@code all}, whose counters include those of {@code part}, was read later than {@code part} and has not risen. */
    private static boolean isUnchangedSince(InterfaceFile all, InterfaceFile part) {
        return all.knownAt > part.knownAt && all.changedAt < part.knownAt;
    }

    private KernelFile file(Cgroup cgroup, CgroupFile which) {
        KernelDirectory directory = cgroup.directory;
        return which.use == KernelFile.Use.RARELY
                ? shared.file(directory, which).in(directory)
                : cgroup.sample().file(directory, which);
    }

    /** Reads the content into {@link #text}. Returns its length, or a negative errno. */
    private int readText(KernelFile file, CgroupFile which) {
        long begin = System.nanoTime();
        int length = files.read(file, 0, text);
        if (length == -Errno.ENODEV) {
            length = files.read(file, 0, text);
        }
        while (length == -Errno.EFBIG && which == CgroupFile.IO_STAT && text.length < MAX_TEXT_BYTES) {
            text = new byte[2 * text.length];
            length = files.read(file, 0, text);
        }
        nanos[which.ordinal()] += System.nanoTime() - begin;
        reads[which.ordinal()]++;
        return length;
    }

    /** Reads one file. Returns false if there is none. */
    private boolean read(Cgroup cgroup, CgroupFile which, long now) {
        KernelFile file = file(cgroup, which);
        InterfaceFile value = cgroup.sample().value(which);
        boolean isCounted = which.rereadWhen == CgroupFile.RereadWhen.PARENT_CHANGED;
        long before = isCounted && value.knownAt != InterfaceFile.NEVER ? value.count() : NO_COUNT;
        value.knownAt = InterfaceFile.NEVER;
        int length = readText(file, which);
        value.isUnread = false;
        value.isExpired = false;
        if (length >= 0) {
            if (value.parse(text, length)) {
                value.knownAt = length == 0 ? InterfaceFile.NEVER : ++readings;
                if (isCounted && value.count() != before) {
                    value.changedAt = readings;
                }
            } else {
                malformed.count(file.name(), "malformed", file, now);
            }
            if (value.unknownKeys() > unknownKeys[which.ordinal()]) {
                unknownKeys[which.ordinal()] = value.unknownKeys();
            }
            return true;
        }
        boolean isMissing = length == -Errno.ENOENT || length == -Errno.ENODEV;
        if (isMissing && hasSetting(cgroup.sample(), which) && !isThere(cgroup, now)) {
            return false; // the last limits of a deleted cgroup explain its end
        }
        value.clear();
        if (length == -Errno.ENOENT && which.rereadWhen == CgroupFile.RereadWhen.WRITTEN) {
            value.knownAt = ++readings; // it appears only if the controller is enabled in the parent, which is watched
        }
        if (isMissing) {
            return false;
        }
        boolean psiIsOff = length == -Errno.EOPNOTSUPP && value instanceof Pressure;
        if (!psiIsOff) {
            value.isUnread = true;
            readErrors.count(file.name(), Errno.name(-length), file, now);
        }
        return true;
    }

    private static boolean hasSetting(CgroupSample sample, CgroupFile which) {
        return which.rereadWhen == CgroupFile.RereadWhen.WRITTEN
                && (which == CgroupFile.CPU_MAX ? sample.cpuMax().periodMicros() : sample.single(which))
                        != Value.ABSENT;
    }

    /** Called if a file is missing that the cgroup should have. Reading cgroup.procs shows if the cgroup exists. */
    private boolean isThere(Cgroup cgroup, long now) {
        KernelFile file = new KernelFile(cgroup.directory, CGROUP_PROCS, KernelFile.Use.RARELY);
        int length = files.read(file, 0, text);
        if (length < 0 && !ValueReader.isGone(length)) {
            readErrors.count(file.name(), Errno.name(-length), file, now);
        }
        return length != -Errno.ENOENT && length != -Errno.ENODEV;
    }
}
