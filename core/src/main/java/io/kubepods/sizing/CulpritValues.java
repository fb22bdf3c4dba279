package io.kubepods.sizing;

import io.kubepods.measure.needs.Basis;
import io.kubepods.measure.needs.Resource;
import io.kubepods.measure.needs.ResourceSetting;
import io.kubepods.model.kubelet.Resources;
import java.util.Optional;

/** The setting that keeps a container from taking so much of its node. */
public final class CulpritValues {
    private CulpritValues() {}

    /**
     * Returns a CPU limit of half the use, or a memory request that covers the use. A higher CPU request would give the container even more of
     * this node, and a lower memory limit would kill it.
     *
     * @return empty if the container already has that value
     */
    public static Optional<ResourceSetting> of(Resource resource, Resources now, long used) {
        long limit = resource.limit(now) > 0 ? resource.limit(now) : Long.MAX_VALUE;
        boolean isCpu = resource == Resource.CPU;
        long value = isCpu
                ? Math.max(resource.request(now), resource.roundDown(Math.min(limit, used) / 2))
                : Math.min(limit, resource.roundUp(used));
        if (value <= 0 || (isCpu ? value == limit : value <= resource.request(now))) {
            return Optional.empty();
        }
        return Optional.of(new ResourceSetting(
                resource,
                isCpu,
                isCpu ? resource.limit(now) : resource.request(now),
                value,
                value,
                isCpu ? ResourceSetting.Change.LOWER : ResourceSetting.Change.RAISE,
                new Basis(Basis.Kind.RAISED_WITH_PROBLEM)));
    }
}
