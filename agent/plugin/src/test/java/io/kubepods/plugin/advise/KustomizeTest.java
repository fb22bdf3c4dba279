package io.kubepods.plugin.advise;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.GoldenFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** {@code deploy/checks/chart} builds the golden file with kubectl, and {@code PluginLiveTest} sends such a build to an API server. */
@Tag("runs-once")
class KustomizeTest extends AdviseFixture {
    private static final Path OVERLAY = Path.of("src/test/resources/kustomize");

    @Test
    void eachPatchHasItsReasonsAndTextStaysInItsComment() throws IOException {
        YAMLMapper.shared()
                .readerFor(ObjectNode.class)
                .<ObjectNode>readValues(OVERLAY.resolve("base.yaml"))
                .readAll()
                .forEach(this::apply);
        cluster.addDeployment("elsewhere", "containers: [" + container("c", "- 1Gi - -") + "]");
        cluster.add("""
                {kind: HorizontalPodAutoscaler, metadata: {namespace: shop, name: h},
                  spec: {scaleTargetRef: {kind: Deployment, name: web.v1}, metrics: [{containerResource: {name: cpu, container: c, target: {averageUtilization: 80}}}]}}""");
        cluster.addPod("web.v1", "web-0", "a", "containers: [{name: c}]");
        cluster.addPod("elsewhere", "elsewhere-0", "a", "containers: [{name: c}]");
        addPodOf("Job", "backup-29604480", "backup-0");
        addPodOf("Rollout", "x\nresources: [injected.yaml]", "other-0");
        cluster.addAgent("a", Map.of("/api/v1/advice", """
                containers:
                - {namespace: shop, pod: web-0, container: c, observedMinutes: 40, settings: [
                    {setting: requests.cpu, recommended: '2', change: raise, reason: why, reasonCode: usual_cpu},
                    {setting: limits.memory, recommended: 3Gi, change: raise, reason: "a\\nresources: [b]\\u0085c\\u2028d\\uFFFE\\re", reasonCode: killed}]}
                - {namespace: shop, pod: web-0, container: 'no', observedMinutes: 40, settings: [{setting: requests.cpu, recommended: '2', change: raise, reason: why, reasonCode: usual_cpu}]}
                - {namespace: shop, pod: elsewhere-0, container: c, observedMinutes: 40, settings: [{setting: requests.memory, recommended: 2Gi, change: raise, reason: why, reasonCode: usual_cpu}]}
                - {namespace: shop, pod: backup-0, container: c, observedMinutes: 40, settings: [{setting: limits.memory, recommended: 4Gi, change: raise, reason: why, reasonCode: usual_cpu}]}
                - {namespace: shop, pod: other-0, container: c, observedMinutes: 40, settings: [{setting: limits.memory, recommended: 4Gi, change: raise, reason: why, reasonCode: usual_cpu}]}
                """));

        String component = cluster.run("advise -o kustomize").exits(0).out();

        assertEquals(
                "[apiVersion, kind, patches]",
                YAMLMapper.shared().readTree(component).propertyNames().toString());
        GoldenFile.check(OVERLAY.resolve("sizes/kustomization.yaml"), component);
    }

    private void apply(ObjectNode manifest) {
        cluster.add(manifest.toString()).withObject("/metadata").put("namespace", "shop");
    }

    private void addPodOf(String kind, String owner, String name) {
        cluster.addPod("", name, "a", "containers: [" + container("c", "1 1Gi - 2Gi") + "]")
                .withObject("/metadata/ownerReferences/0")
                .put("kind", kind)
                .put("name", owner);
    }

    /** Otherwise the new file would undo the first one. */
    @Test
    void theNextRunRepeatsWhatWasApplied() throws IOException {
        String spec = "containers: [" + container("c", "1 1Gi - 3Gi") + ", " + container("log", "1 1Gi - -") + "]";
        cluster.add("""
                {kind: Deployment, metadata: {namespace: shop, name: web, annotations: {kubepods-exporter/sized: 'c,removed'}},
                  spec: {template: {spec: {%s}}}}""".formatted(spec));
        cluster.addDeployment("other", spec);

        JsonNode patches = patches();

        assertEquals(1, patches.size());
        JsonNode patch = YAMLMapper.shared().readTree(patches.at("/0/patch").asString());
        assertEquals(
                "[" + container("c", "1 1Gi - 3Gi") + ",{\"name\":\"log\"}]",
                patch.at("/spec/template/spec/containers").toString());
        assertEquals("c", patch.findPath("kubepods-exporter/sized").asString());
    }

    @Test
    void withoutAdviceThereAreNoPatches() {
        assertEquals("[]", patches().toString());
    }

    @Test
    void aSilentNodeIsNamedInTheFile() throws IOException {
        cluster.addAgent("a", Map.of());
        cluster.addPod("web", "web-0", "bare", "containers: [{name: c}]");

        cluster.run("advise -o kustomize").exits(2).has("(?m)^# INCOMPLETE");
    }

    @Test
    void aComponentIsForOneNamespace() {
        cluster.run("advise -A -o kustomize").exits(1).has("one namespace");
        cluster.run("top -o kustomize").exits(1).has("Only advise");
    }

    private JsonNode patches() {
        return YAMLMapper.shared()
                .readTree(cluster.run("advise -o kustomize").exits(0).out())
                .path("patches");
    }
}
