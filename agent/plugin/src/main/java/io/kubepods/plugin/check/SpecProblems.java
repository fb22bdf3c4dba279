package io.kubepods.plugin.check;

import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.model.kubelet.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the agent's checks that need only the spec, because a pod may have no agent, or an older one. */
final class SpecProblems implements PodCheck {
    @Override
    public Stream<Problem> run(KnownPod pod) {
        if (pod.api().hasEnded()) {
            return Stream.empty();
        }
        Pod parsed = pod.api().parsed();
        Instant now = pod.api().now();
        List<Facts> facts = new ArrayList<>(List.of(Facts.ofSpec(now, null, parsed)));
        parsed.info().spec().allContainers().forEach(each -> facts.add(Facts.ofSpec(now, each.name(), parsed)));
        Set<String> knownIds = pod.known().stream().map(Problem::id).collect(Collectors.toSet());
        return Diagnosis.of(facts, List.of()).problems().stream()
                .filter(each -> each.has(Trait.OF_SPEC) && !knownIds.contains(each.id()));
    }
}
