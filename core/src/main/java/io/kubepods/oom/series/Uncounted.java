package io.kubepods.oom.series;

import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.oom.incident.OomCause;
import io.kubepods.oom.names.KillOwner;
import io.kubepods.oom.names.TrackedPod;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An OOM that is in no series yet.
 *
 * @param key has the names that are known so far
 * @param podUid "" if the pod is not known
 * @param containerId "" unless the container's name is still missing
 * @param amount 1 in a counter of OOMs; otherwise the number of killed processes
 * @param time null if it is not known
 */
public record Uncounted(
        SeriesKey key,
        String podUid,
        String containerId,
        long amount,
        @Nullable Instant time) {
    public Uncounted {
        if (amount < 1) {
            throw new IllegalArgumentException("an amount of " + amount + " waits");
        }
    }

    /** Returns an incident for the counter of OOMs. {@code time} is null if it is not known. */
    public static Uncounted ofOom(KillOwner owner, OomCause cause, @Nullable Instant time) {
        return of(owner, cause.label(), /* amount= */ 1, time);
    }

    /** Returns kills for the counter of killed processes. */
    public static Uncounted ofProcesses(KillOwner owner, long processes) {
        return of(owner, /* cause= */ "", processes, /* time= */ null);
    }

    private static Uncounted of(KillOwner owner, String cause, long amount, @Nullable Instant time) {
        boolean hasIdForName = owner.name().equals(CgroupName.shortId(owner.containerId()));
        String container = hasIdForName ? "" : owner.name();
        TrackedPod pod = owner.pod();
        SeriesKey key = pod == null
                ? new SeriesKey("", Workload.NONE, "", container, cause)
                : new SeriesKey(pod.namespace(), pod.workload(), pod.name(), container, cause);
        return new Uncounted(key, pod == null ? "" : pod.uid, hasIdForName ? owner.containerId() : "", amount, time);
    }

    Uncounted withKey(SeriesKey newKey) {
        return new Uncounted(newKey, podUid, containerId, amount, time);
    }
}
