package io.kubepods.measure.node;

import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.measure.audit.Audit;

/**
 * The root of a kubepods tree, or one of its QoS slices.
 *
 * @param label {@code kubepods}, {@code burstable} or {@code besteffort}; the path for other kubepods trees on the machine
 * @param audit the comparison of the slice's files with the expected values
 */
public record SliceState(Cgroup cgroup, String label, Audit audit) {}
