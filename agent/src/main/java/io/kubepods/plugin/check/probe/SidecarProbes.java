package io.kubepods.plugin.check.probe;

import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.checks.NotReady;
import io.kubepods.plugin.objects.ApiPod;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A probe fails with the sidecar that it goes through. */
public final class SidecarProbes {
    private SidecarProbes() {}

    public static void blameSidecars(ApiPod pod, List<Problem> problems) {
        List<Problem> causes = problems.stream()
                .filter(each -> !each.isNote() && isDown(pod, each))
                .toList();
        problems.replaceAll(problem -> causes.stream()
                .filter(cause -> goesThrough(pod, problem, String.valueOf(cause.container())))
                .findFirst()
                .map(cause -> problem.toBuilder()
                        .severity(Math.min(problem.severity(), Math.max(1, cause.severity() - 1)))
                        .lacks(null)
                        .evidence("The probe goes through the container " + cause.container() + ", which fails too.")
                        .fix("Fix " + cause.container() + " first.")
                        .build())
                .orElse(problem));
    }

    private static boolean isDown(ApiPod pod, Problem problem) {
        String container = problem.container();
        return container != null && !pod.statusOf(container).path("ready").asBoolean(true);
    }

    /** Istio sends probes to a port of its proxy that no container declares. */
    private static boolean goesThrough(ApiPod pod, Problem problem, String sidecar) {
        if (!List.of(NotReady.ID, ProbeKill.ID).contains(problem.id()) || sidecar.equals(problem.container())) {
            return false;
        }
        JsonNode probe = pod.specOf(String.valueOf(problem.container()))
                .path(problem.id().equals(NotReady.ID) ? "readinessProbe" : "livenessProbe");
        return pod.specOf(sidecar).findValues("containerPort").contains(probe.findPath("port"))
                || (sidecar.equals("istio-proxy")
                        && probe.at("/httpGet/path").asString("").startsWith("/app-health/"));
    }
}
