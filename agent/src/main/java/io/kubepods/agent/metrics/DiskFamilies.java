package io.kubepods.agent.metrics;

import io.kubepods.agent.metrics.exposition.EncodedLabels;
import io.kubepods.agent.metrics.exposition.Families;
import io.kubepods.agent.metrics.exposition.Family;
import io.kubepods.agent.metrics.exposition.MetricGroup;
import io.kubepods.agent.metrics.exposition.MetricUnits;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.IoStat;
import io.kubepods.measure.readers.Extra;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Disk access by cgroup and disk, with cAdvisor's names. A disk without a name has no series.
 *
 * <pre>
 * container_fs_writes_bytes_total{container="api",device="/dev/sda",id="/kubepods.slice/…",…} 2.097152E7
 * container_blkio_device_usage_total{container="api",device="/dev/sda",id="/kubepods.slice/…",…,major="8",minor="0",operation="Write"} 2.097152E7
 * </pre>
 *
 * <p>Used by the thread that holds the sampler's lock.
 */
final class DiskFamilies {
    /** A disk's labels: only its name, and its name and numbers with the operation Read or Write. */
    private record Disk(EncodedLabels device, EncodedLabels read, EncodedLabels write) {}

    /** One series of each disk: the counter of io.stat, and which of the disk's labels it has. */
    private record Column(IoStat.Key key, Function<Disk, EncodedLabels> labels) {}

    private Map<Integer, String> names = Map.of();
    /** Device numbers, sorted. */
    private int[] devices = {};
    /** The labels of each device; null until a cgroup uses it. */
    private @Nullable Disk[] disks = {};

    /** Sets the disks' names by device number. Call before each scrape. */
    void update(Map<Integer, String> diskNames) {
        if (!names.equals(diskNames)) {
            names = diskNames;
            devices =
                    names.keySet().stream().mapToInt(Integer::intValue).sorted().toArray();
            disks = new Disk[devices.length];
        }
    }

    List<Family<CadvisorRow>> all() {
        Families<CadvisorRow> all = new Families<>(MetricGroup.DISK, Extra.DISKS);
        add(all, "container_fs_reads_bytes_total", IoStat.Key.RBYTES).help("Bytes read from the disk.");
        add(all, "container_fs_writes_bytes_total", IoStat.Key.WBYTES).help("Bytes written to the disk.");
        add(all, "container_fs_reads_total", IoStat.Key.RIOS).help("Reads from the disk.");
        add(all, "container_fs_writes_total", IoStat.Key.WIOS).help("Writes to the disk.");
        Family.Sparse<CadvisorRow> usage =
                series(new Column(IoStat.Key.RBYTES, Disk::read), new Column(IoStat.Key.WBYTES, Disk::write));
        all.sparse("container_blkio_device_usage_total", List.of("device", "major", "minor", "operation"), usage)
                .help("Bytes read from and written to the disk.");
        return all.toList();
    }

    private Families<CadvisorRow> add(Families<CadvisorRow> all, String name, IoStat.Key key) {
        return all.sparse(name, List.of("device"), series(new Column(key, Disk::device)));
    }

    /** Returns a function that lists these columns for each named disk in a cgroup's io.stat. */
    private Family.Sparse<CadvisorRow> series(Column... columns) {
        return (row, each) -> {
            IoStat stat = row.sample().ioStat();
            boolean isInKubepods = row.cgroup().role() != CgroupName.Role.OUTSIDE;
            for (int i = 0; i < stat.size(); i++) {
                int index = Arrays.binarySearch(devices, stat.device(i));
                if (index >= 0 && (isInKubepods || !isOnlyForPods(stat.device(i)))) {
                    for (Column column : columns) {
                        each.accept(column.labels.apply(labelsOf(index)), MetricUnits.of(stat.value(i, column.key)));
                    }
                }
            }
        };
    }

    /**
     * Returns true for RAM disks, loop devices and CD drives (Documentation/admin-guide/devices.txt). They may be
     * volumes of pods. Cgroups outside kubepods have no series for them, because each snap package has a loop device.
     */
    private static boolean isOnlyForPods(int device) {
        int major = IoStat.major(device);
        return major == 1 || major == 7 || major == 11;
    }

    private Disk labelsOf(int index) {
        Disk disk = disks[index];
        if (disk == null) {
            int device = devices[index];
            Labels name = Labels.of("device", "/dev/" + names.get(device));
            Labels numbered = name.add("major", Integer.toString(IoStat.major(device)))
                    .add("minor", Integer.toString(IoStat.minor(device)));
            disk = new Disk(
                    EncodedLabels.of(name),
                    EncodedLabels.of(numbered.add("operation", "Read")),
                    EncodedLabels.of(numbered.add("operation", "Write")));
            disks[index] = disk;
        }
        return disk;
    }
}
