package io.kubepods.oom.incident;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.oom.counters.CgroupOomCounters;
import io.kubepods.oom.counters.DueKills;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomReport;
import io.kubepods.oom.names.KillOwner;
import io.kubepods.oom.names.TrackedPod;
import java.time.Instant;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Joins a container's due kills with the kernel log's reports, and stores one incident for each OOM. */
public final class IncidentRecorder {
    private final OomHistory history;
    private final OomRecords records;
    private final LongSupplier wallMillis;

    /** The wall clock's time of the previous tick, which has read the kills that this tick records; 0 in the first tick. */
    private long previousTickMillis;

    public IncidentRecorder(OomHistory history, OomRecords records, LongSupplier wallMillis) {
        this.history = history;
        this.records = records;
        this.wallMillis = wallMillis;
    }

    /**
     * Stores and returns one incident. Call it once for each of the due kills' incidents.
     *
     * @param afterRestart true if the counters cover all the time without an agent
     */
    public OomIncident record(CgroupOomCounters container, DueKills due, boolean afterRestart) {
        TrackedPod pod = container.pod;
        KillOwner owner = container.owner;
        OomReport report = pod == null ? null : history.takeReport(pod.uid, owner.containerId());
        OomKill victim = report == null ? null : report.victim();
        OomLimit limit = OomLimit.of(container, victim, afterRestart);
        OomIncident incident = new OomIncident(
                report == null ? timeOfRead() : history.timeOf(report),
                pod == null ? "" : pod.namespace(),
                pod == null ? "" : pod.name(),
                pod == null ? "" : pod.uid,
                owner.name(),
                owner.containerId(),
                limit.cause(),
                killedProcesses(due, report),
                due.isGroupKill() && limit.cause() != OomCause.INNER_LIMIT,
                limit.bytes(),
                limit.source(),
                limit.unattributedBytes(),
                victim);
        records.add(incident);
        return incident;
    }

    /** Returns the kills of one incident. If the counters have several incidents, only the report knows them. */
    private static long killedProcesses(DueKills due, @Nullable OomReport report) {
        if (due.incidents() == 1 && due.processes() > 0) {
            return due.processes();
        }
        return report == null ? Value.ABSENT : report.kills().size();
    }

    private Instant timeOfRead() {
        return Instant.ofEpochMilli(previousTickMillis == 0 ? wallMillis.getAsLong() : previousTickMillis);
    }

    public void endTick() {
        previousTickMillis = wallMillis.getAsLong();
    }
}
