package io.kubepods.plugin.check.service;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Controller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What a Service sees of a pod or a template. It is equal for most replicas, so that a cluster's pods take little memory.
 *
 * @param workload the pod's workload, or the pod itself if it has none
 * @param probedPorts the TCP ports of its probes
 */
public record Backend(ObjectRef workload, JsonNode labels, List<Port> ports, List<String> probedPorts, State state) {
    /** How long a restarted pod must be ready to count as READY. A pod in a crash loop can be ready for a moment. */
    private static final Duration STEADY = Duration.ofMinutes(1);

    public enum State {
        READY,
        /** Ready, but only briefly since a restart. */
        RESTARTED,
        /** Not ready, although all its containers run. */
        UNREADY,
        DOWN,
        NO_PODS
    }

    public record Port(String name, String number, String protocol) {
        boolean isCalled(String target) {
            return target.equals(name) || target.equals(number);
        }

        @Override
        public String toString() {
            return number + "/" + protocol + (name.isEmpty() ? "" : " (" + name + ")");
        }
    }

    public static Backend of(ApiPod pod) {
        State ifReady = pod.restarts() == 0 || pod.isOlder(pod.readySince(), STEADY) ? State.READY : State.RESTARTED;
        boolean runs = text(pod.status(), "phase").equals("Running")
                && objects(pod.status(), "containerStatuses")
                        .allMatch(each -> each.path("state").has("running"));
        State ifUnready = runs ? State.UNREADY : State.DOWN;
        State state = pod.isReady() ? ifReady : ifUnready;
        return of(workloadOf(pod), pod.json(), pod.isDeleted() ? State.DOWN : state);
    }

    public static Backend withoutPods(Controller workload) {
        return of(workload.ref(), workload.json().at("/spec/template"), State.NO_PODS);
    }

    private static ObjectRef workloadOf(ApiPod pod) {
        Workload workload = pod.parsed().workload();
        return workload.equals(Workload.NONE)
                ? pod.ref()
                : new ObjectRef(workload.kind(), pod.parsed().namespace(), workload.name());
    }

    private static Backend of(ObjectRef workload, JsonNode pod, State state) {
        List<JsonNode> containers = elements(pod.path("spec"), "containers", "initContainers");
        List<Port> ports = containers.stream()
                .flatMap(each -> objects(each, "ports"))
                .map(port -> new Port(
                        text(port, "name"),
                        text(port, "containerPort"),
                        port.path("protocol").asString("TCP")))
                .toList();
        List<String> probed = containers.stream()
                .flatMap(each -> Stream.of("readinessProbe", "livenessProbe")
                        .flatMap(probe -> each.path(probe).findValuesAsString("port").stream()))
                .toList();
        return new Backend(workload, pod.at("/metadata/labels"), ports, probed, state);
    }

    public boolean isReady() {
        return state == State.READY || state == State.RESTARTED;
    }

    boolean isProbedAt(String number) {
        return probedPorts.stream()
                .anyMatch(each -> port(each).map(Port::number).orElse(each).equals(number));
    }

    Optional<Port> port(String target) {
        return ports.stream().filter(each -> each.isCalled(target)).findFirst();
    }
}
