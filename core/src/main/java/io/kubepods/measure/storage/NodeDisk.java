package io.kubepods.measure.storage;

import java.util.Set;

/**
 * One of the kubelet's eviction signals for disks. Amounts are bytes or inodes.
 *
 * @param taken the capacity minus what is available
 * @param threshold the kubelet evicts pods if less is available
 * @param isAssumed true if the threshold is only the kubelet's default
 * @param holds the parts of pods that are on this disk
 */
public record NodeDisk(
        Signal signal, long capacity, Use taken, long threshold, boolean isAssumed, Set<PodDisk.Kind> holds) {
    /** By default, the kubelet keeps five files of 10Mi for each container. */
    private static final long ROTATED_LOGS_BYTES = 50 << 20;

    /** The defaults are DefaultEvictionHard of pkg/kubelet/eviction/defaults_linux.go, 1.34. */
    public enum Signal {
        NODE_BYTES("nodefs.available", 0.1),
        NODE_INODES("nodefs.inodesFree", 0.05),
        IMAGE_BYTES("imagefs.available", 0.15),
        IMAGE_INODES("imagefs.inodesFree", 0.05);

        public final String key;
        public final double byDefault;

        Signal(String key, double byDefault) {
            this.key = key;
            this.byDefault = byDefault;
        }

        public boolean isInodes() {
            return this == NODE_INODES || this == IMAGE_INODES;
        }

        public boolean isOfImages() {
            return this == IMAGE_BYTES || this == IMAGE_INODES;
        }
    }

    public long available() {
        return capacity - taken.amount();
    }

    /** The kubelet sums a pod's inodes over all disks. */
    public Use useOf(PodDisk pod) {
        if (signal.isInodes()) {
            return pod.inodes();
        }
        return pod.parts().stream()
                .filter(part -> holds.contains(part.kind()))
                .map(part -> part.kind() == PodDisk.Kind.LOGS && part.use().amount() <= ROTATED_LOGS_BYTES
                        ? part.use().withoutGrowth()
                        : part.use())
                .reduce(Use.NONE, Use::plus);
    }
}
