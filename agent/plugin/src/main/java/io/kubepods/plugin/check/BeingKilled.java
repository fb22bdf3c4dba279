package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.plugin.check.probe.ProbeKill;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports a container that the kubelet is killing for a failed probe. A program that ignores SIGTERM runs on for its
 * grace period, and only an Event shows the kill.
 */
final class BeingKilled implements PodCheck {
    @Override
    public Stream<Problem> run(KnownPod pod) {
        return pod.api().statuses().stream()
                .map(status -> text(status, "name"))
                .filter(name -> pod.shouldRunOnNode() && !pod.wasKilledByProbe(name))
                .flatMap(name -> problem(pod, name).stream());
    }

    static Optional<Problem> problem(KnownPod pod, String container) {
        ApiPod api = pod.api();
        Instant startedAt = Api.time(api.statusOf(container).at("/state/running"), "startedAt");
        if (startedAt == null) {
            return Optional.empty();
        }
        ProbeKill probe = new ProbeKill(container, api.specOf(container), api.events(), startedAt, api.now());
        return probe.proof()
                .map(kill -> probe.problem(kill, "being killed", pod.seen(container), api.now())
                        .severity(ProbeKill.SEVERITY)
                        .container(container, null)
                        .build());
    }
}
