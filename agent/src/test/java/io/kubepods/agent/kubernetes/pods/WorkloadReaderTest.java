package io.kubepods.agent.kubernetes.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.model.kubelet.Workload;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

class WorkloadReaderTest {
    private static JsonNode metadata(String yaml) {
        return new YAMLMapper().readTree(yaml);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ReplicaSet  | api-5d8        | pod-template-hash: 5d8          | Deployment  | api
            ReplicaSet  | api-5d8        | rollouts-pod-template-hash: 5d8 | Rollout     | api
            ReplicaSet  | api-5d8        | pod-template-hash: ''           | ReplicaSet  | api-5d8
            ReplicaSet  | api-5d8        | pod-template-hash: 7f           | ReplicaSet  | api-5d8
            ReplicaSet  | api            |                                 | ReplicaSet  | api
            StatefulSet | api-0          | pod-template-hash: '0'          | StatefulSet | api-0
            Job         | dump-29604480  |                                 | CronJob     | dump
            Job         | dump-20261222  |                                 | Job         | dump-20261222
            Job         | dump-296044800 |                                 | Job         | dump-296044800
            Job         | dump           |                                 | Job         | dump
            TaskRun     | build          |                                 | TaskRun     | build
            Job         | dump-48211377  |                                 | Job         | dump-48211377
            """)
    void controlled(String kind, String name, String label, String workloadKind, String workload) {
        JsonNode pod = metadata("""
                name: pod
                labels: {%s}
                ownerReferences: [null, {kind: Lease, name: other}, {kind: %s, name: %s, controller: true}]
                """.formatted(label == null ? "" : label, kind, name));
        assertEquals(new Workload(workloadKind, workload), WorkloadReader.read(pod, false, "worker-1"));
    }

    /** The pod was created in minute 29604480 since 1970. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ReplicationController | web-7 | annotations: {openshift.io/deployment-config.name: web} | DeploymentConfig/web
            ReplicationController | web-8 | labels: {deploymentconfig: web}                         | DeploymentConfig/web
            ReplicationController | web-8 | labels: {}                                              | ReplicationController/web-8
            ReplicaSet | api-5d8           | labels: {deploymentconfig: web, pod-template-hash: 5d8} | Deployment/api
            ReplicaSet | hi-00002-deployment-5d8 | labels: {serving.knative.dev/service: hi}         | Service/hi
            Job        | encode-x7k2p      | labels: {scaledjob.keda.sh/name: encode}                | ScaledJob/encode
            Job        | encode-9qz4m      | labels: {scaledjob.keda.sh/name: encode}                | ScaledJob/encode
            Job        | migrate-48211377  | labels: {}                                              | Job/migrate-48211377
            Job        | migrate-28211377  | labels: {}                                              | Job/migrate-28211377
            Job        | dump-29604480     | labels: {}                                              | CronJob/dump
            Job        | dump-29600000     | labels: {}                                              | CronJob/dump
            Job        | dump-1776268800   | labels: {}                                              | Job/dump-1776268800
            Workflow   | report-1776268800 | labels: {}                                              | CronWorkflow/report
            TaskRun    | ci-x7k2p-build    | labels: {tekton.dev/pipeline: ci, tekton.dev/task: go}  | Task/go
            Pod        | pi-driver         | labels: {sparkoperator.k8s.io/app-name: pi}             | SparkApplication/pi
            EphemeralRunner | ci-x7k2p     | labels: {actions.github.com/scale-set-name: ci}         | AutoscalingRunnerSet/ci
            """)
    void outlivesReleasesAndRuns(String kind, String name, String more, String expected) {
        Workload workload = WorkloadReader.read(metadata("""
                creationTimestamp: "2026-04-15T16:00:00Z"
                ownerReferences: [{kind: %s, name: %s, controller: true}]
                %s
                """.formatted(kind, name, more)), false, "worker-1");
        assertEquals(expected, workload.kind() + "/" + workload.name());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # on the host | owner in the virtual cluster                              | expected
            Service       | [{"kind":"ReplicaSet","name":"web-5d8","controller":true}] | Deployment/web-x-shop-x-tenant-a
            Service       | [{"kind":"ReplicaSet","name":"api-5d8","controller":true}] | Deployment/api-x-shop-x-tenant-a
            Service       | [{"kind":"Job","name":"dump-29604480","controller":true}]  | CronJob/dump-x-shop-x-tenant-a
            ''            | [{"kind":"StatefulSet","name":"db","controller":true}]     | StatefulSet/db-x-shop
            Service       | ''                                                         | Pod/p
            Service       | [{"kind":                                                  | Pod/p
            Service       | 7                                                          | Pod/p
            DaemonSet     | [{"kind":"StatefulSet","name":"db","controller":true}]     | DaemonSet/tenant-a
            """)
    void aPodOfAVirtualClusterHasItsOriginalOwner(String onHost, String owners, String expected) {
        JsonNode json = metadata("""
                metadata:
                  {namespace: tenants, name: p, uid: u, ownerReferences: [%s], annotations: {
                    vcluster.loft.sh/namespace: shop,
                    vcluster.loft.sh/labels: "app=\\"%s\\"\\npod-template-hash=\\"5d8\\"",
                    vcluster.loft.sh/owner-references: '%s'}}
                """.formatted(
                        onHost.isEmpty() ? "" : "{kind: " + onHost + ", name: tenant-a, controller: true}",
                        "long".repeat(100),
                        owners));

        Workload workload = PodReader.read(json, Set.of()).orElseThrow().workload();

        assertEquals(expected, workload.kind() + "/" + workload.name());
    }

    @Test
    void notControlled() {
        assertEquals(Workload.NONE, WorkloadReader.read(metadata("name: shell"), false, "worker-1"));
        JsonNode owned = metadata("{name: shell, ownerReferences: [{kind: Lease, name: other}]}");
        assertEquals(Workload.NONE, WorkloadReader.read(owned, false, ""));
    }

    /** The mirror pod belongs to the Node. */
    @Test
    void staticPod() {
        JsonNode pod =
                metadata("{name: etcd-worker-1, ownerReferences: [{kind: Node, name: worker-1, controller: true}]}");
        assertEquals(new Workload("StaticPod", "etcd"), WorkloadReader.read(pod, true, "worker-1"));
        assertEquals(new Workload("StaticPod", "etcd-worker-1"), WorkloadReader.read(pod, true, ""));
    }
}
