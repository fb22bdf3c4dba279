package io.kubepods.plugin.fetch;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.plugin.check.scheduling.NodeMatcher;
import io.kubepods.plugin.check.scheduling.Refusal;
import io.kubepods.plugin.fetch.OptionalLists.Listing;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Described;
import io.kubepods.plugin.objects.Events;
import io.kubepods.plugin.objects.Inventory;
import io.kubepods.plugin.objects.Inventory.Part;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Fetches claims and the parts of an {@link Inventory}, each only if the state of a pod calls for it. */
final class InventoryCollector {
    /** The most namespaces whose claims or ConfigMaps are fetched. Each takes requests of its own. */
    private static final int MAX_NAMESPACES = 10;

    private static final int MAX_HOST_PORT_NODES = 3;

    final Map<String, Map<String, Described>> claims = new HashMap<>();
    private final Map<Part, List<JsonNode>> parts = new EnumMap<>(Part.class);
    private final OptionalLists lists;

    InventoryCollector(OptionalLists lists) {
        this.lists = lists;
    }

    Inventory result() {
        return new Inventory(parts);
    }

    /** Fetches what may explain why pods have no node: claims, volumes, nodes, and the holders of host ports. */
    void addForScheduling(List<ApiPod> pods) throws InterruptedException {
        List<ApiPod> waiting = pods.stream().filter(pod -> pod.node().isEmpty()).toList();
        for (Map.Entry<String, Set<String>> names : namesByNamespace(waiting, ApiPod::claims)) {
            addClaims(names.getKey(), names.getValue());
        }
        boolean hasPendingClaim = claims.values().stream()
                .flatMap(each -> each.values().stream())
                .anyMatch(claim -> text(claim.json().path("status"), "phase").equals("Pending"));
        if (hasPendingClaim) {
            add(Part.VOLUMES, new Listing("volumes", "persistentvolumes", ""), "", _ -> true);
            add(
                    Part.STORAGE_CLASSES,
                    new Listing("StorageClasses", "storage.k8s.io/v1/storageclasses", ""),
                    "",
                    _ -> true);
        }
        if (waiting.stream().anyMatch(pod -> !pod.refusal().isEmpty())) {
            add(Part.NODES, new Listing("nodes", "nodes", ""), "", _ -> true);
        }
        List<String> nodesWithTakenPort = waiting.stream()
                .filter(pod -> Refusal.HOST_PORT.isIn(pod.refusal()))
                .flatMap(pod -> new NodeMatcher(pod, result()).usable().stream().limit(1))
                .map(Api::name)
                .distinct()
                .limit(MAX_HOST_PORT_NODES)
                .toList();
        for (String node : nodesWithTakenPort) {
            add(
                    Part.PORT_HOLDERS,
                    new Listing("who holds the host port", "pods", ""),
                    "spec.nodeName=" + node,
                    json -> json.path("spec").findValue("hostPort") != null);
        }
    }

    /** Fetches the metadata of the ConfigMaps that these pods use, if the pods have started. */
    void addConfigMaps(List<ApiPod> pods) throws InterruptedException {
        List<ApiPod> started = pods.stream()
                .filter(pod -> pod.restarts() > 0 || text(pod.status(), "phase").matches("Running|Failed"))
                .toList();
        for (Map.Entry<String, Set<String>> names : namesByNamespace(started, ApiPod::configMaps)) {
            parts.computeIfAbsent(Part.CONFIG_MAPS, _ -> new ArrayList<>())
                    .addAll(lists.byName(
                                    new Listing("edits of ConfigMaps", ObjectSource.CONFIG_MAPS, names.getKey()),
                                    names.getValue())
                            .values());
        }
    }

    private void addClaims(String namespace, Set<String> names) throws InterruptedException {
        Map<String, JsonNode> found = lists.byName(new Listing("claims", "persistentvolumeclaims", namespace), names);
        if (!found.isEmpty()) {
            Events events = lists.events(
                    new Listing("Events", "events", namespace),
                    "involvedObject.kind=PersistentVolumeClaim",
                    event -> names.contains(event.name()));
            found.forEach((name, json) -> claims.computeIfAbsent(namespace, _ -> new HashMap<>())
                    .put(name, new Described(json, events.about(text(json.path("metadata"), "uid")))));
        }
    }

    private static List<Map.Entry<String, Set<String>>> namesByNamespace(
            List<ApiPod> pods, Function<ApiPod, List<String>> names) {
        Map<String, Set<String>> all = new TreeMap<>();
        pods.forEach(pod -> names.apply(pod)
                .forEach(name -> all.computeIfAbsent(pod.parsed().namespace(), _ -> new TreeSet<>())
                        .add(name)));
        return all.entrySet().stream().limit(MAX_NAMESPACES).toList();
    }

    /** Adds the wanted objects of a list to a part of the inventory. A list that fails adds nothing. */
    private void add(Part part, Listing listing, String fields, Predicate<JsonNode> isWanted)
            throws InterruptedException {
        List<JsonNode> found = new ArrayList<>(parts.getOrDefault(part, List.of()));
        if (lists.list(
                listing,
                fields,
                json -> Stream.of(json)
                        .filter(isWanted)
                        .map(InventoryCollector::withoutLargeFields)
                        .forEach(found::add))) {
            parts.put(part, found);
        }
    }

    private static JsonNode withoutLargeFields(JsonNode object) {
        if (object.path("status") instanceof ObjectNode status) {
            status.remove("images");
        }
        return Api.withoutManagedFields(object);
    }
}
