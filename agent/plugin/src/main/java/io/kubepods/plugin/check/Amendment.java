package io.kubepods.plugin.check;

import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import java.util.List;

/** A step after the checks. It corrects the problems of a pod that has not ended, or adds to them. */
interface Amendment {
    default List<Kind> kinds() {
        return List.of();
    }

    /** @param problems a copy that it may change */
    void apply(KnownPod pod, List<Problem> problems);
}
