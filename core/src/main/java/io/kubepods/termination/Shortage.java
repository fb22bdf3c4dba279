package io.kubepods.termination;

import static java.util.Objects.requireNonNullElse;

import io.kubepods.measure.history.Series;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who used the node's memory when it was short.
 *
 * @param signal for an eviction: memory.available or allocatableMemory.available; null if unknown
 * @param victim null if the agent has not seen the pod
 * @param suspects those that grew most beyond their requests, and the pod that was furthest above its request; the likeliest first
 * @param unexplainedBytes memory that no known pod or service used, if it is far more than the suspects have taken; otherwise null
 */
public record Shortage(
        @Nullable String signal,
        @Nullable Use victim,
        List<Use> suspects,
        @Nullable Long unexplainedBytes) {
    public static final int MINUTES = 5;

    private static final int MAX_GROWN = 3;
    private static final long MIN_BYTES = 8 << 20;
    /** A cgroup whose last value is older was gone before the shortage. */
    private static final int MAX_AGE_SECONDS = 20;

    /**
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
        /** The replicas of a workload count together. */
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

        /** @param pod namespace/name */
        public boolean includes(String pod) {
            return pods == null ? name.equals(pod) : pods.contains(pod);
        }

        public boolean namesService() {
            return name.startsWith("/");
        }

        public int replicas() {
            return pods == null ? 1 : pods.size();
        }

        static @Nullable Use of(String name, Series memory, @Nullable Long requestBytes) {
            if (memory.size() == 0 || memory.secondsAgo()[memory.size() - 1] > MAX_AGE_SECONDS) {
                return null;
            }
            int peak = memory.indexOfLastPeak();
            long lowest = memory.values()[memory.indexOfMin(memory.indexBefore(60 * MINUTES), peak)];
            return new Use(name, memory.values()[peak], memory.values()[peak] - lowest, requestBytes, null);
        }

        /** The scheduler has reserved what a pod requests, so growth up to that causes no shortage. */
        private long unplannedGrowth() {
            return requestBytes == null ? grownBytes : Math.min(grownBytes, aboveRequest());
        }

        /** A leak of days hardly shows in five minutes, but it ends far above its request. */
        private long weight() {
            return Math.max(unplannedGrowth(), aboveRequest() / 10);
        }

        public long aboveRequest() {
            return requestBytes == null ? 0 : Math.max(0, workingSetBytes - requestBytes);
        }
    }

    /** Returns null unless one suspect clearly leads. */
    public @Nullable Use culprit() {
        boolean isClear = unexplainedBytes == null
                && !suspects.isEmpty()
                && (suspects.size() == 1
                        || suspects.get(0).weight() >= 2 * suspects.get(1).weight());
        return isClear ? suspects.get(0) : null;
    }

    /**
     * A process can take much memory and end between two reads. The kernel itself uses up to about a tenth of the node's.
     *
     * @param free what the known pods and services have left of the node's memory, or of the limit of all pods if that is less
     */
    static @Nullable Long unexplained(long free, long nodeBytes, List<Use> suspects) {
        long taken = suspects.stream()
                .mapToLong(use -> Math.max(use.grownBytes, use.aboveRequest()))
                .sum();
        return nodeBytes > 0 && free > Math.max(nodeBytes / 10, 2 * taken) ? free : null;
    }

    static List<Use> suspects(List<Use> all) {
        long least =
                Math.max(MIN_BYTES, all.stream().mapToLong(Use::weight).max().orElse(0) / 4);
        Stream<Use> grown = all.stream()
                .filter(use -> use.unplannedGrowth() >= least)
                .sorted(Comparator.comparingLong(Use::unplannedGrowth).reversed())
                .limit(MAX_GROWN);
        Optional<Use> largest = all.stream()
                .filter(use -> use.aboveRequest() >= least)
                .max(Comparator.comparingLong(Use::aboveRequest));
        return Stream.concat(grown, largest.stream())
                .distinct()
                .sorted(Comparator.comparingLong(Use::weight).reversed())
                .toList();
    }

    /**
     * The kubelet's message is the same for both signals. The pods' values are some seconds old, so a small margin decides nothing.
     *
     * @param podsLimit memory.max of kubepods
     */
    static @Nullable String signal(long threshold, long podsLimit, long podsWorkingSet) {
        long margin = podsLimit - podsWorkingSet - threshold;
        return margin < 0
                ? "allocatableMemory.available"
                : margin > Math.max(threshold, podsLimit / 50) ? "memory.available" : null;
    }
}
