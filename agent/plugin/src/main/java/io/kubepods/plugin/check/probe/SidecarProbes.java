package io.kubepods.plugin.check.probe;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.checks.NotReady;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.plugin.objects.ApiPod;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Blames a failing sidecar for the failure of another container's probe that goes through that sidecar. */
public final class SidecarProbes {
    private static final String ISTIO = "istio-proxy";

    /** Istio sends probes to these ports of its proxy, which often no container declares. */
    private static final Set<String> ISTIO_PORTS = Set.of("15020", "15021");

    private SidecarProbes() {}

    public static void blameSidecars(ApiPod pod, List<Problem> problems) {
        List<Problem> causes = problems.stream()
                .filter(each -> !each.isNote() && each.container() != null)
                .toList();
        problems.replaceAll(problem -> causes.stream()
                .filter(cause -> explains(pod, cause, problem))
                .findFirst()
                .map(cause -> blame(problem, cause))
                .orElse(problem));
    }

    private static Problem blame(Problem problem, Problem cause) {
        return problem.toBuilder()
                .severity(Math.min(problem.severity(), Math.max(1, cause.severity() - 1)))
                .lacks(null)
                .evidence("The probe goes through the container " + cause.container() + ", which fails too.")
                .fix("Fix " + cause.container() + " first.")
                .build();
    }

    /**
     * Returns true if the problem's probe goes through the cause's container, and that is unready. A sidecar that is
     * ready again explains only refused connections, because any other answer shows that it was running.
     */
    private static boolean explains(ApiPod pod, Problem cause, Problem problem) {
        String sidecar = String.valueOf(cause.container());
        String name = String.valueOf(problem.container());
        JsonNode spec = pod.specOf(name);
        boolean isDown = !pod.statusOf(sidecar).path("ready").asBoolean(true);
        return probeTypes(problem).stream()
                .map(type -> Probe.of(type, spec, pod.events().ofContainer(name)))
                .filter(probe -> sidecar.equals(target(probe.spec(), spec, containers(pod))))
                .anyMatch(probe -> isDown
                        || (cause.time() != null
                                && probe.failures()
                                        .newest()
                                        .filter(Probe::wasRefused)
                                        .isPresent()));
    }

    /** Returns the probes that can have caused the problem. */
    private static List<String> probeTypes(Problem problem) {
        return switch (problem.id()) {
            case NotReady.ID -> List.of("readiness", "startup");
            case ProbeKill.ID -> List.of("liveness", "startup");
            default -> List.of();
        };
    }

    /** Returns the specs of the containers that run together: the main ones and the sidecars. */
    public static List<JsonNode> containers(ApiPod pod) {
        PodSpec spec = pod.parsed().info().spec();
        return spec.allContainers()
                .filter(each -> each.sidecar() || spec.isMain(each.name()))
                .map(each -> pod.specOf(each.name()))
                .toList();
    }

    /** Returns the name of the other container that gets the probe's requests; null if there is none, or that is not known. */
    static @Nullable String target(JsonNode probe, JsonNode container, List<JsonNode> all) {
        String port = probe.findPath("port").asString("");
        if (port.isEmpty() || declares(container, port)) {
            return null;
        }
        List<JsonNode> others = all.stream()
                .filter(each -> !text(each, "name").equals(text(container, "name")))
                .toList();
        boolean isOfIstio = ISTIO_PORTS.contains(port)
                || probe.at("/httpGet/path").asString("").startsWith("/app-health/");
        return Stream.concat(
                        others.stream().filter(each -> declares(each, port)),
                        others.stream()
                                .filter(each -> isOfIstio
                                        && (others.size() == 1
                                                || text(each, "name").equals(ISTIO))))
                .map(each -> text(each, "name"))
                .findFirst()
                .orElse(null);
    }

    private static boolean declares(JsonNode container, String port) {
        return objects(container, "ports")
                .anyMatch(each -> text(each, "containerPort").equals(port));
    }
}
