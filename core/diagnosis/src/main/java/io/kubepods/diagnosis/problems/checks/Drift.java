package io.kubepods.diagnosis.problems.checks;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Facts;
import io.kubepods.diagnosis.problems.FixWords;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.diagnosis.problems.checks.cpu.Throttled;
import io.kubepods.measure.node.Measurements;
import io.kubepods.model.kubelet.Resize;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports cgroup files whose values differ from the pod's spec. */
public final class Drift implements Check {
    public static final String ID = "drift";

    /** The severity if a CPU quota below the spec throttles the container. It alerts as early as throttling does. */
    public static final int THROTTLING_SEVERITY = 50;

    @Override
    public Kind kind() {
        return new Kind(
                        ID,
                        Scope.POD_AND_CONTAINERS,
                        "A kernel file of the pod or a container does not match the spec in two reads in a row. The agent allows 30 s for a resize that it has not seen yet."
                                + " It is only a note, unless cpu.max or memory.max is lower than the spec's limit. If the kubelet's version is too new for this agent, only memory.max counts."
                                + " If such a cpu.max throttles the container, this problem replaces `throttled`, unless the pod accepts drift.",
                        "After a resize, replace the pod. Otherwise find out what wrote the file, such as a tool on the node or an NRI plugin. A new pod gets the spec's values.")
                .alerts(
                        Trigger.afterMinutes(Alert.PROBLEM, 8).fromSeverity(THROTTLING_SEVERITY),
                        Trigger.afterMinutes(Alert.PROBLEM, 29));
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
        Problem.Builder problem = describe(facts, confirmed).severity(40);
        Measurements.Throttling tooTight = tooTightQuota(facts);
        if (tooTight != null && Throttled.isOftenHit(tooTight)) {
            problem.severity(THROTTLING_SEVERITY)
                    .evidence("That quota of " + HumanUnits.cores(tooTight.limitCores()) + " throttles it in "
                            + HumanUnits.percent(tooTight.share())
                            + " of periods. A higher limit in the spec does not help.")
                    .lacks(Problem.CPU);
        }
        if (facts.spec().resize() == Resize.DONE) {
            return Result.of(problem.evidence("A resize has probably not reached the kernel.")
                    .fix(FixWords.REPLACE_POD));
        }
        return Result.of(problem.fix("Find out what on the node wrote this. A new pod gets the spec's values.")
                .fixedBy(Problem.OPERATOR));
    }

    /** Returns the throttling by this container's or pod's cpu.max, if that is lower than the spec's; otherwise null. */
    private static Measurements.@Nullable Throttling tooTightQuota(Facts facts) {
        if (facts.container() != null) {
            return facts.quotas().isOwnBelowSpec() ? facts.measured().cpu().own() : null;
        }
        return Stream.concat(facts.running().stream(), Stream.of(facts.measured()))
                .flatMap(each -> Stream.ofNullable(each.cpu().pods()))
                .filter(byPod -> facts.quotas().isPodsBelowSpec() && Throttled.isOftenHit(byPod))
                .findFirst()
                .orElse(null);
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
