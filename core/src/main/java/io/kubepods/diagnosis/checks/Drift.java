package io.kubepods.diagnosis.checks;

import io.kubepods.diagnosis.Alert;
import io.kubepods.diagnosis.Check;
import io.kubepods.diagnosis.Facts;
import io.kubepods.diagnosis.HumanUnits;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Trigger;
import java.util.List;

public final class Drift implements Check {
    @Override
    public Kind kind() {
        return new Kind(
                        "drift",
                        Scope.POD_AND_CONTAINERS,
                        "A kernel file of the pod or a container has another value than the spec asks for, in two reads in a row. If the file was right before, it must differ for 30 s, because a resize may reach the kernel before the agent.",
                        "Find out what wrote it: a tool on the node, an NRI plugin, or a resize that failed. A new pod gets the spec's values.")
                .alerts(Trigger.after(Alert.PROBLEM, 29));
    }

    @Override
    public Result run(Facts facts) {
        if (!facts.spec().isKnown()) {
            return Result.unknown("the spec", "the agent does not have it");
        }
        List<Facts.Difference> all = facts.files().differences();
        List<Facts.Difference> confirmed =
                all.stream().filter(Facts.Difference::isConfirmed).toList();
        if (confirmed.isEmpty()) {
            return all.isEmpty()
                    ? Result.FINE
                    : Result.unknown("the kernel's files", "they differ from the spec, but may be changing");
        }
        List<String> files = confirmed.stream().map(Facts.Difference::file).toList();
        String owner = facts.container() == null ? "the pod's " : "";
        Problem.Builder problem = Problem.titled(owner + HumanUnits.listed(files)
                        + (files.size() == 1 ? " differs" : " differ") + " from the spec")
                .severity(40)
                .fix("Find out what on the node wrote this. A new pod gets the spec's values.")
                .fixedBy(Problem.OPERATOR);
        confirmed.forEach(each ->
                problem.evidence(each.file() + " is " + each.actual() + ", but should be " + each.expected() + "."));
        return Result.of(problem);
    }
}
