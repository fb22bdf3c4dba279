package io.kubepods.measure.storage;

import io.kubepods.model.kubelet.PodPriority;
import io.kubepods.model.kubelet.StorageSpec;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/**
 * The disk space of one pod.
 *
 * @param name namespace/name
 * @param bytes what the kubelet compares with the pod's limit: the parts, and small files such as /etc/hosts and ConfigMaps
 */
public record PodDisk(
        String name,
        StorageSpec spec,
        PodPriority priority,
        Instant time,
        long bytes,
        Use inodes,
        List<Part> parts,
        List<FixedVolume> fixedVolumes) {
    public enum Kind {
        /** The files that a container has written outside its volumes. */
        LAYER,
        LOGS,
        EMPTY_DIR
    }

    /** The disk usage of one container's layer or logs, or of one volume. The name is the container's or volume's. */
    public record Part(Kind kind, String name, Use use) {}

    /**
     * A volume of a fixed size: a persistent volume claim or a memory volume.
     *
     * @param claim "" for a memory volume
     * @param size the size in bytes, without the blocks that only root may use
     * @param maxInodes 0 if the file system has no such limit
     */
    public record FixedVolume(String name, String claim, Use use, long size, Use inodes, long maxInodes) {}

    public Use sum(Predicate<Part> which) {
        return parts.stream().filter(which).map(Part::use).reduce(Use.NONE, Use::plus);
    }
}
