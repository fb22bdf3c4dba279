package io.kubepods.diagnosis.sizing;

import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.needs.Needs;
import io.kubepods.measure.node.NodeState;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.QosClass;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.Workload;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests and limits that one problem needs. Pages, Events, gauges and alerts all show these values.
 *
 * @param settings the container's values to change
 * @param podSettings the values to change in the pod's own spec.resources
 * @param leftToRequest what the node has not given to any pod, if the new request is higher than that; otherwise null
 */
public record Fix(
        Status status,
        List<ResourceSetting> settings,
        List<ResourceSetting> podSettings,
        @Nullable Long leftToRequest) {
    /** Where the values come from (the first two constants), or why there are none. */
    public enum Status {
        MEASURED,
        ESTIMATED,
        /** The limit cannot rise, because the node has no more to spare. */
        NO_ROOM,
        /** The request covers the use, and a higher one does not help or does not fit. */
        NODE_FULL,
        /** The request covers the use, and a culprit or a rollout explains the waits. */
        EXPLAINED,
        /** The agent has no advice for the pod yet. */
        NOT_YET,
        UNKNOWN
    }

    static Fix without(Status reason) {
        return new Fix(reason, List.of(), List.of(), null);
    }

    /** Returns the first estimate for a limit, if nothing but the spec is known. */
    public static Fix estimate(Field field, PodSpec spec, Workload workload, boolean isAfterKill) {
        if (!canEstimate(field, spec)) {
            return without(Status.UNKNOWN);
        }
        Needs needs = isAfterKill ? FirstEstimate.afterKill(Needs.UNKNOWN, field.in(spec), workload) : Needs.UNKNOWN;
        return estimate(field, spec, needs, Quantities.NONE);
    }

    static boolean canEstimate(Field field, PodSpec spec) {
        return field.isLimit() && field.in(spec) > 0 && !spec.containers().isEmpty();
    }

    /** Returns a fix from the known needs, or else the first estimate. {@code room} is from {@link NodeRoom#of}. */
    static Fix estimate(Field field, PodSpec spec, Needs known, Quantities room) {
        Resource resource = field.resource();
        Needs needs = known.limit(resource).amount() > 0 || field.isOfPod()
                ? known
                : known.withLimit(resource, FirstEstimate.need(resource, field.in(spec)));
        PodSizer sizer = new PodSizer(spec, room, 0);
        String container = requireNonNullElse(
                field.container(), spec.containers().getFirst().name());
        sizer.add(container, needs, field.isOfPod() ? Set.of(resource) : Set.of(), null);
        return from(sizer.result("", "", Workload.NONE), field, spec)
                .map(fix -> new Fix(Status.ESTIMATED, fix.settings, fix.podSettings, null))
                .orElseGet(() -> without(Status.NO_ROOM));
    }

    /** Takes what the problem needs from the advice for its whole pod. Empty unless the advice raises the field. */
    static Optional<Fix> from(PodRecommendation advice, Field field, PodSpec spec) {
        return advice.containers().stream()
                .filter(each -> !each.isOfShortRuns()
                        && (field.container() == null || each.container().equals(field.container())))
                .map(each -> from(each, field, spec))
                .filter(fix -> (field.isOfPod() ? fix.podSettings : fix.settings)
                        .stream().anyMatch(each -> each.isLimit() == field.isLimit()))
                .findFirst();
    }

    private static Fix from(Recommendation advice, Field field, PodSpec spec) {
        Resource resource = field.resource();
        ResourceSetting request = advice.request(resource);
        ResourceSetting limit = advice.limit(resource);
        // A node can take CPU time back, but not memory. So a CPU request rises with its limit only if Guaranteed.
        boolean needsRequest =
                !field.isLimit() || resource == Resource.MEMORY || QosClass.of(spec) == QosClass.GUARANTEED;
        boolean needsLimit = field.isLimit() || request.recommended() >= limit.inSpec();
        Predicate<ResourceSetting> isRaised =
                each -> each.resource() == resource && each.change() == ResourceSetting.Change.RAISE;
        return new Fix(
                (field.isLimit() ? limit : request).reason().isStep() ? Status.ESTIMATED : Status.MEASURED,
                Stream.of(request, limit)
                        .filter(isRaised)
                        .filter(each -> field.container() != null && (each.isLimit() ? needsLimit : needsRequest))
                        .toList(),
                advice.podSettings().stream()
                        .filter(isRaised)
                        .filter(each -> each.isLimit() || needsRequest)
                        .toList(),
                null);
    }

    /** Sets {@code leftToRequest} if the new request does not fit beside the old pod, as in a rolling update. */
    Fix on(NodeState node, Resource resource, Pod pod) {
        long added = Stream.concat(settings.stream(), podSettings.stream())
                .filter(each -> !each.isLimit())
                .mapToLong(each -> each.recommended() - Math.max(0, each.inSpec()))
                .max()
                .orElse(0);
        long allocatable = resource.in(node.status().allocatable());
        long left =
                Math.max(0, allocatable - Math.max(0, resource.in(node.totals().requests())));
        long request = Math.max(0, resource.in(pod.info().resources().requests())) + added;
        return added > 0 && allocatable > 0 && request > left ? new Fix(status, settings, podSettings, left) : this;
    }
}
