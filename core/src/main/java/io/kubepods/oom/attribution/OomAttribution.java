package io.kubepods.oom.attribution;

import static io.kubepods.oom.counters.OomEvent.GROUP_KILL;
import static io.kubepods.oom.counters.OomEvent.KILL;

import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.model.kubelet.PodSource;
import io.kubepods.model.kubelet.QosClass;
import io.kubepods.oom.counters.CgroupOomCounters;
import io.kubepods.oom.counters.IncidentCount;
import io.kubepods.oom.counters.TrackedCgroups;
import io.kubepods.oom.log.OomReport;
import io.kubepods.oom.names.TrackedPod;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the container for kills that only its pod has counted, because the container was removed before it was read again. The kills are
 * added to that container's counters, and the ledger then records them like any others.
 *
 * <p>For example, a pod's counter rises by 2, those of its running containers do not, and the container api was just removed. Then api gets both.
 *
 * <p>If the whole pod was removed, only its slice has counted the kills. The same steps then find the pod first.
 */
public final class OomAttribution {
    /** The name of a child that is not known. Its kills are exported for its pod or slice. */
    private static final String UNKNOWN_NAME = "";

    private final TrackedCgroups cgroups;
    private final PodSource source;

    /** Supplies the kernel log's reports whose kills are not recorded yet, the oldest first. */
    private final Supplier<List<OomReport>> reports;

    public OomAttribution(TrackedCgroups cgroups, PodSource source, Supplier<List<OomReport>> reports) {
        this.cgroups = cgroups;
        this.source = source;
        this.reports = reports;
    }

    /**
     * Gives the unexplained kills of a pod or slice to its removed children. The children that the kernel log names get theirs first.
     * One child gets the rest.
     *
     * @param downtime null if no earlier agent has saved a state
     */
    public void assignUnexplainedKills(CgroupOomCounters parent, @Nullable Downtime downtime) {
        if (parent.unexplained(KILL) <= 0 && parent.unexplained(GROUP_KILL) <= 0) {
            parent.forgetOomsWithoutKill();
            return;
        }
        UnexplainedEvents unexplained = new UnexplainedEvents(parent);
        if (parent.pod != null) {
            assignToContainersInLog(parent, parent.pod, unexplained);
        } else {
            assignToPodsInLog(parent, unexplained);
        }
        CgroupOomCounters partlyRead = completePartlyReadChildren(parent, unexplained);
        if (unexplained.kills() > 0 || unexplained.groupKills() > 0) {
            boolean mayHaveUnseenChild = downtime != null && downtime.mayHideChildOf(parent, cgroups.completedTicks());
            unexplained.assignAllTo(childForTheRest(parent, unexplained, partlyRead, mayHaveUnseenChild));
        }
    }

    /**
     * Returns the child that gets the kills that the kernel log does not explain. It is the first of these that fits:
     *
     * <ol>
     *   <li>the child that was removed in the middle of an OOM, unless the rest is another OOM,
     *   <li>a child without a name, if one may have come and gone while the agent was down,
     *   <li>the newest suspect, if all suspects are one pod or container, and can explain all incidents,
     *   <li>an unknown child. It has a name only if the pod's spec has just one container.
     * </ol>
     */
    private CgroupOomCounters childForTheRest(
            CgroupOomCounters parent,
            UnexplainedEvents unexplained,
            @Nullable CgroupOomCounters partlyRead,
            boolean mayHaveUnseenChild) {
        List<CgroupOomCounters> suspects = suspects(parent);
        // Other threads can count OOM events during a group kill. Another container's OOM has its own group kill.
        boolean isInGroupKill = partlyRead != null && partlyRead.unrecorded(GROUP_KILL) > 0;
        boolean hasOtherSuspect = suspects.stream().anyMatch(each -> !each.equals(partlyRead));
        boolean mayBeElsewhere = mayHaveUnseenChild || (hasOtherSuspect && !isInGroupKill);
        boolean isAnotherOom = unexplained.groupKills() > 0 || (mayBeElsewhere && unexplained.ooms() > 0);
        if (partlyRead != null && !isAnotherOom) {
            return partlyRead;
        }
        if (mayHaveUnseenChild) {
            return cgroups.addNeverRead(parent, UNKNOWN_NAME);
        }
        CgroupOomCounters only = onlyRemovedChild(parent, suspects, unexplained);
        return only != null ? only : addUnknownChild(parent);
    }

    /** Returns the suspects: the removed children in which the parent's unexplained kills may have happened. */
    private List<CgroupOomCounters> suspects(CgroupOomCounters parent) {
        return parent.children().stream()
                .filter(child -> child.isRemoved() && !child.hasOutlivedKillsOf(parent))
                .filter(child -> !child.owner.isSandbox() && !hasGroupKillInLog(child))
                .toList();
    }

    /** Returns the newest suspect if all are one pod or container, and can explain all incidents; otherwise null. */
    private static @Nullable CgroupOomCounters onlyRemovedChild(
            CgroupOomCounters parent, List<CgroupOomCounters> suspects, UnexplainedEvents unexplained) {
        if (suspects.isEmpty()) {
            return null;
        }
        CgroupOomCounters newest = suspects.getLast();
        String name = newest.owner.name();
        boolean isOnlyOne = suspects.size() == 1
                || (!name.isEmpty()
                        && suspects.stream().allMatch(each -> each.owner.name().equals(name)));
        // A container usually terminates at its first incident, but a pod can have many.
        boolean explainsAll = newest.isParent()
                || suspects.size() >= IncidentCount.of(parent, unexplained.kills(), unexplained.groupKills());
        return isOnlyOne && explainsAll ? newest : null;
    }

    /** True if the container has a group kill and a report. That has terminated it, so other kills were elsewhere. */
    private boolean hasGroupKillInLog(CgroupOomCounters child) {
        return child.pod != null
                && !child.isParent()
                && child.groupKills.current() > 0
                && reportsOf(child.pod).stream()
                        .anyMatch(report -> report.containerId().equals(child.owner.containerId()));
    }

    /** Adds a removed child that was never read. If the pod's spec has only one container, the child gets its name. */
    private CgroupOomCounters addUnknownChild(CgroupOomCounters parent) {
        CgroupOomCounters unknown = cgroups.addNeverRead(parent, UNKNOWN_NAME);
        String onlyContainer = parent.pod == null ? "" : parent.pod.lookUpOnlyContainer();
        if (!onlyContainer.isEmpty()) {
            unknown.owner.identifyAs(onlyContainer);
        }
        return unknown;
    }

    /**
     * Completes the removed children that were last read in the middle of an OOM. Such a child has a kill, but may lack
     * the group kill or the OOM event, and gets these here. Returns the last such child; null if there is none.
     */
    private static @Nullable CgroupOomCounters completePartlyReadChildren(
            CgroupOomCounters parent, UnexplainedEvents unexplained) {
        CgroupOomCounters last = null;
        for (CgroupOomCounters child : parent.children()) {
            if (child.isRemoved() && child.unrecorded(KILL) > 0) {
                long missingGroupKills = leastGroupKills(child) - child.unrecorded(GROUP_KILL);
                long missingOoms = child.ooms.hasRisenRecently() ? 0 : 1;
                unexplained.assignTo(child, /* maxKills= */ 0, missingGroupKills, missingOoms);
                last = child;
            }
        }
        return last;
    }

    /** Returns the least number of group kills behind the unrecorded kills: one in each container that has any. */
    private static long leastGroupKills(CgroupOomCounters counters) {
        long inChildren = 0;
        for (CgroupOomCounters child : counters.children()) {
            inChildren += leastGroupKills(child);
        }
        long least = Math.max(inChildren, counters.unrecorded(KILL) > 0 ? 1 : 0);
        return Math.max(least, counters.unrecorded(GROUP_KILL));
    }

    private void assignToContainersInLog(CgroupOomCounters parent, TrackedPod pod, UnexplainedEvents unexplained) {
        groupBy(reportsOf(pod), OomReport::containerId).forEach((id, ofContainer) -> {
            CgroupOomCounters child =
                    findChild(parent, each -> each.owner.containerId().equals(id));
            if (unexplained.kills() > 0 && (child == null || child.isRemoved())) {
                assignReports(ofContainer, child == null ? cgroups.addNeverRead(parent, id) : child, unexplained);
            }
        });
    }

    private void assignToPodsInLog(CgroupOomCounters slice, UnexplainedEvents unexplained) {
        groupBy(reports.get(), OomReport::podUid).forEach((uid, ofPod) -> {
            CgroupOomCounters child = findChild(slice, each -> each.pod != null && each.pod.uid.equals(uid));
            boolean hasKillsLeft = unexplained.kills() > 0;
            if (hasKillsLeft && (child == null ? happenedIn(slice, ofPod.getFirst()) : child.isRemoved())) {
                assignReports(ofPod, child == null ? cgroups.addNeverRead(slice, "pod" + uid) : child, unexplained);
            }
        });
    }

    /** True if the report's victim was in a pod of this slice, on this node. */
    private boolean happenedIn(CgroupOomCounters slice, OomReport report) {
        // The nodes of a kind cluster share one log, each with a prefix. There, only the API knows whose pod it was.
        String path = Objects.requireNonNullElse(report.victim().taskMemcg(), "");
        int sliceIndex = path.indexOf(slice.cgroup.path() + "/");
        QosClass sliceQos = Objects.requireNonNullElse(slice.cgroup.name().qos(), QosClass.GUARANTEED);
        return CgroupName.ownerOf(path).qos() == sliceQos
                && (sliceIndex == 0 || (sliceIndex > 0 && source.find(report.podUid()) != null));
    }

    /** Gives the child what the log has, but its counters lack. Each report is one OOM, with at most one group kill. */
    private static void assignReports(List<OomReport> reports, CgroupOomCounters child, UnexplainedEvents unexplained) {
        long kills = reports.stream().mapToLong(report -> report.kills().size()).sum();
        long missingKills = kills - child.unrecorded(KILL);
        long missingGroupKills = reports.size() - child.unrecorded(GROUP_KILL);
        unexplained.assignTo(child, missingKills, missingGroupKills, reports.size());
    }

    private List<OomReport> reportsOf(TrackedPod pod) {
        return reports.get().stream()
                .filter(report -> report.podUid().equals(pod.uid))
                .toList();
    }

    private static Map<String, List<OomReport>> groupBy(List<OomReport> reports, Function<OomReport, String> key) {
        return reports.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    private static @Nullable CgroupOomCounters findChild(
            CgroupOomCounters parent, Predicate<CgroupOomCounters> wanted) {
        return parent.children().stream().filter(wanted).findAny().orElse(null);
    }
}
