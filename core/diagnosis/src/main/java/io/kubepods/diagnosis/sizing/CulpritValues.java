package io.kubepods.diagnosis.sizing;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.sizing.ResourceSetting.Change;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.Resources;
import java.util.List;

/** Computes the settings for a culprit: a container that takes so much of its node that other pods wait. */
public final class CulpritValues {
    /** The request for a container that has none. Otherwise Kubernetes would set the request to the new limit. */
    static final long SMALL_CPU_REQUEST = 10;

    private CulpritValues() {}

    /**
     * Returns a CPU limit of half the use, or a memory request that covers the use. A higher CPU request would give the container even more of
     * this node, and a lower memory limit would kill it.
     *
     * @return the main setting first; empty if the container already has that value
     */
    public static List<ResourceSetting> of(Resource resource, Resources inSpec, long used) {
        long request = resource.request(inSpec);
        long limit = resource.limit(inSpec) > 0 ? resource.limit(inSpec) : Long.MAX_VALUE;
        if (resource == Resource.MEMORY) {
            long coveringRequest = Math.min(limit, resource.roundUp(used));
            return coveringRequest > request ? List.of(setting(resource, false, request, coveringRequest)) : List.of();
        }
        long halfOfUse = Math.max(request, resource.roundDown(Math.min(limit, used) / 2));
        if (halfOfUse < SMALL_CPU_REQUEST || halfOfUse == limit) {
            return List.of();
        }
        ResourceSetting lower = setting(resource, true, resource.limit(inSpec), halfOfUse);
        return request < 0 ? List.of(lower, setting(resource, false, request, SMALL_CPU_REQUEST)) : List.of(lower);
    }

    private static ResourceSetting setting(Resource resource, boolean isLimit, long inSpec, long value) {
        Change change = isLimit ? Change.LOWER : Change.RAISE;
        Basis reason = new Basis(isLimit ? Basis.Kind.CULPRIT : Basis.Kind.CAN_WAIT);
        return new ResourceSetting(resource, isLimit, inSpec, value, value, change, reason);
    }
}
