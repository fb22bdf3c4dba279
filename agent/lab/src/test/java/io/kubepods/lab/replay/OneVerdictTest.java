package io.kubepods.lab.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.plugin.check.Scene;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.print.PluginTexts;
import java.io.IOException;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Small clusters without agents, for which the commands must agree and give whole fixes. */
class OneVerdictTest {
    private static final String SPEC =
            "containers: [{name: app, resources: {limits: {memory: %s}}, readinessProbe: {httpGet: {port: 80}}}]";
    private static final String CRASHED = "state: {waiting: {reason: CrashLoopBackOff}}, " + lastExit("exitCode: 1");

    private final RecordedCluster cluster = new RecordedCluster();
    private final Commands commands = new Commands(cluster.withoutAgents(InstantSource.fixed(Scene.NOW)), cluster);

    private static String lastExit(String exit) {
        return "restartCount: 3, lastState: {terminated: {containerID: 'containerd://old', startedAt: @90, finishedAt: @50, "
                + exit + "}}";
    }

    /** @param owner KIND/NAME, or "" */
    private ObjectNode add(String kind, String name, String owner, String fields) {
        ObjectNode object = (ObjectNode)
                Scene.yaml("{kind: %s, metadata: {namespace: shop, name: %s, uid: %2$s, creationTimestamp: @600}, %s}"
                        .formatted(kind, name, fields));
        if (!owner.isEmpty()) {
            object.withObject("/metadata")
                    .set(
                            "ownerReferences",
                            Scene.yaml(owner.replaceFirst(
                                    "(.*)/(.*)", "[{kind: $1, name: $2, uid: $2, controller: true}]")));
        }
        cluster.apply(new Change(object, false));
        return object;
    }

    private ObjectNode pod(String name, String owner, String memory, String status) {
        return add("Pod", name, owner, """
                spec: {nodeName: oak, restartPolicy: Always, %s},
                status: {phase: Running, startTime: @600, conditions: [{type: Ready, status: '%s', lastTransitionTime: @600}],
                         containerStatuses: [{name: app, containerID: 'containerd://new', %s}]}""".formatted(
                        SPEC.formatted(memory), status.contains("ready: true") ? "True" : "False", status));
    }

    private void revision(int number, String memory, String status) {
        String template = "spec: {template: {spec: {" + SPEC.formatted(memory) + "}}}";
        add("Deployment", "web", "", template);
        add("ReplicaSet", "web-r" + number, "Deployment/web", template)
                .withObject("/metadata/annotations")
                .put("deployment.kubernetes.io/revision", number);
        pod("web-r" + number + "-bbbbb", "ReplicaSet/web-r" + number, memory, status)
                .withObject("/metadata/labels")
                .put("pod-template-hash", "r" + number);
    }

    private void log(String line) {
        cluster.logs.put("containerd://old", Scene.NOW.minusSeconds(51) + " " + line + "\n");
    }

    private String explain(String name) throws IOException, InterruptedException {
        return PluginTexts.of(commands.explain(Target.parse(name, "shop")).printed(), Scene.NOW);
    }

    /** A part after "!" must be missing. */
    static void expect(String text, String... parts) {
        for (String part : parts) {
            assertEquals(
                    !part.startsWith("!"),
                    text.replaceAll("\\s+", " ").contains(part.replaceFirst("^!", "")),
                    part + " in\n" + text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", ""})
    void topHasAWorkloadWithoutPods(String namespace) throws Exception {
        add(
                "Deployment",
                "web",
                "",
                "status: {conditions: [{type: ReplicaFailure, status: 'True', reason: FailedCreate, message: exceeded quota}]}");
        expect(PluginTexts.of(commands.top(namespace)), "1 in trouble", "Deployment web cannot create pods");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", ""})
    void aJobThatHasSucceededIsInNoTrouble(String namespace) throws Exception {
        add("Job", "import", "", "status: {failed: 1, succeeded: 1, conditions: [{type: Complete, status: 'True'}]}");
        ObjectNode pod = pod(
                "import-bbbbb",
                "Job/import",
                "1Gi",
                "state: {terminated: {startedAt: @30, finishedAt: @20, exitCode: 1}}");
        pod.withObject("/status").put("phase", "Failed");
        pod.withObject("/spec").put("restartPolicy", "Never");
        expect(explain("job/import"), "No problem found.");
        assertEquals(0, commands.top(namespace).inTrouble());
    }

    @Test
    void replicasWithDifferentCausesAreNotMerged() throws Exception {
        SavedCluster saved = new SavedCluster(SavedClustersTest.OWN.resolve("replicas-with-different-causes"));
        expect(saved.explain("shop", "deploy/web"), "password authentication", "ran out of disk space", "!2 of 2 pods");
    }

    @Test
    void anOomKillAfterARolloutGetsAValue() throws Exception {
        revision(1, "1Gi", "ready: true, state: {running: {startedAt: @500}}");
        revision(
                2,
                "160Mi",
                "state: {waiting: {reason: CrashLoopBackOff}}, " + lastExit("exitCode: 137, reason: OOMKilled"));
        expect(explain("deploy/web"), "rollout undo", "limits.memory from 160Mi to 320Mi", "!set resources");
    }

    @Test
    void anOomKillInIncidentsGetsAValue() throws Exception {
        revision(
                1,
                "160Mi",
                "state: {waiting: {reason: CrashLoopBackOff}}, " + lastExit("exitCode: 137, reason: OOMKilled"));
        expect(PluginTexts.of(commands.incidents("shop"), Scene.NOW), "limits.memory from 160Mi to 320Mi");
    }

    @Test
    void aFullHeapOfDotNetGetsAValue() throws Exception {
        revision(1, "160Mi", CRASHED);
        log("Unhandled exception. System.OutOfMemoryException: Insufficient memory");
        expect(explain("deploy/web"), ".NET ran out of heap", "--limits=memory=320Mi");
    }

    @Test
    void aCrashExplainsTheClosedPort() throws Exception {
        revision(1, "1Gi", "ready: false, state: {running: {startedAt: @35}}, " + lastExit("exitCode: 1"));
        log("ModuleNotFoundError: No module named 'shop'");
        add("Event", "unhealthy", "", """
                involvedObject: {kind: Pod, name: web-r1-bbbbb, uid: web-r1-bbbbb, fieldPath: 'spec.containers{app}'}, type: Warning,
                reason: Unhealthy, message: 'Readiness probe failed: connection refused', firstTimestamp: @500, lastTimestamp: @1, count: 9""");
        expect(explain("deploy/web"), "ModuleNotFoundError", "!Check its port");
    }

    @Test
    void aFailingRolloutDoesNotEndWithNoProblemFound() throws Exception {
        revision(1, "1Gi", "ready: true, state: {running: {startedAt: @500}}");
        revision(2, "2Gi", CRASHED);
        expect(explain("deploy/web"), "revision 2 is failing", "!No problem found");
    }
}
