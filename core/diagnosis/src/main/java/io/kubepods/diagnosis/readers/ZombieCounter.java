package io.kubepods.diagnosis.readers;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.FlatKeyed;
import io.kubepods.linux.cgroup.SingleValue;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.linux.kernel.ValueReader;
import org.jspecify.annotations.Nullable;

/** Counts the zombies of a cgroup. They count in pids.current until they are reaped, but cgroup.threads does not list them. */
final class ZombieCounter {
    private enum Key {
        NR_DESCENDANTS
    }

    /** The most threads to count. Reading a longer list would hold up the ticks. */
    private static final int MAX_THREADS = 100_000;

    private final ValueReader reader;
    private final FlatKeyed<Key> stat = new FlatKeyed<>(new FlatKeyed.Keys<>(Key.class));
    private final SingleValue current = new SingleValue();

    ZombieCounter(ValueReader reader) {
        this.reader = reader;
    }

    /** Returns the zombies; null if unknown, as in a cgroup with children, whose threads are not listed either. */
    @Nullable
    Long count(Cgroup cgroup, long now) {
        reader.read(file(cgroup, "cgroup.stat", KernelFile.Use.RARELY), stat, now);
        long before = readPidsCurrent(cgroup, now);
        if (stat.get(Key.NR_DESCENDANTS) > 0 || before > MAX_THREADS) {
            return null;
        }
        long alive = countLiveThreads(cgroup, now);
        long all = Math.min(before, readPidsCurrent(cgroup, now)); // threads may start or end meanwhile
        return alive == 0 || all < alive ? null : all - alive;
    }

    private long readPidsCurrent(Cgroup cgroup, long now) {
        reader.read(file(cgroup, "pids.current", KernelFile.Use.RARELY), current, now);
        return current.get();
    }

    /** Returns the number of lines in cgroup.threads; 0 if the file cannot be read. */
    private long countLiveThreads(Cgroup cgroup, long now) {
        KernelFile threads = file(cgroup, "cgroup.threads", KernelFile.Use.IN_PIECES);
        long lines = 0;
        int length;
        for (long at = 0; (length = reader.readText(threads, at, now)) > 0; at += length) {
            for (int i = 0; i < length; i++) {
                lines += reader.text()[i] == '\n' ? 1 : 0;
            }
        }
        return length < 0 ? 0 : lines;
    }

    private static KernelFile file(Cgroup cgroup, String name, KernelFile.Use use) {
        return new KernelFile(cgroup.directory(), new KernelFile.Name(name), use);
    }
}
