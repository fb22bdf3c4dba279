package io.kubepods.plugin.advise;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.plugin.SimulatedCluster.Result;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** Workloads for which the highest need is not the right value. */
@Tag("runs-once")
@Tag("long")
class HarmlessAdviceTest extends AdviseFixture {
    private static final double MIB = 1 << 20;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # template      | limit of the day | need | patch           | remark
            - 2Gi - 2Gi     | 2048             | 100  | - 1Gi - 1Gi     | After the change, watch
            - 1Gi - 2Gi     | 2048             | 100  | - 100Mi - 1Gi   | After the change, watch
            - 2Gi - 2Gi     | 0                | 1280 | - 1280Mi - 1280Mi | After the change, watch
            - 1Gi - 1Gi     | 2048             | 100  | - - - -         | needs 100Mi, but .*at most half in a day
            - 1Gi - 1Gi     | 1024             | 100  | - 512Mi - 512Mi | After the change, watch
            """)
    void aMemoryLimitFallsByAtMostHalfInADay(String template, int ofDay, int need, String expected, String remark)
            throws IOException {
        cluster.addDeployment("web", "containers: [" + container("c", template) + "]");
        String store = store(Map.of(
                "observed", 604_800.0,
                "day:memory", 604_800.0,
                "highest-of-day:limits.memory", ofDay * MIB,
                "need:requests.memory", need * MIB,
                "need:limits.memory", need * MIB));

        Result patch = cluster.run("advise deploy/web -o patch" + store);

        assertEquals(expected, patched(patch.has(remark)));
    }

    /** The history is from before the worker got its limit. */
    @ParameterizedTest
    @CsvSource({"throttled, - - - -", "KubepodsThrottledTooLong, - - - -", "io_wait, 750m - 2 -"})
    void aTemplateThatAcceptsThrottlingGetsNoMoreCpu(String accepted, String expected) throws IOException {
        cluster.add("""
                {kind: Deployment, metadata: {namespace: shop, name: web},
                 spec: {template: {metadata: {annotations: {kubepods-exporter/accept: %s}}, spec: {containers: [%s]}}}}""".formatted(accepted, container("c", "50m - 380m -")));
        String store = store(Map.of("need:requests.cpu", 0.75, "need:limits.cpu", 2.0, "last:limits.cpu", 0.38));

        assertEquals(expected, patched(cluster.run("advise deploy/web -o patch" + store)));
    }

    @Test
    void theHistoryRaisesNoCpuOfACulprit() throws IOException {
        String spec = "containers: [" + container("c", "50m - 1 -") + "]";
        cluster.addDeployment("web", spec);
        addReplica("a", spec, "c", "50m - - -", "null, need: 50m, reasonCode: can_wait");
        String store = store(Map.of("need:requests.cpu", 1.1, "need:limits.cpu", 2.0, "last:limits.cpu", 1.0));

        assertEquals("- - - -", patched(cluster.run("advise deploy/web -o patch" + store)));
    }

    @Test
    void theObservedTimeAloneDoesNotMakeADay() throws IOException {
        cluster.addDeployment("web", "containers: [" + container("c", "- 1Gi - -") + "]");
        String store = store(
                Map.of("observed", 90_000.0, "need:requests.memory", 100 * MIB, "last:limits.memory", 2048 * MIB));

        assertEquals("- - - -", patched(cluster.run("advise deploy/web -o patch" + store)));
    }

    @ParameterizedTest
    @CsvSource({"1 1Gi 2 2Gi, 1 1Gi 2 3Gi", "1 1Gi 1 1Gi, 1 3Gi 1 3Gi"})
    void emptyResourcesOfThePodBlockNothing(String template, String expected) throws IOException {
        String spec = "resources: {}, containers: [" + container("c", template) + "]";
        cluster.addDeployment("web", spec);
        addReplica("a", spec, "c", "- - - 3Gi", "raise");

        assertEquals(expected, patched(patch()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # mode  | policy                                                      | patch           | remark
            null    | containerName: other                                        | - - - -         | minAllowed.memory to 184Mi for the container c .* v\\. .*at least 368Mi
            Initial | containerName: c, maxAllowed: {memory: 134Mi}               | - - - -         | Raise maxAllowed.memory
            Auto    | containerName: '*', controlledValues: RequestsOnly          | - 64Mi - 368Mi  | minAllowed.memory to 368Mi
            Auto    | containerName: c, controlledResources: [cpu]                | - 368Mi - 368Mi | ''
            Auto    | containerName: '*'}, {containerName: c, mode: 'Off'         | - 368Mi - 368Mi | ''
            Off     | containerName: c                                            | - 368Mi - 368Mi | ''
            """)
    void aVerticalAutoscalerKeepsTheRatioOfTheTemplate(String mode, String policy, String expected, String remark)
            throws IOException {
        addKilledReplica("- 64Mi - 128Mi", "- 134Mi - 268Mi", "368Mi");
        addVerticalAutoscaler(mode, policy);

        assertEquals(expected, patched(patch().has(remark)));
    }

    @Test
    void aVerticalAutoscalerMayHaveGivenThePodLessThanTheTemplate() throws IOException {
        addKilledReplica("- 1Gi - 4Gi", "- 64Mi - 256Mi", "368Mi");
        addVerticalAutoscaler("Auto", "");

        cluster.run("advise").has("minAllowed.memory to 92Mi").has("1 too small");
    }

    @Test
    void aPodThatItsVerticalAutoscalerServesWellNeedsNothing() throws IOException {
        cluster.addDeployment("web", "containers: [" + container("c", "- 64Mi - 128Mi") + "]");
        addReplica(
                "a",
                "containers: [" + container("c", "- 512Mi - 1Gi") + "]",
                "c",
                "- 512Mi - 1Gi",
                "null, need: 400Mi");
        addVerticalAutoscaler("Auto", "");

        cluster.run("advise").has("^1 workload in the namespace shop: 0 too small");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Pod resources updated by v: container 0: memory request, memory limit | - - - -        | minAllowed.memory to 184Mi
            ''                                                                    | - 64Mi - 368Mi | could not be read
            """)
    void withoutThePermissionTheRatioDoesNotFall(String annotation, String expected, String remark) throws IOException {
        addKilledReplica("- 64Mi - 128Mi", "- 134Mi - 268Mi", "368Mi")
                .withObject("/metadata/annotations")
                .put("vpaUpdates", annotation);
        addVerticalAutoscaler("Auto", "");
        cluster.forbidden = ".*/verticalpodautoscalers";

        assertEquals(expected, patched(patch().has(remark).has("permission to list verticalpodautoscalers")));
    }

    @Test
    void noPermissionIsNeededForWhatIsNotInstalled() throws IOException {
        addKilledReplica("- 64Mi - 128Mi", "- 64Mi - 128Mi", "368Mi");
        cluster.forbidden = ".*/(verticalpodautoscalers|scaledobjects)";

        Result patch = patch();

        assertEquals("- 368Mi - 368Mi", patched(patch));
        assertEquals("", patch.errors());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # target | trigger                                                            | forbidden        | patch       | remark
            web      | type: cpu, metricType: Utilization                                 | ''               | 1 2Gi 3 2Gi | ScaledObject s scales by requests.cpu
            web      | type: memory, metadata: {type: Utilization, containerName: c}      | ''               | 2 1Gi 3 2Gi | ScaledObject s scales by requests.memory
            web      | type: cpu, metricType: AverageValue                                | ''               | 2 2Gi 3 2Gi | ''
            web      | type: cpu, metricType: Utilization, metadata: {containerName: log} | ''               | 2 2Gi 3 2Gi | ''
            web      | type: kafka                                                        | ''               | 2 2Gi 3 2Gi | ''
            other    | type: cpu, metricType: Utilization                                 | ''               | 2 2Gi 3 2Gi | ''
            other    | type: kafka                                                        | .*/scaledobjects | 1 1Gi 3 2Gi | permission to list scaledobjects
            """)
    void aPausedScaledObjectKeepsItsRequest(
            String target, String trigger, String forbidden, String expected, String remark) throws IOException {
        String spec = "containers: [" + container("c", "1 1Gi 2 2Gi") + "]";
        cluster.addDeployment("web", spec);
        addReplica("a", spec, "c", "2 2Gi 3 -", "raise");
        cluster.add("""
                {apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {namespace: shop, name: s},
                  spec: {scaleTargetRef: {name: %s}, triggers: [{%s}]}}""".formatted(target, trigger));
        cluster.forbidden = forbidden;

        assertEquals(expected, patched(patch().has(remark)));
    }

    /** A request of 132Mi would exceed the limit that the webhook sets, so no pod could be created. */
    @Test
    void aLimitThatAWebhookLoweredIsChangedThere() throws IOException {
        addKilledReplica("- 16Mi - 256Mi", "- 16Mi - 32Mi", "132Mi");

        assertEquals(
                "- - - -",
                patched(patch().has("limits.memory: it needs 132Mi, but the pods have a limit of 32Mi.*webhook")));
    }

    @ParameterizedTest
    @CsvSource({"256Mi, false", "32Mi, true"})
    void explainHasABlockToCopyOnlyIfThePodHasTheValuesOfTheTemplate(String limit, boolean hasBlock)
            throws IOException {
        cluster.add(
                "{kind: ReplicaSet, metadata: {namespace: shop, name: web-h}, spec: {template: {spec: {containers: [%s]}}}}"
                        .formatted(container("c", "- 16Mi - " + limit)));
        cluster.addPod("web", "web-0", "a", "containers: [" + container("c", "- 16Mi - 32Mi") + "]");
        cluster.addAgent("a", Map.of("/api/v1/explain", """
                {namespace: shop, pod: web-0, time: '2026-01-01T00:00:00Z', resize: none, qos: {}, problems: [], containers: [{container: c}], recommended: [{container: c, observedMinutes: 40, settings: [
                  {setting: limits.memory, now: 32Mi, recommended: 132Mi, change: raise, reason: why, reasonCode: usual_cpu}]}]}"""));

        Result explanation = cluster.run("explain web-0");

        assertEquals(hasBlock, explanation.out().contains("memory: 132Mi"), explanation::toString);
        assertEquals(!hasBlock, explanation.out().contains("advise web-0 -n shop"), explanation::toString);
    }

    private void addVerticalAutoscaler(String mode, String policy) {
        cluster.add("""
                {apiVersion: autoscaling.k8s.io/v1, kind: VerticalPodAutoscaler, metadata: {namespace: shop, name: v},
                  spec: {targetRef: {kind: Deployment, name: web}, updatePolicy: {updateMode: %s}, resourcePolicy: {containerPolicies: [{%s}]}}}""".formatted(mode, policy));
    }

    private ObjectNode addKilledReplica(String template, String pod, String need) throws IOException {
        cluster.addDeployment("web", "containers: [" + container("c", template) + "]");
        return addReplica(
                "a",
                "containers: [" + container("c", pod) + "]",
                "c",
                "- " + need + " - " + need,
                "raise, reasonCode: oom_kill");
    }
}
