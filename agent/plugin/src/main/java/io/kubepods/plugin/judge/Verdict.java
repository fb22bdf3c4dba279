package io.kubepods.plugin.judge;

import io.kubepods.diagnosis.problems.Bug;
import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.check.JudgedTermination;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Events;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with one workload or Service, or with one pod on one node.
 *
 * @param inputs what was known about a pod; null for other subjects
 * @param terminations each single termination, if the snapshot has the agent's records or there is no agent
 */
public record Verdict(
        ObjectRef subject, @Nullable PodInputs inputs, Diagnosis diagnosis, List<JudgedTermination> terminations) {
    /** Returns what was known about the pod. Throws if the subject is no pod. */
    public PodInputs pod() {
        return Objects.requireNonNull(inputs);
    }

    /** True for a termination after which the pod has been ready for a while, or that is long ago. Only for a pod. */
    public boolean isPast(Problem problem, Instant now) {
        return problem.time() != null
                && ApiPod.of(pod().json(), Events.UNREADABLE, now)
                        .filter(pod -> PastFailure.is(problem, pod))
                        .isPresent();
    }

    /** The problems, and then the notes. */
    public Stream<Problem> all() {
        return Stream.concat(diagnosis.problems().stream(), diagnosis.notes().stream());
    }

    /** Changes each problem, which may become a note. If that throws, the step is only listed as not checked. */
    Verdict map(String step, UnaryOperator<Problem> change) {
        try {
            List<Problem> changed = all().map(change).toList();
            Diagnosis next = new Diagnosis(
                    changed.stream().filter(each -> !each.isNote()).toList(),
                    changed.stream().filter(Problem::isNote).toList(),
                    diagnosis.notChecked(),
                    diagnosis.hasFailure());
            return new Verdict(
                    subject,
                    inputs,
                    next,
                    terminations.stream().map(end -> end.map(change)).toList());
        } catch (RuntimeException | Error e) {
            return failed(Bug.caught(step, e));
        }
    }

    Verdict failed(Bug bug) {
        return new Verdict(subject, inputs, diagnosis.withFailures(List.of(bug.notChecked())), terminations);
    }
}
