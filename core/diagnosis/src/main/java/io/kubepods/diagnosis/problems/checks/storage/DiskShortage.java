package io.kubepods.diagnosis.problems.checks.storage;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.measure.growth.Urgency;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.measure.storage.NodeDisk;
import io.kubepods.measure.storage.PodDisk;
import io.kubepods.measure.storage.Use;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A disk of the node that is near the kubelet's eviction threshold, or will be soon. For example, a disk of 100Gi has
 * 12Gi available and a threshold of 10Gi. The 2Gi between them are less than 3 % of the disk, so it is near.
 *
 * @param outlook when the disk reaches the threshold; null unless steady growth reaches it soon
 */
record DiskShortage(NodeDisk disk, Collection<PodDisk> pods, Use.@Nullable Outlook outlook) {
    // Shares of the disk's capacity.
    private static final double NEAR_THRESHOLD_SHARE = 0.03;
    private static final double MIN_CULPRIT_SHARE = 0.1;
    private static final double MAX_FREE_SHARE_IF_FULL = 0.001;
    private static final double MIN_LISTED_SHARE = 0.001;

    /** The time for which growth must last if no pod explains it. Shorter growth may be a series of image pulls. */
    private static final Duration LONGER_THAN_PULLS = Duration.ofMinutes(10);

    private static final int MAX_USERS = 3;

    /** Returns the shortages of all disks, the nearest to its threshold first. */
    static Stream<DiskShortage> all(DiskSpace space) {
        return space.disks().stream()
                .map(disk -> of(disk, space))
                .filter(each -> each.outlook != null || each.isNear())
                .sorted(Comparator.comparingDouble(DiskShortage::shareAboveThreshold));
    }

    private static DiskShortage of(NodeDisk disk, DiskSpace space) {
        Collection<PodDisk> pods = space.pods().values();
        long usedAtThreshold = disk.capacity() - disk.threshold();
        Use taken = disk.taken();
        List<PodDisk> stoppedByOwnLimit = pods.stream()
                .filter(pod ->
                        space.enforcesLimitsOf(pod) && disk.isLimitedBefore(pod, usedAtThreshold - taken.amount()))
                .toList();
        double lastingPerSecond = taken.perSecond()
                - stoppedByOwnLimit.stream()
                        .mapToDouble(pod -> disk.useOf(pod).perSecond())
                        .sum();
        // There is no forecast if most of the growth is from pods that reach their own limit first.
        Use.Outlook outlook = 2 * lastingPerSecond < taken.perSecond()
                ? null
                : new Use(taken.amount(), lastingPerSecond, taken.seconds()).outlook(usedAtThreshold);
        boolean isSustained = outlook != null
                && outlook.urgency() != Urgency.DISTANT
                && (taken.seconds() >= LONGER_THAN_PULLS.toSeconds()
                        || pods.stream().anyMatch(pod -> causesGrowth(disk, pod)));
        return new DiskShortage(disk, pods, isSustained ? outlook : null);
    }

    private static boolean causesGrowth(NodeDisk disk, PodDisk pod) {
        return disk.useOf(pod).perSecond() >= disk.taken().perSecond() / 2;
    }

    private boolean isNear() {
        return shareAboveThreshold() < NEAR_THRESHOLD_SHARE;
    }

    /** Returns true if the disk is not near its threshold yet, and its growth may stop by itself. */
    boolean isUnclear() {
        return !isNear() && outlook != null && !outlook.isWarning();
    }

    private double shareAboveThreshold() {
        return (double) (disk.available() - disk.threshold()) / disk.capacity();
    }

    boolean isBelowThreshold() {
        return shareAboveThreshold() < 0;
    }

    boolean isFull() {
        return disk.available() <= MAX_FREE_SHARE_IF_FULL * disk.capacity();
    }

    /** Returns true if the pod exceeds its request by a tenth of the disk, or causes half of the growth. */
    boolean isCausedBy(PodDisk pod) {
        long request = disk.signal().isInodes() ? 0 : pod.spec().request();
        boolean usesMuch = !isUnclear() && disk.useOf(pod).amount() - request >= MIN_CULPRIT_SHARE * disk.capacity();
        return usesMuch || (outlook != null && causesGrowth(disk, pod));
    }

    String name() {
        return disk.holds().contains(PodDisk.Kind.LOGS) ? "the node's disk" : "the node's disk for images";
    }

    String amount(long amount) {
        return DiskWords.amount(amount, disk.signal().isInodes());
    }

    String use(PodDisk pod) {
        Use use = disk.useOf(pod);
        return amount(use.amount())
                + (use.perSecond() > 0
                        ? " and adds " + DiskWords.rate(use, disk.signal().isInodes())
                        : "");
    }

    /** Adds the evidence: what is available, the kubelet's threshold, the growth, and the largest users. */
    Problem.Builder describe(Problem.Builder problem) {
        String lead = disk.isAssumed() ? "By default, the" : "The";
        String rule = disk.threshold() == 0
                ? "The kubelet has no eviction threshold for " + disk.signal().key + "."
                : lead + " kubelet deletes unused images and then evicts pods below " + amount(disk.threshold()) + " ("
                        + disk.signal().key + ").";
        problem.evidence(
                "The disk has " + amount(disk.available()) + " of " + amount(disk.capacity()) + " available. " + rule);
        if (outlook != null && !isBelowThreshold()) {
            String event = disk.threshold() == 0 ? "the disk is full " : "it reaches the threshold ";
            problem.evidence(DiskWords.growth(disk.taken(), disk.signal().isInodes()) + " At this rate, " + event
                    + DiskWords.in(outlook.left()) + ".");
        }
        return problem.evidence(largestUsersSentence());
    }

    private String largestUsersSentence() {
        List<String> users = pods.stream()
                .filter(pod -> isCausedBy(pod) || disk.useOf(pod).amount() >= MIN_LISTED_SHARE * disk.capacity())
                .sorted(Comparator.comparing((PodDisk pod) -> !isCausedBy(pod))
                        .thenComparingLong(pod -> -disk.useOf(pod).amount()))
                .limit(MAX_USERS)
                .map(pod -> pod.name() + " uses " + use(pod))
                .toList();
        long ofPods = pods.stream().mapToLong(pod -> disk.useOf(pod).amount()).sum();
        return (users.isEmpty() ? "" : "The pods that use most: " + String.join("; ", users) + ". ")
                + "All pods together use " + amount(ofPods) + ", without their images.";
    }
}
