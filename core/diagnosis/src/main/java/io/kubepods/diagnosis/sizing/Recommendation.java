package io.kubepods.diagnosis.sizing;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The requests and limits that a container should have, beside those of its spec. Metrics, JSON and text all show this.
 *
 * @param settings the requests of CPU and memory, then their limits
 * @param podSettings those of the pod's own resources that must rise too
 * @param observed zero if the container ended before it could be observed
 * @param surplus how much less the pod would request with this container's needs
 * @param notes what else changes with these values
 */
public record Recommendation(
        String container,
        List<ResourceSetting> settings,
        List<ResourceSetting> podSettings,
        Duration observed,
        Quantities surplus,
        List<SideEffect> notes) {
    /** One core is worth as much as this memory. Clouds rent out general machines in this proportion. */
    public static final long BYTES_PER_CORE = 4L << 30;

    /** Returns a recommendation without values, for a container that was not observed. */
    public static Recommendation unobserved(String container, Resources inSpec) {
        Stream<ResourceSetting> requests = Stream.of(Resource.values())
                .map(each -> ResourceSetting.withheld(each, false, each.request(inSpec), Basis.Kind.NOT_OBSERVED));
        Stream<ResourceSetting> limits = Stream.of(Resource.values())
                .map(each -> ResourceSetting.withheld(each, true, each.limit(inSpec), Basis.Kind.NOT_OBSERVED));
        return new Recommendation(
                container,
                Stream.concat(requests, limits).toList(),
                List.of(),
                Duration.ZERO,
                new Quantities(0, 0),
                List.of());
    }

    /** Returns a copy in which the values of the lacking resources can only rise, and count for no surplus. */
    public Recommendation withProblems(Set<Resource> lacking) {
        return new Recommendation(
                container,
                settings.stream()
                        .map(each -> lacking.contains(each.resource()) ? each.withProblem() : each)
                        .toList(),
                podSettings,
                observed,
                new Quantities(
                        lacking.contains(Resource.CPU) ? 0 : surplus.cpuMillis(),
                        lacking.contains(Resource.MEMORY) ? 0 : surplus.memoryBytes()),
                notes);
    }

    /** Returns a copy in which these settings replace those with the same name and the same value in the spec. */
    Recommendation with(List<ResourceSetting> others) {
        List<ResourceSetting> all = settings.stream()
                .map(own -> others.stream()
                        .filter(each -> each.name().equals(own.name()) && each.inSpec() == own.inSpec())
                        .findFirst()
                        .orElse(own))
                .toList();
        return new Recommendation(container, all, podSettings, observed, surplus, notes);
    }

    public ResourceSetting request(Resource resource) {
        return settings.get(resource == Resource.CPU ? 0 : 1);
    }

    public ResourceSetting limit(Resource resource) {
        return settings.get(resource == Resource.CPU ? 2 : 3);
    }

    /** True if only runs that terminated early are known. They give no advice, but count for the workload's need. */
    public boolean isOfShortRuns() {
        return request(Resource.CPU).reason().kind() == Basis.Kind.SHORT_RUN;
    }

    public boolean isLowerBound(Resource resource) {
        return request(resource).reason().kind().isLowerBound()
                || limit(resource).reason().kind().isLowerBound();
    }

    /** How urgently the container needs more; 0 if it does not. */
    public double risk() {
        return Stream.concat(settings.stream(), podSettings.stream())
                .mapToDouble(ResourceSetting::risk)
                .max()
                .orElse(0);
    }

    /** The surplus of CPU and memory together, in cores. */
    public double savings() {
        return (double) surplus.cpuMillis() / Resource.CORE + (double) surplus.memoryBytes() / BYTES_PER_CORE;
    }
}
