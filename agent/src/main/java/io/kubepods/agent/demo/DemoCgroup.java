package io.kubepods.agent.demo;

import static java.util.stream.Collectors.joining;

import io.kubepods.model.kubelet.Cpu;
import io.kubepods.model.kubelet.Cpu.WeightFormula;
import io.kubepods.model.kubelet.Memory;
import io.kubepods.model.kubelet.Quantities;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One simulated cgroup with the numbers in its interface files. Each number is a <em>cell</em>, which is named by its
 * file and key: {@code "memory.stat anon"}, {@code "memory.max"}. It has only the files and keys that the agent reads.
 * See Documentation/admin-guide/cgroup-v2.rst.
 *
 * <p>Memory grows to the lowest limit of the cgroup and those above, and is reclaimed there.
 */
final class DemoCgroup {
    /** The value for no limit, which is written as {@code max}. */
    static final long MAX = Long.MAX_VALUE;

    static final long PAGE_BYTES = 4_096;
    /** Number of pages that the kernel reclaims at once (SWAP_CLUSTER_MAX). Each time it counts one {@code max} event. */
    private static final long RECLAIM_BATCH_PAGES = 32;

    private static final long STACK_BYTES = 16_384;
    private static final long SLAB_BYTES = 78 * PAGE_BYTES;
    /** CPUs charge up to 64 pages in advance, so memory.current is higher than the sum of memory.stat. */
    private static final long CHARGED_AHEAD_BYTES = 17 * PAGE_BYTES;

    /** Amounts that the cgroup's processes use now, including those of descendants. */
    private static final List<String> AMOUNTS = cellNames("""
        pids.current
        memory.current
        memory.stat anon file kernel kernel_stack pagetables sec_pagetables percpu sock vmalloc shmem file_mapped \
        file_dirty file_writeback swapcached anon_thp file_thp shmem_thp inactive_anon active_anon inactive_file \
        active_file unevictable slab_reclaimable slab_unreclaimable
        """);

    /** Events, times and settings that are 0 in a new cgroup. */
    private static final List<String> INITIALLY_ZERO = cellNames("""
        memory.stat workingset_refault_anon workingset_refault_file pgscan pgsteal pgfault pgmajfault
        memory.events low high max oom oom_kill oom_group_kill
        memory.events.local low high max oom oom_kill oom_group_kill
        memory.swap.events high max fail
        cpu.stat usage_usec user_usec system_usec nr_periods nr_throttled throttled_usec nr_bursts burst_usec
        cpu.stat.local throttled_usec
        cpu.pressure some full
        memory.pressure some full
        io.pressure some full
        cpu.max.burst
        memory.low
        memory.min
        memory.oom.group
        memory.swap.current
        memory.swap.peak
        io.stat rbytes wbytes rios wios
        """);

    private static final List<String> UNLIMITED =
            List.of("cpu.max", "memory.high", "memory.max", "memory.swap.max", "pids.max");

    private static final Set<String> FILES_OF_ROOT = Set.of(
            "cgroup.procs", "cpu.pressure", "cpu.stat", "io.pressure", "io.stat", "memory.pressure", "memory.stat");

    final String path;
    final @Nullable DemoCgroup parent;
    final List<DemoCgroup> children = new ArrayList<>();
    final List<DemoProcess> processes = new ArrayList<>();

    /** The number of open files of each of its processes. */
    int openFiles = 24;

    private final Map<String, Cell> cells = new HashMap<>();
    private final Map<String, InterfaceFile> files = new HashMap<>();

    private static final class InterfaceFile {
        final List<Cell> cells = new ArrayList<>();
        /** The cached content; null after a change. */
        @Nullable
        String text;
    }

    /** One number of a file. */
    private final class Cell {
        final InterfaceFile file;
        final String key;
        final @Nullable Cell inParent;
        long value;

        Cell(String cellName) {
            String name = cellName.split(" ", -1)[0];
            key = cellName.substring(name.length()).strip();
            inParent = parent == null ? null : parent.cell(cellName);
            file = files.computeIfAbsent(name, _ -> new InterfaceFile());
            file.cells.add(this);
            file.text = null;
        }

        void set(long newValue) {
            if (newValue != value) {
                file.text = null;
            }
            value = newValue;
        }
    }

    DemoCgroup(@Nullable DemoCgroup parent, String name) {
        this.parent = parent;
        this.path = parent == null ? "" : parent.path + "/" + name;
        if (parent != null) {
            parent.children.add(this);
        }
        AMOUNTS.forEach(cellName -> set(cellName, 0));
        INITIALLY_ZERO.forEach(cellName -> set(cellName, 0));
        UNLIMITED.forEach(cellName -> set(cellName, MAX));
        set("cpu.weight", 100);
    }

    /** Returns the names of the cells in a text with one file in each line, followed by its keys. */
    private static List<String> cellNames(String files) {
        List<String> names = new ArrayList<>();
        for (String line : files.lines().toList()) {
            String[] words = line.split(" ", -1);
            if (words.length == 1) {
                names.add(line);
            }
            for (int i = 1; i < words.length; i++) {
                names.add(words[0] + " " + words[i]);
            }
        }
        return names.stream().map(String::intern).toList(); // then a lookup by a literal compares no characters
    }

    /** Sets the files that follow from a spec. The kubelet uses the linear formula for pods and slices, runc 1.3.2 the quadratic one. */
    void limit(Quantities limits, Quantities requests, WeightFormula formula) {
        set("cpu.weight", formula.weight(Cpu.shares(requests.cpuMillis())));
        setLimit("cpu.max", Cpu.quota(limits.cpuMillis(), Cpu.DEFAULT_PERIOD));
        setLimit("memory.max", Memory.wholePages(Math.max(0, limits.memoryBytes()), PAGE_BYTES));
    }

    /** Sets a limit of this cgroup. 0 stands for no limit. */
    void setLimit(String file, long limit) {
        set(file, limit == 0 ? MAX : limit);
    }

    private Cell cell(String cellName) {
        Cell known = cells.get(cellName);
        return known != null ? known : cells.computeIfAbsent(cellName, Cell::new);
    }

    long get(String cellName) {
        return cell(cellName).value;
    }

    /** Sets a number of this cgroup alone. */
    void set(String cellName, long value) {
        cell(cellName).set(value);
    }

    /** Sets an amount of this cgroup, and changes the cgroups above by the same difference. */
    void setAmount(String cellName, long value) {
        add(cellName, value - get(cellName));
    }

    /** Adds to a number of this cgroup alone. */
    void addLocally(String cellName, long delta) {
        set(cellName, get(cellName) + delta);
    }

    /** Adds to a number of this cgroup and of all above. They keep it when this cgroup is removed. */
    void add(String cellName, long delta) {
        for (Cell each = cell(cellName); each != null && delta != 0; each = each.inParent) {
            each.set(each.value + delta);
        }
    }

    /** Adds to a key of memory.events here and above, and of memory.events.local here. */
    void addEvents(String key, long count) {
        add("memory.events " + key, count);
        addLocally("memory.events.local " + key, count);
    }

    void addCpu(long usec) {
        add("cpu.stat usage_usec", usec);
        add("cpu.stat system_usec", usec / 8);
        add("cpu.stat user_usec", usec - usec / 8);
    }

    /** Adds disk access in requests of 32 KiB. */
    void addDisk(long readBytes, long writtenBytes) {
        add("io.stat rbytes", readBytes);
        add("io.stat rios", (readBytes + 32_767) / 32_768);
        add("io.stat wbytes", writtenBytes);
        add("io.stat wios", (writtenBytes + 32_767) / 32_768);
    }

    /**
     * Ends a period of the CPU quota.
     *
     * @param throttledUsec the time stopped by this cgroup's own quota
     * @param stalledUsec the time stopped by any quota, including its pod's
     */
    void addQuotaPeriod(long throttledUsec, long stalledUsec) {
        addLocally("cpu.stat nr_periods", 1);
        addLocally("cpu.stat nr_throttled", throttledUsec > 0 ? 1 : 0);
        addLocally("cpu.stat throttled_usec", throttledUsec);
        addLocally("cpu.stat.local throttled_usec", stalledUsec);
    }

    /** Adds time in which some or all processes waited. Full pressure counts only for the container and its pod, because other pods kept running. */
    void addPressure(String file, long someUsec, long fullUsec) {
        add(file + " some", someUsec);
        addLocally(file + " full", fullUsec);
        if (parent != null) {
            parent.addLocally(file + " full", fullUsec);
        }
    }

    /** Charges the processes' first anonymous memory and page cache. The page cache counts as read from the disk. */
    void start(long anonBytes, long cacheBytes) {
        setMemory(anonBytes, cacheBytes);
        addDisk(cacheBytes, 0);
    }

    /** Sets the anonymous memory and the page cache in bytes, and derives the other memory amounts and pids.current. */
    private void setMemory(long anon, long cache) {
        add("memory.stat pgfault", Math.max(0, anon - get("memory.stat anon")) / PAGE_BYTES);
        long threads = processes.stream().mapToLong(DemoProcess::threads).sum();
        long stacks = threads * STACK_BYTES;
        long tables = wholePages(anon / 512.0) + 12 * PAGE_BYTES * processes.size();
        long kernel = stacks + tables + SLAB_BYTES;
        setAmount("pids.current", threads);
        setAmount("memory.stat anon", anon);
        setAmount("memory.stat active_anon", wholePages(anon * 0.1));
        setAmount("memory.stat inactive_anon", anon - wholePages(anon * 0.1));
        setAmount("memory.stat file", cache);
        setAmount("memory.stat active_file", wholePages(cache * 0.4));
        setAmount("memory.stat inactive_file", cache - wholePages(cache * 0.4));
        setAmount("memory.stat file_mapped", wholePages(cache * 0.25));
        setAmount("memory.stat kernel", kernel);
        setAmount("memory.stat kernel_stack", stacks);
        setAmount("memory.stat pagetables", tables);
        setAmount("memory.stat slab_unreclaimable", SLAB_BYTES);
        setAmount("memory.current", anon + cache + kernel + CHARGED_AHEAD_BYTES);
    }

    void setAnon(double bytes) {
        setMemory(wholePages(bytes), get("memory.stat file"));
    }

    /** Adds anonymous memory. Returns false, and adds nothing, if the memory does not fit below the limits. */
    boolean growAnon(double bytes) {
        boolean fits = bytes <= limiting().bytesUntilLimit();
        if (fits) {
            setAnon(get("memory.stat anon") + bytes);
        }
        return fits;
    }

    /** Reads files. The page cache grows up to the limit, and is then reclaimed. */
    void readFiles(double bytes) {
        long readBytes = wholePages(bytes);
        long grownBytes = Math.min(readBytes, limiting().bytesUntilLimit());
        setMemory(get("memory.stat anon"), get("memory.stat file") + grownBytes);
        add("memory.stat pgfault", readBytes / PAGE_BYTES / 16);
        add("memory.stat pgmajfault", readBytes / PAGE_BYTES / 256);
        addPressure("io.pressure", readBytes / 1500, readBytes / 2000);
        addDisk(readBytes, 0);
        if (grownBytes < readBytes) {
            reclaim((readBytes - grownBytes) / PAGE_BYTES, readBytes / 1000);
        }
    }

    /** Reclaims pages of the page cache. Some of them are soon read again. */
    void reclaim(long pages, long stallUsec) {
        add("memory.stat pgscan", pages * 5 / 4);
        add("memory.stat pgsteal", pages);
        add("memory.stat workingset_refault_file", pages * 3 / 5);
        addPressure("memory.pressure", stallUsec, stallUsec * 7 / 10);
        limiting().addEvents("max", Math.ceilDiv(pages, RECLAIM_BATCH_PAGES));
    }

    /**
     * Counts the OOM kill of all processes, because memory.oom.group is 1. The kernel counts the first one twice: as
     * the victim and as a member of the group. The page cache stays charged until the cgroup is removed.
     */
    void oomKill() {
        DemoCgroup limiting = limiting();
        limiting.addEvents("max", 20);
        limiting.addEvents("oom", 1);
        addEvents("oom_kill", processes.size() + 1L);
        addEvents("oom_group_kill", 1);
        addPressure("memory.pressure", 90_000, 80_000);
    }

    /** Returns the cgroup whose memory limit is hit first: this one or one above. */
    DemoCgroup limiting() {
        DemoCgroup tightest = this;
        for (DemoCgroup each = this; each != null; each = each.parent) {
            tightest = each.bytesUntilLimit() < tightest.bytesUntilLimit() ? each : tightest;
        }
        return tightest;
    }

    private long bytesUntilLimit() {
        return get("memory.max") - get("memory.current");
    }

    /** Returns the bytes, rounded down to whole pages. */
    private static long wholePages(double bytes) {
        return (long) bytes / PAGE_BYTES * PAGE_BYTES;
    }

    void remove() {
        AMOUNTS.forEach(cellName -> setAmount(cellName, 0));
        if (parent != null) {
            parent.children.remove(this);
        }
    }

    /** Returns the interface files by name. Processes that wait at the same time count once, so pressure is at most the elapsed time. */
    Map<String, String> files(long elapsedUsec) {
        set("memory.peak", Math.max(get("memory.peak"), get("memory.current")));
        set("cgroup.events populated", Math.min(1, get("pids.current")));
        Map<String, String> texts = new HashMap<>();
        texts.put(
                "cgroup.procs",
                processes.stream().map(each -> each.pid() + "\n").collect(joining()));
        files.forEach((name, file) -> {
            if (file.text == null) {
                file.text = name.equals("io.stat") ? ioStat() : text(name, file.cells, elapsedUsec);
            }
            texts.put(name, file.text);
        });
        if (parent == null) {
            texts.keySet().retainAll(FILES_OF_ROOT);
            texts.put("cgroup.controllers", "cpu io memory pids\n");
        }
        return texts;
    }

    private static String text(String file, List<Cell> cells, long elapsedUsec) {
        StringBuilder text = new StringBuilder();
        for (Cell cell : cells) {
            text.append(cell.key).append(cell.key.isEmpty() ? "" : " ");
            if (file.endsWith(".pressure")) {
                text.append("total=").append(Math.min(cell.value, elapsedUsec));
            } else {
                text.append(cell.value == MAX ? "max" : Long.toString(cell.value));
            }
            text.append(file.equals("cpu.max") ? " " + Cpu.DEFAULT_PERIOD + "\n" : "\n");
        }
        return text.toString();
    }

    private String ioStat() {
        if (get("io.stat rios") + get("io.stat wios") == 0) {
            return "";
        }
        String values = Stream.of("rbytes", "wbytes", "rios", "wios")
                .map(key -> key + "=" + get("io.stat " + key))
                .collect(joining(" "));
        return DemoHost.DISK_MAJOR + ":0 " + values + " dbytes=0 dios=0\n";
    }
}
