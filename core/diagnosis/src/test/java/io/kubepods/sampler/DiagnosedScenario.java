package io.kubepods.sampler;

import io.kubepods.Diagnosed;
import io.kubepods.diagnosis.wiring.Diagnostics;
import java.util.List;
import java.util.Objects;

/** A {@link NodeScenario} whose sampler has the diagnosis, as in the agent. */
public abstract class DiagnosedScenario extends NodeScenario {
    @Override
    protected final void setUp(NodeSampler sampler) {
        Diagnostics.attachTo(sampler);
    }

    /** Returns the container, id and title of each problem that the node's report has. */
    protected List<String> problems() {
        node.sample(model -> model);
        return Diagnosed.reports(node.sampler).node().containers().stream()
                .flatMap(row -> row.problems().stream())
                .map(each ->
                        Objects.requireNonNullElse(each.container(), "pod") + " " + each.id() + ": " + each.title())
                .distinct()
                .sorted()
                .toList();
    }
}
