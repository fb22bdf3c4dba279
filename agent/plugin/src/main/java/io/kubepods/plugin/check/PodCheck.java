package io.kubepods.plugin.check;

import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import java.util.List;
import java.util.stream.Stream;

/** Finds problems of one existing pod, without seeing other checks' results. {@link PluginCatalogue} lists all. */
interface PodCheck {
    /** Returns the kinds of problems that this check defines. It may also report the agent's or another check's. */
    default List<Kind> kinds() {
        return List.of();
    }

    Stream<Problem> run(KnownPod pod);
}
