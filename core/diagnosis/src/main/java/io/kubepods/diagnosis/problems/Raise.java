package io.kubepods.diagnosis.problems;

import io.kubepods.model.kubelet.PodMemoryLimit;
import io.kubepods.model.kubelet.Resource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A step that asks for more CPU or memory. A check rarely gives it a value, because that depends on the advice for the whole pod. {@link RaiseValues}
 * adds one, and the plugin fits it to the workload.
 *
 * @param setting such as {@code limits.cpu} or {@code spec.resources.limits.cpu}
 * @param edits the setting's edit, and the edits of values that must rise with it; empty while no value is known
 */
public record Raise(String setting, When when, List<Edit> edits, Source source) implements Step {
    private static final String POD_PREFIX = "spec.resources.";

    /** How the step relates to the steps before it. */
    public enum When {
        NOW,
        /** The higher value only delays the harm. */
        TO_GAIN_TIME,
        /** Take this step if the previous one has not helped. */
        IF_NOT_ENOUGH,
        /** Take this step instead of the previous one, which reduces the use. */
        IF_NEEDED,
        /** The step helps only if the program can use more CPUs. Its words also suggest replicas. */
        IF_MORE_THREADS
    }

    /** Where the values of the edits come from. */
    public enum Source {
        NONE,
        /** The agent has advice only after ten minutes without a restart. */
        NOT_YET,
        ESTIMATE,
        ADVICE
    }

    public static Raise of(String setting) {
        return new Raise(setting, When.NOW, List.of(), Source.NONE);
    }

    public static Raise limit(Resource resource) {
        return of(resource.limitName);
    }

    public static Raise request(Resource resource) {
        return of(resource.requestName);
    }

    public static Raise podLimit(Resource resource) {
        return of(POD_PREFIX + resource.limitName);
    }

    /** Raises the pod's memory limit. If that is the sum of the containers' limits, it has no field, so the step is only advice. */
    public static Step podMemory(PodMemoryLimit limit, When when) {
        return limit == PodMemoryLimit.POD_LEVEL
                ? podLimit(Resource.MEMORY).when(when)
                : new Advice(FixWords.lead(when) + " " + limit.setting() + ".");
    }

    /** Returns the same raise for the pod's {@code spec.resources}. */
    Raise forPod() {
        List<Edit> ofPod = edits.stream()
                .map(each -> Edit.of(POD_PREFIX + each.field(), each.from(), each.to()))
                .toList();
        return new Raise(POD_PREFIX + setting, when, ofPod, source);
    }

    public Raise when(When value) {
        return new Raise(setting, value, edits, source);
    }

    /** Returns a copy with these edits. The edit of its own setting comes first. */
    public Raise with(List<Edit> values, Source from) {
        List<Edit> ordered = values.stream()
                .sorted(Comparator.comparing(each -> !each.field().equals(setting)))
                .toList();
        return new Raise(setting, when, ordered, from);
    }

    public Resource resource() {
        return setting.endsWith(Problem.CPU) ? Resource.CPU : Resource.MEMORY;
    }

    /** Returns the setting without the prefix of a pod's setting, such as {@code limits.cpu}. */
    public String shortSetting() {
        return setting.replace(POD_PREFIX, "");
    }

    public boolean isLimit() {
        return setting.endsWith(resource().limitName);
    }

    public boolean isOfPod() {
        return setting.startsWith(POD_PREFIX);
    }

    /** Returns the edit of the setting itself; empty if no value is known. */
    public Optional<Edit> ownEdit() {
        return edits.stream().filter(each -> each.field().equals(setting)).findFirst();
    }
}
