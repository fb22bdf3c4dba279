package io.kubepods.model.kubelet;

/**
 * A threshold of the kubelet for available memory, disk space or inodes.
 *
 * @param bytes the threshold as a fixed amount; 0 if there is none or it is a percentage
 * @param fraction the threshold as a share of the capacity, from 0 to 1; 0 if it is not a percentage
 */
public record EvictionThreshold(long bytes, double fraction) {
    public static final EvictionThreshold NONE = new EvictionThreshold(0, 0);

    /** Returns the threshold in bytes; 0 for none. */
    public long of(long capacity) {
        return fraction > 0 ? (long) (capacity * fraction) : bytes;
    }
}
