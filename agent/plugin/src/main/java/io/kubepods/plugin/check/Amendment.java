package io.kubepods.plugin.check;

import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import java.util.List;

/** A step after the checks. It corrects the problems of a pod that has not terminated, or adds to them. */
interface Amendment {
    default List<Kind> kinds() {
        return List.of();
    }

    /** Changes the list of problems in place. The list is a copy. */
    void apply(KnownPod pod, List<Problem> problems);
}
