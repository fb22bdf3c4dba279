package io.kubepods.oom.incident;

import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.FairShare;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.oom.counters.CgroupOomCounters;
import io.kubepods.oom.log.OomKill;
import io.kubepods.oom.log.OomReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the OOM kills from before the first read of an agent without a saved state. They are not counted as incidents,
 * but they explain terminations that a pod's status still shows.
 */
public final class EarlierKills {
    private static final int MAX_REPORTS = 128;
    private static final FairShare<OomReport> FAIR = FairShare.byNamespace(OomReport::podUid);

    /** The kernel log's last report for each container, the newest first. */
    private final List<OomReport> reports = new ArrayList<>();

    /** The counters at the first read: by a pod's uid for its removed containers, or by an existing container's id. */
    private final Map<String, Counted> counted = new HashMap<>();

    private final LongFunction<Instant> timeOfLog;

    /**
     * The counters of a first read.
     *
     * @param events the least number of OOMs that have killed a process
     * @param atContainer the OOMs at a container's limit, with or without a kill
     * @param atPod the same at the pod's limit
     */
    private record Counted(long events, long atContainer, long atPod) {}

    /** Creates an empty list. {@code timeOfLog} converts nanoseconds of the kernel log's clock to the wall clock. */
    EarlierKills(LongFunction<Instant> timeOfLog) {
        this.timeOfLog = timeOfLog;
    }

    void add(OomReport report) {
        reports.removeIf(each -> each.containerId().equals(report.containerId()));
        reports.addFirst(report);
        FAIR.trim(reports, MAX_REPORTS);
    }

    /** Keeps the OOMs in a cgroup's first read. An existing container has survived all kills except group kills. */
    public void add(CgroupOomCounters counters) {
        if (counters.pod == null) {
            return;
        }
        // A pod's "forgotten" events are those of containers that were deleted before the first read.
        if (counters.isParent() && counters.kills.forgotten() > 0) {
            long events = Math.max(1, counters.groupKills.forgotten());
            counted.put(counters.pod.uid, new Counted(events, counters.ooms.forgotten(), counters.localOoms.current()));
        } else if (!counters.isParent() && counters.groupKills.current() > 0) {
            counted.put(counters.owner.containerId(), new Counted(1, counters.ooms.current(), 0));
        }
    }

    /** The least number of OOM kills in containers of this pod that were gone at the first read. */
    public long ofRemoved(String podUid) {
        Counted ofPod = counted.get(podUid);
        return ofPod == null ? 0 : ofPod.events;
    }

    /** Returns the last kill that is known to have been in the container with this id; null if there is none. */
    public @Nullable OomIncident in(Pod pod, String id, String name, Instant terminatedAt) {
        for (OomReport report : reports) {
            if (report.containerId().equals(id)) {
                // The log's clock can be minutes off, but no container survives a group kill.
                Instant loggedAt = timeOfLog.apply(report.nanos());
                Instant time = report.isGroupKill() || loggedAt.isAfter(terminatedAt) ? terminatedAt : loggedAt;
                OomLimit limit = OomLimit.ofLog(report.victim(), pod.info().spec(), name);
                boolean isGroupKill = report.isGroupKill() && limit.cause() != OomCause.INNER_LIMIT;
                return incident(pod, id, name, time, limit, isGroupKill, report.victim());
            }
        }
        Counted ofContainer = counted.get(id);
        return ofContainer == null ? null : incidentByCounts(ofContainer, pod, id, name, terminatedAt);
    }

    /** Returns a kill of {@link #ofRemoved}, or null if there is none. Call for a container that must have had one. */
    public @Nullable OomIncident assign(Pod pod, String id, String name, Instant terminatedAt) {
        Counted ofPod = counted.get(pod.uid());
        return ofPod == null ? null : incidentByCounts(ofPod, pod, id, name, terminatedAt);
    }

    private static OomIncident incidentByCounts(Counted counts, Pod pod, String id, String name, Instant time) {
        boolean isAtContainer = counts.atContainer >= counts.events && counts.atPod == 0;
        boolean isAtPod = counts.atPod >= counts.events && counts.atContainer == 0;
        OomLimit limit = OomLimit.ofCounts(isAtContainer, isAtPod, pod.info().spec(), name);
        return incident(pod, id, name, time, limit, /* isGroupKill= */ false, /* victim= */ null);
    }

    private static OomIncident incident(
            Pod pod,
            String id,
            String name,
            Instant time,
            OomLimit limit,
            boolean isGroupKill,
            @Nullable OomKill victim) {
        return new OomIncident(
                time,
                pod.namespace(),
                pod.name(),
                pod.uid(),
                name,
                id,
                limit.cause(),
                /* kills= */ Value.ABSENT,
                isGroupKill,
                limit.bytes(),
                limit.source(),
                /* unattributedBytes= */ Value.ABSENT,
                victim);
    }
}
