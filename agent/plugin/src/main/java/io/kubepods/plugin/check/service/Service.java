package io.kubepods.plugin.check.service;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.Requirement;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * The parts of a Kubernetes Service that decide which pods and ports it reaches.
 *
 * @param selector the labels of its pods; empty if something else provides its endpoints
 * @param address its cluster IP, or None
 * @param publishesUnready its {@code publishNotReadyAddresses}
 */
public record Service(
        ObjectRef ref, List<Requirement> selector, String address, List<Port> ports, boolean publishesUnready) {
    /** A port of the Service. The target is its targetPort: a number or a name. */
    public record Port(String target, String protocol) {}

    public static Service of(JsonNode json) {
        JsonNode spec = json.path("spec");
        return new Service(
                new ObjectRef("Service", Api.namespace(json), Api.name(json)),
                text(spec, "type").equals("ExternalName") ? List.of() : Requirement.ofLabels(spec.path("selector")),
                text(spec, "clusterIP"),
                objects(spec, "ports")
                        .map(port -> new Port(
                                port.path("targetPort").asString(text(port, "port")),
                                port.path("protocol").asString("TCP")))
                        .toList(),
                spec.path("publishNotReadyAddresses").asBoolean(false));
    }

    /** True if this backend is an endpoint that can answer. */
    boolean reaches(Backend backend) {
        return backend.state() == Backend.State.READY || (publishesUnready && backend.state() == Backend.State.UNREADY);
    }

    public boolean selects(JsonNode labels) {
        return !selector.isEmpty() && selector.stream().allMatch(each -> each.isMetBy(labels));
    }

    /** Returns true if the Service forwards to target ports. A headless one's clients choose the port themselves. */
    boolean routes() {
        return !selector.isEmpty() && !address.equals("None");
    }

    boolean targetsDeclaredPort(Backend backend) {
        return ports.stream().anyMatch(port -> backend.port(port.target).isPresent());
    }

    /** True if the text has its address or its host name, as a pod of this namespace would write it. */
    public boolean isNamedIn(String text, String namespace) {
        if (!text.contains(ref.name()) && !(routes() && text.contains(address))) {
            return false;
        }
        String domain = "(\\." + Pattern.quote(ref.namespace()) + "(\\.svc[\\w.]*)?)"
                + (namespace.equals(ref.namespace()) ? "?" : "");
        String host = "(?<![\\w.-])(?<![^/]/)([\\w-]+-\\d+\\.)?" + Pattern.quote(ref.name()) + domain;
        String ip = routes() && !address.isEmpty() ? "|(?<![\\w.])" + Pattern.quote(address) : "";
        return Pattern.compile("(" + host + ip + ")(?![\\w-]|\\.\\w)")
                .matcher(text)
                .find();
    }

    @Override
    public String toString() {
        return "Service " + ref.name();
    }
}
