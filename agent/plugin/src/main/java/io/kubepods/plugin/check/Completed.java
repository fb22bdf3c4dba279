package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.diagnosis.problems.HumanUnits.ago;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.checks.termination.Terminated;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Event;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports a pod in the phase Succeeded or Failed, but never a deleted pod. Succeeded is hidden only if the pod was
 * stopped. Failed is hidden by any known problem, and by a note on a termination with a known cause.
 */
final class Completed implements PodCheck {
    static final Kind COMPLETED = new Kind(
            "completed", Check.Scope.POD, "The pod or Job has done its work. This is only a note.", "Nothing.");

    @Override
    public List<Kind> kinds() {
        return List.of(COMPLETED);
    }

    @Override
    public Stream<Problem> run(KnownPod pod) {
        ApiPod api = pod.api();
        List<Problem> problems =
                pod.known().stream().filter(each -> !each.isNote()).toList();
        boolean wasStopped = api.parsed().lifecycle().disruption() != null
                || problems.stream().anyMatch(each -> PluginCatalogue.has(each, Trait.KILLED_BY_KUBELET));
        boolean isExplained = !problems.isEmpty()
                || pod.known().stream()
                        .anyMatch(each -> each.time() != null && !each.id().equals(Terminated.ID));
        return switch (api.isDeleted() ? "" : text(api.status(), "phase")) {
            case "Succeeded" -> wasStopped ? Stream.empty() : Stream.of(completed(api));
            case "Failed" -> isExplained ? Stream.empty() : Stream.of(failed(api));
            default -> Stream.empty();
        };
    }

    private static Problem completed(ApiPod pod) {
        return COMPLETED
                .note("completed"
                        + pod.parsed()
                                .lastExit()
                                .map(time -> " " + ago(time, pod.now()))
                                .orElse(""))
                .evidence("Its phase is Succeeded: its work ended with exit code 0.")
                .build();
    }

    /** Returns the problem of a failed pod whose status has no termination that explains the failure. */
    private static Problem failed(ApiPod pod) {
        Problem.Builder problem = Problem.titled("failed, but the pod's status does not say how")
                .id(Terminated.ID)
                .severity(30)
                .evidence(Api.says(text(pod.status(), "message")));
        pod.statuses().stream()
                .map(each -> each.at("/state/terminated/message").asString(""))
                .distinct()
                .forEach(message -> problem.evidence(Api.says(message)));
        return problem.evidence(pod.events().where(Event::isWarning).quote(pod.now()))
                .fix("Look at the Events of its node.")
                .build();
    }
}
