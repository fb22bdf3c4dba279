package io.kubepods.diagnosis.problems;

import io.kubepods.diagnosis.sizing.ResourceSetting;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.runtime.Option;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One value of a pod's spec that a fix changes. The components are fields of the JSON API.
 *
 * @param container null for the problem's own container, and for a field of the pod
 * @param field of a container, such as {@code limits.cpu} or {@code livenessProbe.timeoutSeconds}; of the pod, if it begins with {@code spec.};
 *     or an option of a runtime, such as {@code -Xmx}
 * @param from the current value; null if it is not set, or not known
 */
public record Edit(
        @Nullable String container, String field, @Nullable String from, String to) {
    /** The {@code field} that stands for the size of a memory volume at this path. */
    public static final String SHARED_MEMORY = "/dev/shm";

    /** Adds {@code throttled} to the problems that the pod accepts. */
    public static final Edit ACCEPT_THROTTLING =
            new Edit(null, "metadata.annotations." + Pod.ACCEPT, null, "throttled");

    public static Edit of(String field, @Nullable Object from, Object to) {
        return new Edit(null, field, from == null ? null : from.toString(), to.toString());
    }

    /** Returns the edit from the value in the spec to the recommended value. */
    static Edit setting(@Nullable String container, String field, ResourceSetting value) {
        return new Edit(
                container,
                field,
                value.inSpec() < 0 ? null : value.text(value.inSpec()),
                value.text(value.recommended()));
    }

    public boolean isOfPod() {
        return field.startsWith("spec.");
    }

    /** True for an option of a runtime. {@code to} then has the option with its value. */
    public boolean isOption() {
        return Stream.of(Option.values()).anyMatch(each -> each.text().equals(field));
    }

    /** Describes the edit: "limits.cpu from 200m to 1". {@link #range} returns only " from 200m to 1". */
    public String words() {
        return field + (container == null ? "" : " of " + container) + range();
    }

    public String range() {
        return (from == null ? "" : " from " + from) + " to " + to;
    }
}
