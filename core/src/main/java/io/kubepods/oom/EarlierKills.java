package io.kubepods.oom;

import io.kubepods.oom.OomHistory.Report;
import io.kubepods.oom.log.OomKill;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.model.FairShare;
import io.kubepods.model.kubelet.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The OOM kills from before the first read of an agent without a saved state. They are no incidents, but they explain ends that a pod's status
 * still shows.
 */
public final class EarlierKills {
    private static final int MAX_REPORTS = 128;
    private static final FairShare<Report> FAIR = FairShare.byNamespace(Report::podUid);

    /** The last one of each container, the newest first. */
    private final List<Report> reports = new ArrayList<>();

    /** By the uid of a pod for its removed containers, and by the id of an existing container. */
    private final Map<String, Counted> counted = new HashMap<>();

    private final LongFunction<Instant> timeOfLog;

    /**
     * @param events the least number of OOMs
     * @param atContainer of all OOMs, those at the limit of a container, and {@code atPod} at that of the pod
     */
    private record Counted(long events, long atContainer, long atPod) {}

    /** @param timeOfLog converts nanoseconds of the log's clock */
    EarlierKills(LongFunction<Instant> timeOfLog) {
        this.timeOfLog = timeOfLog;
    }

    void add(Report report) {
        reports.removeIf(each -> each.containerId().equals(report.containerId()));
        reports.addFirst(report);
        FAIR.trim(reports, MAX_REPORTS);
    }

    /** Call after the first read of a cgroup. A container that still exists has survived all but group kills. */
    void add(CgroupOomCounters first) {
        if (first.pod == null) {
            return;
        }
        if (first.isParent() && first.kills.forgotten() > 0) {
            long events = Math.max(1, first.groupKills.forgotten());
            counted.put(first.pod.uid, new Counted(events, first.ooms.forgotten(), first.localOoms.current()));
        } else if (!first.isParent() && first.groupKills.current() > 0) {
            counted.put(first.owner.containerId(), new Counted(1, first.ooms.current(), 0));
        }
    }

    /** The least number of OOM kills in containers of this pod that were gone at the first read. */
    public long ofRemoved(String podUid) {
        Counted ofPod = counted.get(podUid);
        return ofPod == null ? 0 : ofPod.events;
    }

    /** Returns the last kill that is known to have been in this instance of a container, which has ended at {@code end}. */
    public @Nullable OomIncident in(Pod pod, String id, String name, Instant end) {
        for (Report report : reports) {
            if (report.containerId().equals(id)) {
                // The log's clock can be minutes off, but no container survives a group kill.
                Instant logged = timeOfLog.apply(report.nanos());
                Instant time = report.kills().size() > 1 || logged.isAfter(end) ? end : logged;
                OomLimit limit = OomLimit.ofLog(report.victim(), pod.info().spec(), name);
                return incident(pod, id, name, time, limit, report.victim());
            }
        }
        Counted own = counted.get(id);
        return own == null ? null : incident(pod, id, name, end, limit(own, pod, name), null);
    }

    /** Returns a kill of {@link #ofRemoved}, for an instance that must have had one of them. */
    public @Nullable OomIncident assign(Pod pod, String id, String name, Instant end) {
        Counted ofPod = counted.get(pod.uid());
        return ofPod == null ? null : incident(pod, id, name, end, limit(ofPod, pod, name), null);
    }

    private static OomLimit limit(Counted counts, Pod pod, String name) {
        return OomLimit.ofCounts(
                counts.atContainer >= counts.events && counts.atPod == 0,
                counts.atPod >= counts.events && counts.atContainer == 0,
                pod.info().spec(),
                name);
    }

    private static OomIncident incident(
            Pod pod, String id, String name, Instant time, OomLimit limit, @Nullable OomKill victim) {
        return new OomIncident(
                time,
                pod.namespace(),
                pod.name(),
                pod.uid(),
                name,
                id,
                limit.cause(),
                Value.ABSENT,
                limit.bytes(),
                limit.source(),
                Value.ABSENT,
                victim);
    }
}
