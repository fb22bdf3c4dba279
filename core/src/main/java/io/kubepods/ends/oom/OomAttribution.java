package io.kubepods.ends.oom;

import static io.kubepods.ends.oom.CgroupOomCounters.GROUP_KILLS;
import static io.kubepods.ends.oom.CgroupOomCounters.KILLS;
import static io.kubepods.ends.oom.CgroupOomCounters.OOMS;

import io.kubepods.ends.oom.OomHistory.Report;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.QosClass;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the container of kills that only its pod or slice has counted, because the container was removed before it was read again.
 */
final class OomAttribution {
    private final OomHistory history;
    private final BiFunction<CgroupOomCounters, String, CgroupOomCounters> addRemoved;

    /** @param addRemoved adds a cgroup that was removed before this agent could read it, by its parent and name */
    OomAttribution(OomHistory history, BiFunction<CgroupOomCounters, String, CgroupOomCounters> addRemoved) {
        this.history = history;
        this.addRemoved = addRemoved;
    }

    /**
     * Assigns what a pod or slice has counted but none of its children to a child that was removed: the one that the kernel log names, the
     * one whose OOM was read in part, or the only one. Otherwise it stays with the pod, without a container.
     *
     * @param mayHaveUnseenChildren true if the only child that is known to be removed need not be the right one
     */
    void assignToRemoved(CgroupOomCounters parent, PodSource source, boolean mayHaveUnseenChildren) {
        if (parent.unexplained(KILLS) <= 0 && parent.unexplained(GROUP_KILLS) <= 0) {
            long withoutKill = Math.max(0, parent.unexplained(OOMS));
            parent.ooms.removed += parent.ooms.hasRisen() ? 0 : withoutKill;
            return;
        }
        long[] left = {
            parent.ofRemovedChildren(KILLS), parent.ofRemovedChildren(GROUP_KILLS), parent.ofRemovedChildren(OOMS)
        };
        if (parent.pod != null) {
            assignToLoggedContainers(parent, parent.pod, left);
        } else {
            assignToLoggedPods(parent, source, left);
        }
        CgroupOomCounters unfinished = null;
        for (CgroupOomCounters child : parent.children) {
            if (child.isRemoved && child.unrecorded(KILLS) > 0) {
                long groupKills = child.leastGroupKills() - child.unrecorded(GROUP_KILLS);
                assign(left, child, 0, groupKills, child.ooms.hasRisen() ? 0 : 1);
                unfinished = child;
            }
        }
        if (left[KILLS] > 0 || left[GROUP_KILLS] > 0) {
            CgroupOomCounters child = unfinished != null && left[GROUP_KILLS] == 0
                    ? unfinished
                    : mayHaveUnseenChildren
                            ? addRemoved.apply(parent, "")
                            : removedChild(parent, source, parent.incidents(left[KILLS], left[GROUP_KILLS]));
            assign(left, child, left[KILLS], left[GROUP_KILLS], left[OOMS]);
        }
    }

    private static void assign(long[] left, CgroupOomCounters child, long... most) {
        for (int i = 0; i < left.length; i++) {
            long events = Math.max(0, Math.min(left[i], most[i]));
            child.counters[i].add(events);
            left[i] -= events;
            if (i == OOMS && !child.isParent()) {
                child.localOoms.add(events);
            }
        }
    }

    private void assignToLoggedContainers(CgroupOomCounters parent, PodOoms pod, long[] left) {
        groupBy(history.reports(pod.uid), Report::containerId).forEach((id, reports) -> {
            CgroupOomCounters found = child(parent, each -> each.containerId().equals(id));
            if (left[KILLS] > 0 && (found == null || found.isRemoved)) {
                assignReports(left, found == null ? addRemoved.apply(parent, id) : found, reports);
            }
        });
    }

    private void assignToLoggedPods(CgroupOomCounters slice, PodSource source, long[] left) {
        groupBy(history.reports(), Report::podUid).forEach((uid, reports) -> {
            CgroupOomCounters found = child(slice, each -> each.pod != null && each.pod.uid.equals(uid));
            if (left[KILLS] > 0 && (found == null ? wasIn(slice, reports.get(0), source) : found.isRemoved)) {
                assignReports(left, found == null ? addRemoved.apply(slice, "pod" + uid) : found, reports);
            }
        });
    }

    /** The nodes of a kind cluster share one log, in which each has a prefix. There, only the API knows whose pod it was. */
    private static boolean wasIn(CgroupOomCounters slice, Report report, PodSource source) {
        String path = Objects.requireNonNullElse(report.victim().taskMemcg(), "");
        int start = path.indexOf(slice.cgroup.path() + "/");
        QosClass ofSlice = Objects.requireNonNullElse(slice.cgroup.name().qos(), QosClass.GUARANTEED);
        return CgroupName.ownerOf(path).qos() == ofSlice
                && (start == 0 || (start > 0 && source.find(report.podUid()) != null));
    }

    private static void assignReports(long[] left, CgroupOomCounters child, List<Report> reports) {
        long kills = reports.stream().mapToLong(report -> report.kills().size()).sum();
        assign(
                left,
                child,
                kills - child.unrecorded(KILLS),
                reports.size() - child.unrecorded(GROUP_KILLS),
                reports.size());
    }

    private static Map<String, List<Report>> groupBy(List<Report> reports, Function<Report, String> key) {
        return reports.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    private static @Nullable CgroupOomCounters child(CgroupOomCounters parent, Predicate<CgroupOomCounters> wanted) {
        return parent.children.stream().filter(wanted).findAny().orElse(null);
    }

    /**
     * Returns the child in which unexplained kills must have happened: the only one that was removed, or the pod's only container. Instances
     * of one container count as one, and sandboxes are ignored. Without such a child, returns a new one without a name.
     */
    private CgroupOomCounters removedChild(CgroupOomCounters parent, PodSource source, long incidents) {
        CgroupOomCounters only = null;
        int found = 0;
        for (CgroupOomCounters child : parent.children) {
            if (child.isRemoved && !child.isSandbox() && !hasEndInLog(child)) {
                boolean isSame =
                        only == null || (!only.name().isEmpty() && only.name().equals(child.name()));
                only = child;
                found = isSame ? found + 1 : Integer.MIN_VALUE;
            }
        }
        // A container usually ends with its first OOM, but a pod can have many.
        if (only != null && found >= (only.isParent() ? 1 : incidents)) {
            return only;
        }
        CgroupOomCounters unknown = addRemoved.apply(parent, "");
        Pod pod = parent.pod == null ? null : source.find(parent.pod.uid);
        if (pod != null && !pod.info().onlyContainer().isEmpty()) {
            unknown.named = pod.info().onlyContainer();
        }
        return unknown;
    }

    /** A group kill ends a container, so kills that the log has lost were in another one. */
    private boolean hasEndInLog(CgroupOomCounters child) {
        return child.pod != null
                && !child.isParent()
                && child.groupKills.now > 0
                && history.reports(child.pod.uid).stream()
                        .anyMatch(report -> report.containerId().equals(child.containerId()));
    }
}
