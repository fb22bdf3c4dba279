package io.kubepods.agent.support;

/** How a {@link TestPod} writes its requests and limits. */
public enum SpecForm {
    /** On the container, with memory in Mi. */
    PLAIN,
    /** With M instead of Mi. The kernel rounds such a limit down to whole pages. */
    DECIMAL,
    /** In the pod's {@code spec.resources}. The container inherits the limits. */
    POD_LEVEL
}
