package io.kubepods.sampler;

import io.kubepods.ends.termination.Terminations;
import io.kubepods.linux.cgroup.CgroupReader;
import io.kubepods.linux.procfs.RuntimeFinder;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.readers.ScrapeReader;
import io.kubepods.model.kubelet.PodSource;
import java.util.function.LongSupplier;

/**
 * What a {@link SamplerListener} may read. Use it only under the sampler's lock.
 *
 * @param nanos the monotonic clock
 */
public record SamplerView(
        NodeModel model,
        PodSource pods,
        Terminations terminations,
        CgroupReader cgroups,
        RuntimeFinder runtimes,
        ScrapeReader scrapes,
        LongSupplier nanos) {}
