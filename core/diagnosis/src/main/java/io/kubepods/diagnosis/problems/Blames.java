package io.kubepods.diagnosis.problems;

import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Resource;

/** The {@link Blame} for each resource of a node. */
public record Blames(Blame cpu, Blame memory) {
    public static final Blames NONE = new Blames(Blame.none(Resource.CPU), Blame.none(Resource.MEMORY));

    public Blame of(Resource resource) {
        return resource == Resource.CPU ? cpu : memory;
    }

    /** Returns true if this and the other blames disagree on whether the pod is a culprit, for CPU or for memory. */
    public boolean differFor(Pod pod, Blames other) {
        return cpu.blames(pod) != other.cpu.blames(pod) || memory.blames(pod) != other.memory.blames(pod);
    }
}
