package io.kubepods.plugin.judge;

import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.check.workload.RolloutVerdict;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The verdicts on everything in a snapshot.
 *
 * @param workloads the verdicts on workloads and Services
 * @param rollout null unless the snapshot has a rollout whose newest revision fails
 */
public record Verdicts(List<Verdict> workloads, List<Verdict> pods, RolloutVerdict.@Nullable Summary rollout) {
    /** Returns the problems and notes of each subject. */
    public Map<ObjectRef, List<Problem>> bySubject() {
        return Stream.concat(workloads.stream(), pods.stream())
                .collect(Collectors.groupingBy(
                        Verdict::subject, Collectors.flatMapping(Verdict::all, Collectors.toList())));
    }

    /** Returns NAMESPACE/NAME of the subjects for which a check has failed because of a bug. */
    public Set<String> failed() {
        return Stream.concat(workloads.stream(), pods.stream())
                .filter(each -> each.diagnosis().hasFailure())
                .map(each -> each.subject().path())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
