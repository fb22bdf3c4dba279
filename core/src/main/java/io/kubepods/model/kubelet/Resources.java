package io.kubepods.model.kubelet;

/** {@code resources} of a container or pod, after the API server has added its defaults. */
public record Resources(ResourceAmounts requests, ResourceAmounts limits) {
    public static final Resources NONE = new Resources(ResourceAmounts.NONE, ResourceAmounts.NONE);
}
