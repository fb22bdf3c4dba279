package io.kubepods.plugin.check;

import io.kubepods.plugin.objects.Described;
import io.kubepods.plugin.objects.Events;
import io.kubepods.plugin.objects.Inventory;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulingTest {
    private static Scene pending(String refusal) {
        return new Scene()
                .set("/spec", "nodeName: '', volumes: [{persistentVolumeClaim: {claimName: data}}]")
                .set(
                        "/status",
                        "phase: Pending"
                                + (refusal.isEmpty()
                                        ? ""
                                        : ", conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: \""
                                                + refusal + "\"}]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            1 node(s) had untolerated taint(s), 2 node(s) had volume node affinity conflict     | only in one zone   | toleration
            3 node(s) had untolerated taint(s), 1 Insufficient memory                           | Lower its requests | toleration
            2 Insufficient nvidia.com/gpu                                                       | device plugin      | Lower its requests
            1 node(s) were unschedulable, 2 node(s) didn't match Pod's node affinity/selector   | nodeSelector       | uncordon
            1 Too many pods. preemption: 0/1 nodes are available: 1 Insufficient cpu            | maxPods            | Lower its requests
            """)
    void theFixIsForTheNodesThatCameClosest(String refusal, String part, String wrong) {
        pending(refusal).expect("unschedulable", part, "!" + wrong);
    }

    @Test
    void aClaimThatWaitsForItsPodIsNotTheCause() {
        Scene scene = pending("1 Insufficient cpu");
        scene.claims.put("data", new Described(Scene.yaml("status: {phase: Pending}"), Events.UNREADABLE));
        scene.expect("unschedulable", "no node fits", "!has no volume");
        pending("").expect("unschedulable", "Check that its claims have volumes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodeSelector: {pool: gpu}    | node affinity/selector | No node matches pool=gpu             | cordon
            nodeSelector: {pool: old}    | node affinity/selector | The node elm is cordoned             | Correct
            affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: DoesNotExist}]}]}}} | node affinity/selector | No node matches !pool | cordon
            nodeSelector: {pool: db}     | node affinity/selector | has the taint only=db                | cordon
            containers: [{name: app, resources: {requests: {cpu: 9}}}] | Insufficient cpu       | largest node offers 8 | cordon
            containers: [{name: app, ports: [{hostPort: 80}]}]         | didn't have free ports | edge/proxy holds the host port 80 on oak | cordon
            """)
    void theNodesShowTheCause(String spec, String refusal, String part, String wrong) {
        Scene scene = pending("1 node(s) were unschedulable, 2 " + refusal).set("/spec", spec);
        scene.inventory.put(Inventory.Part.NODES, Scene.yaml("""
                - {metadata: {name: fir, labels: {kubernetes.io/role: master}}, spec: {taints: [{key: node.kubernetes.io/unschedulable}]}}
                - {metadata: {name: oak, labels: {pool: web}}, status: {allocatable: {cpu: 8}}}
                - {metadata: {name: elm, labels: {pool: old}}, spec: {unschedulable: true}}
                - {metadata: {name: ash, labels: {pool: db}}, spec: {taints: [{key: only, value: db}]}, status: {allocatable: {cpu: 64}}}
                """).valueStream().toList());
        scene.inventory.put(
                Inventory.Part.PORT_HOLDERS,
                List.of(
                        Scene.yaml(
                                "{metadata: {namespace: edge, name: proxy, uid: p}, spec: {nodeName: oak, containers: [{ports: [{hostPort: 80}]}]}}")));
        scene.expect("unschedulable", part, "!" + wrong);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resources: {requests: {storage: 2Gi}} | has only 1Gi of the requested 2Gi
            accessModes: [ReadWriteMany]          | lacks the access mode ReadWriteMany
            selector: {matchLabels: {disk: ssd}}  | does not match the selector disk=ssd
            storageClassName: fast                | The StorageClass fast does not exist
            accessModes: []                       | !nearest
            """)
    void theVolumesShowWhyNoneFits(String spec, String part) {
        Scene scene = pending("pod has unbound immediate PersistentVolumeClaims");
        scene.claims.put(
                "data",
                new Described(Scene.yaml("{spec: {" + spec + "}, status: {phase: Pending}}"), Events.UNREADABLE));
        scene.inventory.put(Inventory.Part.VOLUMES, List.of(Scene.yaml("spec: {capacity: {storage: 1Gi}}")));
        scene.inventory.put(Inventory.Part.STORAGE_CLASSES, List.of());
        scene.expect("unschedulable", part);
    }
}
