package io.kubepods.diagnosis.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.CgroupFile;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.cgroup.CgroupSample;
import io.kubepods.linux.cgroup.IoStat;
import io.kubepods.linux.kernel.ValueReader;
import io.kubepods.measure.host.Counters;
import io.kubepods.measure.host.Host;
import io.kubepods.measure.readers.MemoryReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the pod or system service that keeps a disk busy. It reads files only while a container waits for I/O. */
final class DiskUsers {
    private static final CgroupFile[] FILES = {CgroupFile.IO_STAT};
    private static final long[] ZERO = new long[Traffic.COUNTERS];

    /** The share of a disk's load that makes a pod or service its main user. A load is a {@link Traffic#load}. */
    private static final double MAIN_USER_SHARE = 2.0 / 3;

    /** The lowest load that can keep a disk busy, in bytes per second. */
    private static final double MIN_LOAD = 4 << 20;

    private static final double MIN_BUSY_SHARE = 0.5;

    /** The most pods and services to track. A privileged pod can create any number of services. */
    private static final int MAX_USERS = 2_048;

    /** The kernel does not say for which disk a pod waits. A disk with less than this share of its requests is unlikely. */
    private static final double MIN_SHARE_OF_REQUESTS = 0.25;

    private final ValueReader values;
    private final CgroupReader reader;
    private final DiskStats machine;
    private final List<User> users = new ArrayList<>();
    private final CgroupSample sample = new CgroupSample(); // shared by all users; each read() overwrites it
    private final long[] reading = new long[Traffic.COUNTERS];

    /** The main user of each device. Computed when a report asks, and valid until the next read. */
    private final Map<Integer, Optional<User>> mainUsers = new HashMap<>();

    private boolean isReading;
    private long readAt;

    private static final class User {
        final Cgroup cgroup;
        final List<Traffic> disks = new ArrayList<>(0);

        /** True if a disk that is new in its io.stat had no traffic at the last read, so it starts from zero. */
        boolean startsDisksAtZero;

        User(Cgroup cgroup, boolean startsDisksAtZero) {
            this.cgroup = cgroup;
            this.startsDisksAtZero = startsDisksAtZero;
        }

        @Nullable
        Traffic find(int device) {
            for (int i = 0; i < disks.size(); i++) {
                if (disks.get(i).device == device) {
                    return disks.get(i);
                }
            }
            return null;
        }

        double load(int device) {
            Traffic traffic = find(device);
            return traffic == null ? 0 : traffic.load();
        }
    }

    DiskUsers(ValueReader values, CgroupReader reader, Path procfs) {
        this.values = values;
        this.reader = reader;
        machine = new DiskStats(procfs);
    }

    /** Starts to track the cgroup of a pod or a system service. */
    void add(Cgroup cgroup) {
        if (users.size() < MAX_USERS) {
            users.add(new User(cgroup, isReading && cgroup.isSeenFromBirth()));
        }
    }

    void remove(Cgroup cgroup) {
        if (users.removeIf(user -> user.cgroup == cgroup)) {
            mainUsers.clear();
        }
    }

    /** Reads all traffic if any container waits for I/O, and otherwise forgets it. Call every ten seconds. */
    void update(boolean doesAnyWait, long now) {
        mainUsers.clear();
        if (doesAnyWait) {
            machine.read(values, now);
        } else {
            machine.clear();
        }
        for (int i = 0; (doesAnyWait || isReading) && i < users.size(); i++) {
            User user = users.get(i);
            boolean isWanted = doesAnyWait && isUser(user.cgroup);
            if (isWanted) {
                read(user, now);
            } else {
                user.disks.clear();
            }
            // The sample has this user's io.stat, which was just read. An empty one may also be a failed read.
            user.startsDisksAtZero = isWanted && sample.ioStat().size() > 0;
        }
        isReading = doesAnyWait;
        readAt = now;
    }

    private void read(User user, long now) {
        reader.readInto(sample, user.cgroup, FILES, now);
        IoStat stat = sample.ioStat();
        for (int i = 0; i < stat.size(); i++) {
            Traffic traffic = user.find(stat.device(i));
            if (traffic == null) {
                traffic = new Traffic(stat.device(i));
                user.disks.add(traffic);
                if (user.startsDisksAtZero) {
                    traffic.add(readAt, ZERO);
                }
            }
            reading[Traffic.READ] = Math.max(0, stat.value(i, IoStat.Key.RBYTES));
            reading[Traffic.WRITTEN] = Math.max(0, stat.value(i, IoStat.Key.WBYTES));
            reading[Traffic.REQUESTS] =
                    Math.max(0, stat.value(i, IoStat.Key.RIOS)) + Math.max(0, stat.value(i, IoStat.Key.WIOS));
            traffic.add(now, reading);
        }
        for (int i = user.disks.size() - 1; i >= 0; i--) {
            if (user.disks.get(i).readAt != now) {
                user.disks.remove(i);
            }
        }
    }

    /** Returns the pod's most used disk that one user keeps busy; null if there is none. */
    Host.@Nullable BusyDisk of(@Nullable Cgroup pod, Function<Cgroup, String> names) {
        if (!isReading) {
            return null;
        }
        List<Traffic> podDisks = users.stream()
                .filter(user -> user.cgroup == pod)
                .flatMap(user -> user.disks.stream())
                .filter(disk -> requests(disk) > 0)
                .sorted(Comparator.comparingDouble(DiskUsers::requests).reversed())
                .toList();
        for (Traffic disk : podDisks) {
            User main = mainUsers.computeIfAbsent(disk.device, this::mainUser).orElse(null);
            if (main != null && requests(disk) >= MIN_SHARE_OF_REQUESTS * requests(podDisks.getFirst())) {
                Counters traffic = Objects.requireNonNull(main.find(disk.device)).counters;
                return new Host.BusyDisk(
                        name(disk.device),
                        busyShare(disk.device),
                        names.apply(main.cgroup),
                        main.cgroup == pod,
                        Math.round(traffic.rate(Traffic.READ)),
                        Math.round(traffic.rate(Traffic.WRITTEN)),
                        Math.round(traffic.rate(Traffic.REQUESTS)));
            }
        }
        return null;
    }

    private static double requests(Traffic disk) {
        return disk.counters.rate(Traffic.REQUESTS);
    }

    private Optional<User> mainUser(int device) {
        DiskStats.Disk disk = machine.find(device);
        Double busyShare = busyShare(device);
        double usersLoad = users.stream().mapToDouble(user -> user.load(device)).sum();
        double minLoad = Math.max(
                MIN_LOAD,
                MAIN_USER_SHARE
                        * Math.max(usersLoad, disk == null ? 0 : disk.traffic().load()));
        return users.stream()
                .filter(user -> user.load(device) >= minLoad && (busyShare == null || busyShare >= MIN_BUSY_SHARE))
                .findFirst();
    }

    /** Returns the share of the time in which the disk was busy; null if unknown. */
    private @Nullable Double busyShare(int device) {
        DiskStats.Disk disk = machine.find(device);
        double busyMillis = disk == null ? Double.NaN : disk.traffic().counters.rate(Traffic.BUSY_MILLIS);
        return Double.isNaN(busyMillis) ? null : Math.min(1, busyMillis / 1e3);
    }

    private String name(int device) {
        DiskStats.Disk disk = machine.find(device);
        return disk == null ? IoStat.major(device) + ":" + IoStat.minor(device) : disk.name();
    }

    private static boolean isUser(Cgroup cgroup) {
        return cgroup.role() == CgroupName.Role.POD || MemoryReader.isService(cgroup);
    }
}
