package io.kubepods.agent.metrics;

import io.kubepods.agent.exposition.Family;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/** The metric families of both paths, to check the documentation and what is served. */
public final class AllFamilies {
    private AllFamilies() {}

    public static Stream<Family<?>> ofTheNode() {
        return Stream.of(
                        ContainerFamilies.ALL,
                        AdviceFamilies.CONTAINERS,
                        OomFamilies.CONTAINERS,
                        PodFamilies.ALL,
                        AdviceFamilies.PODS,
                        OomFamilies.PODS,
                        TerminationFamilies.CONTAINERS,
                        TerminationFamilies.PODS,
                        SliceFamilies.ALL,
                        OomFamilies.SLICES,
                        NodeFamilies.ALL)
                .flatMap(List::stream);
    }

    public static Stream<Family<?>> ofCadvisor() {
        return Stream.of(
                        CadvisorFamilies.rows(InstantSource.system(), new DiskFamilies()),
                        CadvisorFamilies.OOMS,
                        CadvisorFamilies.MACHINE,
                        CadvisorFamilies.INTERFACES)
                .flatMap(List::stream);
    }
}
