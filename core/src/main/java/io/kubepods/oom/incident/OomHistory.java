package io.kubepods.oom.incident;

import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.linux.kernel.ErrorCounts;
import io.kubepods.linux.kernel.KernelLog;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.model.FairShare;
import io.kubepods.oom.log.LogClock;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomKill.Role;
import io.kubepods.oom.log.OomLogReader;
import io.kubepods.oom.log.OomReport;
import io.kubepods.oom.log.TalosKill;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows the kernel log, and keeps what it says about OOM kills. A report of a new kill waits here until memory.events has
 * the same kill, and {@link #takeReport} removes it. Reports from before the agent's first start go to {@link EarlierKills}.
 */
public final class OomHistory {
    private static final int MAX_TALOS_KILLS = 100;

    /**
     * How long a report waits for memory.events to confirm it. An unconfirmed report is from another node: all nodes of
     * a kind cluster share one log. Kills may wait for 10 ticks until they are recorded.
     */
    private static final int TICKS_FOR_REPORT = 15;

    /** Enough reads for the largest logs in use. The first tick must reach the downtime's kills at the log's end. */
    private static final int READS_IN_FIRST_TICK = 100;

    private final LogClock clock;
    private final LongSupplier wallMillis;
    private final OomRecords records;
    private final EarlierKills earlierKills;
    private long downtimeNanos;
    private final Deque<OomReport> reports = new ArrayDeque<>(); // the oldest first
    private final List<PodKill> talosKills = new ArrayList<>(); // the newest first

    private @Nullable OomLogReader log;
    private long logPosition = OomLogReader.FROM_THE_BEGINNING;
    /** True if kills in the log are new. If that is not known, the first pass finds {@link EarlierKills}. */
    private boolean areLogKillsNew;

    private @Nullable OomReport lastReport;

    private long tick;

    private record PodKill(String podUid, long nanos) {}

    /** Creates a history without a kernel log. {@code nanos} is {@link System#nanoTime()}. */
    public OomHistory(LongSupplier nanos, LongSupplier wallMillis, OomRecords records) {
        this.wallMillis = wallMillis;
        this.records = records;
        clock = new LogClock(nanos);
        earlierKills = new EarlierKills(logged -> clock.toInstant(logged, wallMillis.getAsLong()));
    }

    /** Starts to use the kernel log, which adds details to later incidents. */
    public void watch(
            KernelLog kernelLog,
            IntFunction<@Nullable ContainerState> containerOfPid,
            ErrorCounts readErrors,
            ErrorCounts malformed) {
        log = new OomLogReader(kernelLog, logPosition, kill -> addReport(kill, containerOfPid), readErrors, malformed);
        log.onTalosKill(this::addTalosKill);
    }

    public boolean hasLog() {
        return log != null;
    }

    private void addTalosKill(TalosKill kill) {
        boolean isNew = areLogKillsNew && kill.sequence() > logPosition;
        long nanos = isNew ? clock.align(kill.timestampUsec()) : clock.convert(kill.timestampUsec());
        talosKills.addFirst(new PodKill(kill.podUid(), nanos));
        FairShare.byNamespace(PodKill::podUid).trim(talosKills, MAX_TALOS_KILLS);
    }

    /** True if the kernel log says that the OOM handler of Talos has killed this pod between the two times. */
    public boolean hasTalosKilled(String podUid, Instant from, Instant to) {
        return talosKills.stream()
                .filter(kill -> kill.podUid.equals(podUid))
                .map(kill -> clock.toInstant(kill.nanos, wallMillis.getAsLong()))
                .anyMatch(time -> !time.isBefore(from) && !time.isAfter(to));
    }

    /** Reads new records of the kernel log. Call after memory.events was read: its kills are then in the log by the next tick. */
    public void readLog(long nanos) {
        if (log == null || readToEnd(log, nanos)) {
            areLogKillsNew = true;
            clock.readUntil(nanos);
        }
    }

    private boolean readToEnd(OomLogReader reader, long nanos) {
        long positionBefore = reader.position();
        boolean isAtEnd = false;
        for (int readsLeft = tick == 0 ? READS_IN_FIRST_TICK : 1; readsLeft > 0 && !isAtEnd; readsLeft--) {
            isAtEnd = reader.read(nanos);
        }
        if (areLogKillsNew && reader.position() > positionBefore) {
            clock.align(reader.timestampUsec());
        }
        return isAtEnd;
    }

    /** Returns the number of log records that were overwritten before they were read; {@link Value#ABSENT} without a log. */
    public long lostLogRecords() {
        return log == null ? Value.ABSENT : log.lost();
    }

    /** Returns the last log record that the next agent can skip. That agent must read the waiting reports again. */
    public long logPosition() {
        if (!reports.isEmpty()) {
            return reports.getFirst().victim().sequence() - 1;
        }
        // Without the log, this agent counts kills whose reports the next one must not take for new ones.
        return log == null ? OomLogReader.FROM_THE_BEGINNING : log.position();
    }

    public LogClock.Saved saveClock() {
        return reports.isEmpty()
                ? clock.save()
                : clock.saveAsOf(reports.getFirst().nanos());
    }

    /** The time between the saved state and this agent's start; {@link Long#MAX_VALUE} if the state does not say. */
    public long downtimeNanos() {
        return downtimeNanos;
    }

    /** Starts a report for a kill, or adds the kill to its OOM's report. A group kill's lines may come in two reads. */
    private void addReport(OomKill kill, IntFunction<@Nullable ContainerState> containerOfPid) {
        OomReport last = lastReport;
        if (last != null && last.victim().report() == kill.report() && kill.role() != Role.VICTIM) {
            last.kills().add(kill);
            return;
        }
        // The pid of an old kill may belong to another process by now.
        lastReport = isRecorded(kill) ? null : newReport(kill, areLogKillsNew ? containerOfPid : _ -> null);
        if (lastReport != null && areLogKillsNew) {
            reports.add(lastReport);
        } else if (lastReport != null) {
            earlierKills.add(lastReport);
        }
    }

    public EarlierKills earlierKills() {
        return earlierKills;
    }

    /** True if the previous agent has recorded this OOM while an earlier report was waiting. */
    private boolean isRecorded(OomKill kill) {
        return records.incidents().stream()
                .anyMatch(each -> each.victim() != null && each.victim().report() == kill.report());
    }

    /** Returns a report that starts with this kill; null if the process is not known to have been in a pod. */
    private @Nullable OomReport newReport(OomKill kill, IntFunction<@Nullable ContainerState> containerOfPid) {
        String path = kill.taskMemcg();
        ContainerState container = path == null ? containerOfPid.apply(kill.pid()) : null;
        CgroupName owner = container == null
                ? CgroupName.ownerOf(Objects.requireNonNullElse(path, ""))
                : container.cgroup().name();
        String uid = owner.podUid();
        String id = Objects.requireNonNullElse(owner.containerId(), "");
        if (uid == null) {
            return null;
        }
        long nanos = areLogKillsNew ? clock.align(kill.timestampUsec()) : kill.timestampUsec() * 1_000;
        return new OomReport(uid, id, new ArrayList<>(List.of(kill)), tick, nanos);
    }

    /** Returns the reports that were not taken yet, the oldest first. */
    public List<OomReport> reports() {
        return List.copyOf(reports);
    }

    /** Removes and returns the oldest report of an OOM in this container; null if there is none. An empty id fits any container of the pod. */
    @Nullable
    OomReport takeReport(String podUid, String containerId) {
        for (OomReport report : reports) {
            if (report.podUid().equals(podUid)
                    && (containerId.isEmpty() || report.containerId().equals(containerId))) {
                reports.remove(report);
                return report;
            }
        }
        return null;
    }

    /** Returns the wall clock's time of the report's first kill. */
    Instant timeOf(OomReport report) {
        return clock.toInstant(report.nanos(), wallMillis.getAsLong());
    }

    /** Counts the tick, and drops the reports that have waited too long. */
    public void endTick() {
        tick++;
        while (!reports.isEmpty() && tick - reports.getFirst().tick() > TICKS_FOR_REPORT) {
            reports.removeFirst();
        }
    }

    /**
     * Continues at a saved position in the kernel log. Call before {@link #watch}.
     *
     * @param savedClock null if it is not known
     * @param hasRebooted true if the state is from an earlier boot. All kills in the log are then new
     */
    public void restore(long position, LogClock.@Nullable Saved savedClock, boolean hasRebooted, long nanos) {
        logPosition = position;
        areLogKillsNew = position != OomLogReader.FROM_THE_BEGINNING || hasRebooted;
        if (savedClock != null) {
            clock.restore(savedClock);
        }
        downtimeNanos = savedClock == null ? Long.MAX_VALUE : clock.sinceRead(nanos);
    }
}
