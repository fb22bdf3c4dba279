package io.kubepods.termination;

import static java.util.Objects.requireNonNullElse;

import io.kubepods.measure.history.Series;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who used the node's memory when it was short. For example, pod a has grown by 400 MiB to 500 MiB, with a request of
 * 200 MiB. Only 300 MiB of that growth are unplanned. Pod b has 100 MiB of unplanned growth, and is 100 MiB above its
 * request. Both are suspects, and a is the culprit, because it has at least twice as much.
 *
 * @param signal for an eviction: memory.available or allocatableMemory.available; null if unknown
 * @param victim the pod that was killed or evicted; null if the agent has not seen it
 * @param suspects those that grew most beyond their requests, and the pod that was furthest above its request; the likeliest first
 * @param unexplainedBytes memory that no known pod or service used, if it is far more than the suspects have taken; otherwise null
 */
public record Shortage(
        @Nullable String signal,
        @Nullable Use victim,
        List<Use> suspects,
        @Nullable Long unexplainedBytes) {
    /** The length of the time before a shortage in which growth is measured. */
    public static final int MINUTES = 5;

    private static final int MAX_GROWN_SUSPECTS = 3;
    private static final long MIN_SUSPECT_BYTES = 8 << 20;
    /** The greatest age of a cgroup's last value. A cgroup with an older one was gone before the shortage. */
    private static final int MAX_AGE_SECONDS = 20;

    /**
     * The memory of one pod, workload or system service.
     *
     * @param name namespace/pod, namespace/workload for several replicas, or the path of a system service's cgroup
     * @param grownBytes since the lowest value of the last five minutes
     * @param requestBytes 0 for a pod without a request; null for a service, and if the spec is unknown
     * @param pods the names of several replicas; otherwise null
     */
    public record Use(
            String name,
            long workingSetBytes,
            long grownBytes,
            @Nullable Long requestBytes,
            @Nullable List<String> pods) {
        /** Returns the sum of a workload's replicas, which count together. */
        static Use sum(String workload, List<Use> replicas) {
            return replicas.size() == 1
                    ? replicas.getFirst()
                    : new Use(
                            workload,
                            replicas.stream().mapToLong(Use::workingSetBytes).sum(),
                            replicas.stream().mapToLong(Use::grownBytes).sum(),
                            replicas.stream()
                                    .mapToLong(each -> requireNonNullElse(each.requestBytes, 0L))
                                    .sum(),
                            replicas.stream().map(Use::name).toList());
        }

        /** True if this is the given pod, or has it as a replica. The pod is written as namespace/name. */
        public boolean includes(String pod) {
            return pods == null ? name.equals(pod) : pods.contains(pod);
        }

        public boolean namesService() {
            return name.startsWith("/");
        }

        public int replicas() {
            return pods == null ? 1 : pods.size();
        }

        /** Returns the use at the last peak of this memory history; null if the history has no recent value. */
        static @Nullable Use of(String name, Series memory, @Nullable Long requestBytes) {
            if (memory.size() == 0 || memory.secondsAgo()[memory.size() - 1] > MAX_AGE_SECONDS) {
                return null;
            }
            int peakIndex = memory.indexOfLastPeak();
            long peakBytes = memory.values()[peakIndex];
            long lowestBytes = memory.values()[memory.indexOfMin(memory.indexBefore(60 * MINUTES), peakIndex)];
            return new Use(name, peakBytes, peakBytes - lowestBytes, requestBytes, /* pods= */ null);
        }

        /** Returns the growth above the request. Growth within it is reserved, and so causes no shortage. */
        private long unplannedGrowth() {
            return requestBytes == null ? grownBytes : Math.min(grownBytes, aboveRequest());
        }

        /** Returns the score as a suspect. A leak of days hardly grows in 5 minutes, but is far above its request. */
        private long weight() {
            return Math.max(unplannedGrowth(), aboveRequest() / 10);
        }

        /** Returns the bytes above the request; 0 if the request is unknown. */
        public long aboveRequest() {
            return requestBytes == null ? 0 : Math.max(0, workingSetBytes - requestBytes);
        }
    }

    /** Returns the first suspect if it has twice the weight of the next, and no memory is unexplained; else null. */
    public @Nullable Use culprit() {
        boolean isClear = unexplainedBytes == null
                && !suspects.isEmpty()
                && (suspects.size() == 1
                        || suspects.get(0).weight() >= 2 * suspects.get(1).weight());
        return isClear ? suspects.get(0) : null;
    }

    /**
     * Returns the free bytes if they are too many for a shortage; otherwise null. A process can take much memory and
     * exit between two reads. The kernel itself uses up to about a tenth of the node's memory.
     *
     * @param freeBytes what the known pods and services have left of the node's memory, or of all pods' limit if less
     */
    static @Nullable Long unexplained(long freeBytes, long nodeBytes, List<Use> suspects) {
        long takenBytes = suspects.stream()
                .mapToLong(use -> Math.max(use.grownBytes, use.aboveRequest()))
                .sum();
        return nodeBytes > 0 && freeBytes > Math.max(nodeBytes / 10, 2 * takenBytes) ? freeBytes : null;
    }

    /** Returns up to three uses with the most unplanned growth, and the one furthest above its request, by weight. */
    static List<Use> suspects(List<Use> all) {
        long maxWeight = all.stream().mapToLong(Use::weight).max().orElse(0);
        long minBytes = Math.max(MIN_SUSPECT_BYTES, maxWeight / 4);
        Stream<Use> grown = all.stream()
                .filter(use -> use.unplannedGrowth() >= minBytes)
                .sorted(Comparator.comparingLong(Use::unplannedGrowth).reversed())
                .limit(MAX_GROWN_SUSPECTS);
        Optional<Use> largest = all.stream()
                .filter(use -> use.aboveRequest() >= minBytes)
                .max(Comparator.comparingLong(Use::aboveRequest));
        return Stream.concat(grown, largest.stream())
                .distinct()
                .sorted(Comparator.comparingLong(Use::weight).reversed())
                .toList();
    }

    /**
     * Returns the signal for which the kubelet has evicted, or null if that is unclear. Its message is the same for
     * both. The pods' values are some seconds old, so a small margin decides nothing.
     *
     * @param podsLimitBytes memory.max of kubepods
     */
    static @Nullable String signal(long thresholdBytes, long podsLimitBytes, long podsWorkingSetBytes) {
        long marginBytes = podsLimitBytes - podsWorkingSetBytes - thresholdBytes;
        if (marginBytes < 0) {
            return "allocatableMemory.available";
        }
        return marginBytes > Math.max(thresholdBytes, podsLimitBytes / 50) ? "memory.available" : null;
    }
}
