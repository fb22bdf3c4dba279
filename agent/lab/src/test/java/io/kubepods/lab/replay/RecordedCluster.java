package io.kubepods.lab.replay;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.fail;

import io.kubepods.agent.server.http.Request;
import io.kubepods.plugin.fetch.AgentFinder;
import io.kubepods.plugin.fetch.Agents;
import io.kubepods.plugin.fetch.Collector;
import io.kubepods.plugin.fetch.LogSource;
import io.kubepods.plugin.fetch.ObjectSource;
import io.kubepods.plugin.objects.ApiPod;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/** The API server's objects at one moment of a recording. */
final class RecordedCluster implements ObjectSource, LogSource {
    /** By the plural of their kind, their namespace and their name. */
    private final Map<String, Map<String, Map<String, JsonNode>>> objects = new HashMap<>();

    /** By container id. */
    final Map<String, String> logs = new HashMap<>();

    void apply(Change change) {
        JsonNode metadata = change.object().path("metadata");
        Map<String, JsonNode> byName = objects.computeIfAbsent(
                        change.kind().toLowerCase(Locale.ROOT).replaceFirst("ss$", "sse") + "s", _ -> new TreeMap<>())
                .computeIfAbsent(text(metadata, "namespace"), _ -> new TreeMap<>());
        if (change.isDeletion()) {
            byName.remove(text(metadata, "name"));
        } else {
            byName.put(text(metadata, "name"), change.object());
        }
    }

    /** As with {@code --no-agents}. */
    Collector withoutAgents(InstantSource clock) {
        AgentFinder off = CommandLine.populateCommand(new AgentFinder(), "--no-agents");
        return new Collector(
                this, new Agents(this, off, (_, path) -> fail("asked an agent for " + path), (_, _) -> {}), clock);
    }

    List<JsonNode> all(String plural) {
        List<JsonNode> all = new ArrayList<>();
        list(plural, "", "", "", all::add);
        return all;
    }

    @Override
    public void list(String resource, String namespace, String labels, String fields, Consumer<JsonNode> items) {
        Map<String, Map<String, JsonNode>> byNamespace =
                objects.getOrDefault(resource.substring(resource.lastIndexOf('/') + 1), Map.of());
        Predicate<JsonNode> isSelected = selector(labels, key -> "/metadata/labels/" + key.replace("/", "~1"))
                .and(selector(fields, key -> "/" + key.replace('.', '/')));
        for (Map<String, JsonNode> byName :
                namespace.isEmpty() ? byNamespace.values() : List.of(byNamespace.getOrDefault(namespace, Map.of()))) {
            byName.values().stream().filter(isSelected).forEach(items);
        }
    }

    /** The recordings have no Namespaces. */
    @Override
    public void require(String kind, String name) throws IOException, InterruptedException {
        if (!kind.equals("namespace")) {
            ObjectSource.super.require(kind, name);
        }
    }

    /** Chooses the instance as the kubelet's validateContainerLogStatus does. */
    @Override
    public byte[] tail(Request request) throws IOException {
        List<JsonNode> statuses = new ArrayList<>();
        list(
                "pods",
                request.namespace(),
                "",
                "metadata.name=" + request.pod(),
                pod -> statuses.addAll(elements(pod.path("status"), "initContainerStatuses", "containerStatuses")));
        JsonNode status = ApiPod.named(statuses, request.container());
        boolean isLast = request.isPrevious() || status.path("state").has("waiting");
        String log = logs.get(text(isLast ? status.at("/lastState/terminated") : status, "containerID"));
        if (log == null) {
            throw new IOException("it is not in the recording");
        }
        return log.getBytes(UTF_8);
    }

    private static Predicate<JsonNode> selector(String terms, UnaryOperator<String> pointerOfKey) {
        Predicate<JsonNode> all = _ -> true;
        for (String term : terms.isEmpty() ? new String[0] : terms.split(",", -1)) {
            String[] sides = term.replace("!=", "=").split("=", 2);
            JsonPointer field = JsonPointer.compile(pointerOfKey.apply(sides[0]));
            boolean mustEqual = !term.contains("!=");
            all = all.and(object -> object.at(field).asString("").equals(sides[1]) == mustEqual);
        }
        return all;
    }
}
