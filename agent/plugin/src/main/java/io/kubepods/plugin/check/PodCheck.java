package io.kubepods.plugin.check;

import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import java.util.List;
import java.util.stream.Stream;

/** Looks for problems of one existing pod. It does not see what other checks find. {@link PluginCatalogue} lists all checks. */
interface PodCheck {
    /** The kinds of problems that this check defines. It may also report those of the agent or of another check. */
    default List<Kind> kinds() {
        return List.of();
    }

    Stream<Problem> run(KnownPod pod);
}
