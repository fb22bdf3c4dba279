package io.kubepods.diagnosis.readers;

import io.kubepods.linux.kernel.ValueReader;
import io.kubepods.linux.procfs.RuntimeFinder;
import io.kubepods.linux.procfs.ThreadTime;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.model.runtime.RuntimeState;
import io.kubepods.model.runtime.ThreadUse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Measures the threads of one container: all of them, or only those of a JVM's garbage collector. */
final class ThreadSampler implements RuntimeState.Threads {
    /** The names of a garbage collector's parallel workers in HotSpot 8 to 25, and in OpenJ9. */
    private static final Pattern WORKER = Pattern.compile(
            "(GC Thread#|ParGC Thread#|GC task thread#|Gang worker#|[XZ]Worker|Shenandoah GC|GC Worker|GC Slave).*");

    /**
     * The names of a collector's other threads. The serial collector runs in the VM thread. G1's refinement is left
     * out, because it follows the program's writes, not a full heap.
     */
    private static final Pattern OTHER_COLLECTOR = Pattern.compile(
            "VM Thread|(G1 Conc#|G1 Marker#|G1 Main |CMS |Concurrent Mark|[XZ]Driver|Shenandoah Cont).*");

    /** The reads after which the threads are listed again. A JVM starts further workers when it first needs them. */
    private static final int READS_PER_LISTING = 6;

    private record Tracked(ThreadTime time, boolean isCollector, boolean isWorker) {}

    final boolean readsAll;
    private final ContainerState container;
    private final List<Tracked> tracked = new ArrayList<>();
    private int[] listedIds = new int[0];
    private int readsSinceListing;
    private long readAt;
    private long usageMicros;
    private Interval last = new Interval();
    private Interval previous = new Interval();

    private static final class Interval {
        boolean isMeasured;
        double collectorCores;
        double collectorShare;
        double busiestCores;
    }

    ThreadSampler(ContainerState container, boolean readsAll, long now) {
        this.container = container;
        this.readsAll = readsAll;
        readAt = now;
        usageMicros = container.usageMicros();
    }

    @Override
    public @Nullable ThreadUse use() {
        if (!previous.isMeasured || tracked.isEmpty()) {
            return null;
        }
        return new ThreadUse(
                Math.min(last.collectorCores, previous.collectorCores),
                Math.min(last.collectorShare, previous.collectorShare),
                (int) tracked.stream().filter(Tracked::isWorker).count(),
                Math.min(last.busiestCores, previous.busiestCores),
                container.history().coresLastMinute() >= 0.9 * container.effectiveCpuLimit());
    }

    /** Measures the tracked threads' CPU use since the last call. Returns the number of files that it has read. */
    int read(ValueReader reader, long now) {
        int files = tracked.size();
        double gcSeconds = 0;
        double busiestSeconds = 0;
        for (int i = files - 1; i >= 0; i--) {
            Tracked thread = tracked.get(i);
            double usedSeconds = thread.time.read(reader, now);
            if (Double.isNaN(usedSeconds)) {
                tracked.remove(i);
            } else if (thread.isCollector) {
                gcSeconds += usedSeconds;
            } else {
                busiestSeconds = Math.max(busiestSeconds, usedSeconds);
            }
        }
        long usage = container.usageMicros();
        double seconds = (now - readAt) / 1e9;
        Interval next = previous;
        next.isMeasured = true;
        next.collectorCores = gcSeconds / seconds;
        next.collectorShare = gcSeconds == 0 ? 0 : gcSeconds / Math.max(gcSeconds, (usage - usageMicros) / 1e6);
        next.busiestCores = busiestSeconds / seconds;
        previous = last;
        last = next;
        readAt = now;
        usageMicros = usage;
        readsSinceListing++;
        return files;
    }

    boolean isListOld() {
        return readsSinceListing >= READS_PER_LISTING;
    }

    /** Lists the container's threads, and starts to track new ones. Returns the number of files that it has read. */
    int list(ValueReader reader, RuntimeFinder finder, Path procfs, long now) {
        readsSinceListing = 0;
        int[] ids = finder.threads(container.processes(), now);
        Arrays.sort(ids);
        int files = 1;
        for (int id : ids) {
            if (Arrays.binarySearch(listedIds, id) < 0) {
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
        listedIds = ids;
        return files;
    }
}
