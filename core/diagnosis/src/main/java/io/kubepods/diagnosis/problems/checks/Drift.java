package io.kubepods.diagnosis.problems.checks;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.FixWords;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.model.kubelet.Resize;
import java.util.List;

/** Reports cgroup files whose values differ from the pod's spec. */
public final class Drift implements Check {
    @Override
    public Kind kind() {
        return new Kind(
                        "drift",
                        Scope.POD_AND_CONTAINERS,
                        "A kernel file of the pod or a container does not match the spec in two reads in a row. The agent allows 30 s for a resize that it has not seen yet."
                                + " It is only a note, unless cpu.max or memory.max is lower than the spec's limit. If the kubelet's version is too new for this agent, only memory.max counts.",
                        "After a resize, replace the pod. Otherwise find out what wrote the file, such as a tool on the node or an NRI plugin. A new pod gets the spec's values.")
                .alerts(Trigger.afterMinutes(Alert.PROBLEM, 29));
    }

    @Override
    public Result run(Facts facts) {
        if (!facts.spec().isKnown()) {
            return Result.unknown("the spec", "the agent does not have it");
        }
        List<Facts.Difference> differences = facts.files().differences();
        List<Facts.Difference> confirmed =
                differences.stream().filter(Facts.Difference::isConfirmed).toList();
        List<Facts.Difference> maybeIntended =
                differences.stream().filter(Facts.Difference::mayBeIntended).toList();
        if (confirmed.isEmpty() && !maybeIntended.isEmpty()) {
            return Result.of(describe(facts, maybeIntended)
                    .evidence("The kubelet is newer than this agent knows, so this may be intended."));
        }
        if (confirmed.isEmpty()) {
            return differences.isEmpty()
                    ? Result.FINE
                    : Result.unknown("the kernel's files", "they differ from the spec, but may be changing");
        }
        // Kubernetes changes its formulas. Only a limit that is too tight is sure to take something from the pod.
        if (confirmed.stream().noneMatch(Facts.Difference::isTooTight)) {
            return Result.of(describe(facts, confirmed).evidence("No limit is lower than the spec's."));
        }
        if (facts.spec().resize() == Resize.DONE) {
            return Result.of(describe(facts, confirmed)
                    .severity(40)
                    .evidence("A resize has probably not reached the kernel.")
                    .fix(FixWords.REPLACE_POD));
        }
        return Result.of(describe(facts, confirmed)
                .severity(40)
                .fix("Find out what on the node wrote this. A new pod gets the spec's values.")
                .fixedBy(Problem.OPERATOR));
    }

    private static Problem.Builder describe(Facts facts, List<Facts.Difference> differences) {
        List<String> files = differences.stream().map(Facts.Difference::file).toList();
        String owner = facts.container() == null ? "the pod's " : "";
        Problem.Builder problem = Problem.titled(
                owner + HumanUnits.listed(files) + (files.size() == 1 ? " differs" : " differ") + " from the spec");
        differences.forEach(each ->
                problem.evidence(each.file() + " is " + each.actual() + ", but should be " + each.expected() + "."));
        return problem;
    }
}
