package io.kubepods.agent.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A cgroup as plain files. Events also count in all cgroups above it, as in the kernel. */
final class DayCgroup {
    private static final int PERIODS_OF_A_SECOND = 10;

    final Path path;
    private final @Nullable DayCgroup above;
    private long usageMicros;
    private long periods;
    private long localOoms;
    private long ooms;
    private long kills;
    private long groupKills;

    DayCgroup(Path path, @Nullable DayCgroup above) throws IOException {
        this.path = path;
        this.above = above;
        Files.createDirectories(path);
        write("cgroup.procs", "");
        write("cgroup.events", "populated 1\nfrozen 0\n");
        write("cpu.max", "20000 100000\n");
        write("memory.max", above == null ? "max\n" : "20971520\n");
        write("memory.oom.group", "1\n");
        writeCpu();
        writeEvents();
    }

    void write(String file, String text) throws IOException {
        Files.writeString(path.resolve(file), text);
    }

    private void writeCpu() throws IOException {
        long throttled = periods / 3;
        write("cpu.stat", """
                usage_usec %d
                user_usec %1$d
                system_usec 0
                nr_periods %d
                nr_throttled %d
                throttled_usec %d
                """.formatted(usageMicros, periods, throttled, throttled * 50_000));
    }

    private void writeEvents() throws IOException {
        write(
                "memory.events",
                "low 0\nhigh 0\nmax %d\noom %1$d\noom_kill %d\noom_group_kill %d\n".formatted(ooms, kills, groupKills));
        write("memory.events.local", "low 0\nhigh 0\nmax 0\noom %d\noom_kill 0\n".formatted(localOoms));
    }

    /** Simulates this much time with a quota. */
    void pass(long seconds) throws IOException {
        usageMicros += seconds * 10_000;
        periods += seconds * PERIODS_OF_A_SECOND;
        writeCpu();
    }

    /** The cgroup reaches its limit, and the kernel must kill a process in it or below. */
    void hitLimit() throws IOException {
        localOoms++;
        for (DayCgroup at = this; at != null; at = at.above) {
            at.ooms++;
            at.writeEvents();
        }
    }

    /** All processes are killed together. The kernel counts the first one twice, because it was chosen before. */
    void kill(int processes) throws IOException {
        for (DayCgroup at = this; at != null; at = at.above) {
            at.kills += processes + 1;
            at.groupKills++;
            at.writeEvents();
        }
    }
}
