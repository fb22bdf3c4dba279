package io.kubepods.diagnosis;

import io.kubepods.measure.needs.Resource;
import io.kubepods.model.kubelet.PodMemoryLimit;
import java.util.Comparator;
import java.util.List;

/**
 * A step that asks for more CPU or memory. A check rarely gives it a value, because that depends on the advice for the whole pod. {@link RaiseValues}
 * adds one, and the plugin fits it to the workload.
 *
 * @param setting such as {@code limits.cpu} or {@code spec.resources.limits.cpu}
 * @param lead the words before the setting. Released plugins find the step only if they end with "raise"
 * @param rest the words after it
 * @param edits that of the setting, and those that must rise with it; empty while no value is known
 */
public record Raise(String setting, String lead, String rest, List<Edit> edits, Source source) implements Step {
    private static final String OF_POD = "spec.resources.";

    /** Where its values come from. */
    public enum Source {
        NONE,
        /** The agent will have advice after ten minutes. */
        NOT_YET,
        ESTIMATE,
        ADVICE
    }

    public static Raise of(String setting) {
        return new Raise(setting, "Raise", ".", List.of(), Source.NONE);
    }

    public static Raise limit(Resource resource) {
        return of(resource.limitName);
    }

    public static Raise request(Resource resource) {
        return of(resource.requestName);
    }

    public static Raise podLimit(Resource resource) {
        return of(OF_POD + resource.limitName);
    }

    /** A limit that is the sum of the containers' has no field of its own. */
    public static Step podMemory(PodMemoryLimit limit, String lead, String rest) {
        return limit == PodMemoryLimit.POD_LEVEL
                ? podLimit(Resource.MEMORY).between(lead, rest)
                : new Advice(lead + " " + limit.setting() + rest);
    }

    public Raise between(String newLead, String newRest) {
        return new Raise(setting, newLead, newRest, edits, source);
    }

    public Raise with(List<Edit> values, Source from) {
        List<Edit> ordered = values.stream()
                .sorted(Comparator.comparing(each -> !each.field().equals(setting)))
                .toList();
        return new Raise(setting, lead, rest, ordered, from);
    }

    public Resource resource() {
        return setting.endsWith(Problem.CPU) ? Resource.CPU : Resource.MEMORY;
    }

    public boolean isOfPod() {
        return setting.startsWith(OF_POD);
    }

    public boolean isAmong(List<Edit> others) {
        return others.stream().anyMatch(each -> each.field().equals(setting));
    }
}
