package io.kubepods.termination;

import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.model.kubelet.Pod;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The pods that {@link TerminationDetector} has scanned, by uid. Each starts with what the previous agent knew. */
final class ScannedPods {
    private final Map<String, ScannedPod> byUid = new HashMap<>();
    /** What the previous agent has saved. It is kept until a scan has found pods. */
    private Instances inherited = Instances.NONE;

    private boolean isUnsaved;

    Set<String> uids() {
        return byUid.keySet();
    }

    ScannedPod findOrAdd(Pod pod, long scan, Instant now) {
        return byUid.computeIfAbsent(pod.uid(), _ -> new ScannedPod(pod, scan, inherited, now));
    }

    Stream<ScannedPod> deleted() {
        return byUid.values().stream().filter(each -> each.last().lifecycle().isDeleted());
    }

    void remove(String uid) {
        byUid.remove(uid);
    }

    void cgroupRemoved(CgroupName cgroup, Instant now) {
        ScannedPod pod = byUid.get(cgroup.podUid());
        String id = cgroup.containerId();
        if (pod != null && id != null) {
            pod.cgroupRemoved(id, now);
        }
    }

    void endScan() {
        inherited = byUid.isEmpty() ? inherited : Instances.NONE;
    }

    /** Notes whether the pod has facts to save. Call after its notices were scanned or examined. */
    void update(ScannedPod pod) {
        isUnsaved |= pod.checkNeedsSave();
    }

    boolean isUnsaved() {
        return isUnsaved;
    }

    Instances save() {
        isUnsaved = false;
        Instances all = new Instances(new TreeMap<>(inherited.running()), new TreeMap<>(inherited.stopping()));
        byUid.values().forEach(pod -> pod.saveTo(all));
        return all;
    }

    void restore(@Nullable Instances saved) {
        inherited = Objects.requireNonNullElse(saved, Instances.NONE);
    }
}
