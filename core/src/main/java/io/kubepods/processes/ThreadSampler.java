package io.kubepods.processes;

import io.kubepods.cgroup.CpuStat;
import io.kubepods.kernel.ValueReader;
import io.kubepods.node.ContainerState;
import io.kubepods.procfs.RuntimeFinder;
import io.kubepods.procfs.ThreadTime;
import io.kubepods.runtime.ThreadUse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Measures the threads of one container: all of them, or only those of a JVM's garbage collector. */
final class ThreadSampler {
    /** HotSpot 11 to 25, and OpenJ9. */
    private static final Pattern WORKER =
            Pattern.compile("(GC Thread#|ParGC Thread#|[XZ]Worker|Shenandoah GC|GC Worker|GC Slave).*");

    /** The serial collector runs in the VM thread. G1's refinement follows the program's writes, not a full heap. */
    private static final Pattern OTHER_COLLECTOR =
            Pattern.compile("VM Thread|(G1 Conc#|G1 Main Marker|CMS |[XZ]Driver|Shenandoah Cont).*");

    /** A JVM starts further workers when it first needs them. */
    private static final int READS_PER_LISTING = 6;

    private record Tracked(ThreadTime time, boolean isCollector, boolean isWorker) {}

    final boolean readsAll;
    private final ContainerState container;
    private final List<Tracked> tracked = new ArrayList<>();
    private int[] listed = new int[0];
    private int reads;
    private long readAt;
    private long usageMicros;
    private @Nullable ThreadUse last;
    private @Nullable ThreadUse use;

    ThreadSampler(ContainerState container, boolean readsAll) {
        this.container = container;
        this.readsAll = readsAll;
    }

    /** Null before the third read. */
    @Nullable
    ThreadUse use() {
        return use;
    }

    /** Returns the number of files that it has read. */
    int read(ValueReader reader, RuntimeFinder finder, Path procfs, long now) {
        int files = tracked.size();
        long usage = container.cgroup().sample().cpuStat(CpuStat.USAGE_USEC);
        if (reads > 0) {
            ThreadUse interval = measure(reader, (usage - usageMicros) / 1e6, now);
            use = last == null ? null : interval.lower(last);
            last = interval;
        }
        readAt = now;
        usageMicros = usage;
        return files + (reads++ % READS_PER_LISTING == 0 ? addNew(reader, finder, procfs, now) : 0);
    }

    private ThreadUse measure(ValueReader reader, double cpuSeconds, long now) {
        double seconds = (now - readAt) / 1e9;
        double collector = 0;
        double busiest = 0;
        int workers = 0;
        for (int i = tracked.size() - 1; i >= 0; i--) {
            Tracked thread = tracked.get(i);
            double used = thread.time.read(reader, now);
            if (Double.isNaN(used)) {
                tracked.remove(i);
            } else {
                collector += thread.isCollector ? used : 0;
                busiest = Math.max(busiest, thread.isCollector ? 0 : used);
                workers += thread.isWorker ? 1 : 0;
            }
        }
        double share = collector == 0 ? 0 : collector / Math.max(collector, cpuSeconds);
        return new ThreadUse(collector / seconds, share, workers, busiest / seconds);
    }

    private int addNew(ValueReader reader, RuntimeFinder finder, Path procfs, long now) {
        int[] ids = finder.threads(container.processes(), now);
        Arrays.sort(ids);
        int files = 1;
        for (int id : ids) {
            if (Arrays.binarySearch(listed, id) < 0) {
                ThreadTime time = new ThreadTime(procfs, id);
                boolean exists = !Double.isNaN(time.read(reader, now));
                boolean isWorker = WORKER.matcher(time.name()).matches();
                boolean isCollector =
                        isWorker || OTHER_COLLECTOR.matcher(time.name()).matches();
                if (exists && (readsAll || isCollector) && tracked.size() < ids.length) {
                    tracked.add(new Tracked(time, isCollector, isWorker));
                }
                files++;
            }
        }
        listed = ids;
        return files;
    }
}
