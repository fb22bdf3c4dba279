package io.kubepods.agent.kubernetes.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodPriority;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

class PodReaderTest {
    private static final String A = "a".repeat(64);
    private static final String B = "b".repeat(64);
    private static final String C = "c".repeat(64);

    private static Pod read(String yaml) {
        String whole = "apiVersion: v1\nkind: Pod\nmetadata: {name: api-0, namespace: shop, uid: u}\n" + yaml;
        return PodReader.read(new YAMLMapper().readTree(whole), Set.of()).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            value = {
                "containers: [{name: api}]                                        > api",
                "containers: [{name: api}, {name: log}]                           > ''",
                "{containers: [{name: api}], initContainers: [{name: wait}]}      > ''",
                "{containers: [{name: api}], ephemeralContainers: [{name: shell}]} > ''",
            })
    void onlyContainer(String spec, String only) {
        assertEquals(
                only,
                read("spec: " + (spec.startsWith("{") ? spec : "{" + spec + "}"))
                        .info()
                        .onlyContainer());
    }

    @Test
    void podInfo() {
        Pod.Info info = read("""
            spec:
              priorityClassName: high
              priority: 1000
              overhead: {memory: 1Mi}
              initContainers:
              - name: sidecar
                restartPolicy: Always
                resources: {requests: {cpu: 50m, memory: 50Mi}, limits: {memory: 128Mi}}
              containers:
              - name: api
                resources: {requests: {cpu: "0.3", memory: 150Mi}, limits: {memory: 128Mi}}
            status: {qosClass: Burstable}
            """).info();
        PodResources sums =
                new PodResources(new Quantities(350, 201L << 20), new Quantities(Quantities.ABSENT, 257L << 20));
        assertEquals(
                new Pod.Info("Burstable", "", false, null, sums, info.spec(), false, Workload.NONE, Map.of()), info);
        assertEquals(new PodPriority(1_000, "high", false), info.spec().priority());
        assertEquals(
                new Quantities(300, 150L << 20), info.spec().container("api").requests());
        assertEquals(Pod.Info.UNKNOWN, read("status: {}").info());
        Pod.Info two = read("spec: {containers: [{name: api}, {name: log}]}").info();
        assertEquals(
                new Pod.Info("", "", false, null, PodResources.NONE, two.spec(), false, Workload.NONE, Map.of()), two);
        assertEquals(2, two.spec().containers().size());
    }

    @Test
    void ignoresAPendingResize() {
        assertEquals(
                new PodResources(new Quantities(1_100, 1L << 30), new Quantities(128_000, 1L << 40)),
                read("""
                    spec:
                      initContainers:
                      - name: sidecar
                        restartPolicy: Always
                        resources: {requests: {cpu: "8", memory: 2Gi}, limits: {cpu: "64", memory: 512Gi}}
                      containers:
                      - {name: a, resources: {requests: {cpu: "64", memory: 512Gi}, limits: {cpu: "64", memory: 512Gi}}}
                    status:
                      conditions: [{type: PodResizePending, status: "True", reason: Infeasible}]
                      initContainerStatuses: [{name: sidecar, allocatedResources: {cpu: 100m}}]
                      containerStatuses: [null, {name: a, allocatedResources: {cpu: "1", memory: 1Gi}}]
                    """).info().resources());
    }

    @Test
    void ignoresAPendingResizeOfThePod() {
        assertEquals(
                new Quantities(1_500, 3L << 30),
                read("""
                    spec:
                      resources: {requests: {cpu: "64"}}
                      overhead: {cpu: 500m, memory: 1Gi}
                      containers: [{name: a, resources: {requests: {cpu: "1", memory: 2Gi}}}]
                    status: {allocatedResources: {cpu: 1500m, memory: 9Gi}}
                    """).info().resources().requests(),
                "memory is the sum of the containers'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{name: b, allocatedResources: {cpu: 2}}", "{name: a, allocatedResources: {}}"})
    void usesTheSpecsRequestsWithoutAStatus(String status) {
        assertEquals(
                new Quantities(1_000, Quantities.ABSENT),
                read("""
                    spec: {containers: [{name: a, resources: {requests: {cpu: "1"}}}]}
                    status: {containerStatuses: [%s]}
                    """.formatted(status)).info().resources().requests());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            value = {
                "phase: Pending                                                                          > true",
                "phase: Running                                                                          > false",
                "containerStatuses: [{name: a, state: {waiting: {reason: ContainerCreating}}}]           > true",
                "containerStatuses: [{name: a, state: {terminated: {exitCode: 1}}}, null]                > true",
                "containerStatuses: [{name: a, state: {waiting: {}}}, {name: b, state: {running: {}}}]   > false",
                "phase: Pending, initContainerStatuses: [{name: a, state: {running: {}}}]                > false",
                "containerStatuses: [{name: a, state: {waiting: {}}}], ephemeralContainerStatuses: [{name: b, state:"
                        + " {running: {}}}] > false",
                "containerStatuses: [{name: a}]                                                          > false",
            })
    void nothingRuns(String status, boolean nothing) {
        assertEquals(nothing, read("status: {" + status + "}").info().nothingRuns());
    }

    @ParameterizedTest
    @CsvSource({"Pending, false", "Running, false", "Succeeded, true", "Failed, true", "Unknown, false"})
    void hasEnded(String phase, boolean ended) {
        assertEquals(ended, read("status: {phase: " + phase + "}").info().hasEnded());
    }

    @Test
    void mirrorPod() {
        assertEquals(
                new Pod.Mirror("m", true, Instant.parse("2026-03-01T10:00:00Z")),
                mirror("creationTimestamp: '2026-03-01T10:00:00Z', ownerReferences: [null, {kind: Node, controller:"
                        + " true}]"));
        Pod.Mirror unowned = new Pod.Mirror("m", false, null);
        assertEquals(unowned, mirror("creationTimestamp: null"));
        assertEquals(unowned, mirror("ownerReferences: [{kind: Node}]"), "it does not control it");
        assertEquals(unowned, mirror("ownerReferences: [{kind: ReplicaSet, controller: true}]"));
    }

    private static Pod.@Nullable Mirror mirror(String more) {
        String whole = "apiVersion: v1\nkind: Pod\nmetadata: {name: etcd, namespace: shop, uid: m, "
                + "annotations: {kubernetes.io/config.mirror: hash}, " + more + "}\n";
        Pod pod = PodReader.read(new YAMLMapper().readTree(whole), Set.of()).orElseThrow();
        assertEquals("hash", pod.uid());
        assertEquals("m", pod.apiUid());
        return pod.info().mirror();
    }

    @Test
    void containers() {
        Map<String, Pod.Container> containers = read("""
            status:
              containerStatuses:
              - name: api
                containerID: containerd://%s
                image: shop/api:1
                imageID: shop/api@sha256:12
                restartCount: 7
                state: {running: {startedAt: "2026-03-01T10:00:00Z"}}
                lastState: {terminated: {containerID: "containerd://%s", startedAt: "2026-03-01T09:00:00Z"}}
              - name: job
                containerID: cri-o://%s
                state: {terminated: {containerID: "cri-o://%s", startedAt: null}}
            """.formatted(A, B, C, C)).containers();
        assertEquals(
                Map.of(
                        A,
                        new Pod.Container(
                                "api",
                                true,
                                "shop/api:1",
                                "shop/api@sha256:12",
                                "containerd",
                                Instant.parse("2026-03-01T10:00:00Z"),
                                7),
                        B,
                        new Pod.Container("api", false, "", "", "containerd", Instant.parse("2026-03-01T09:00:00Z"), 7),
                        C,
                        new Pod.Container("job", true, "", "", "cri-o", null, 0)),
                containers);
    }

    /** The first row is what containerd reports for name:tag@sha256:…. Docker adds its scheme before the name. */
    @ParameterizedTest
    @CsvSource({
        "sha256:12, shop/api@sha256:34, shop/api@sha256:34",
        "sha256:12, docker-pullable://shop/api@sha256:34, shop/api@sha256:34",
        "sha256:12, sha256:12, sha256:12",
        "shop/api:1, shop/api@sha256:34, shop/api:1",
    })
    void namesAnImagePinnedByDigest(String image, String imageId, String name) {
        Map<String, Pod.Container> containers =
                read("""
                    status:
                      containerStatuses:
                      - {name: api, containerID: "containerd://%s", image: "%s", imageID: "%s"}
                    """.formatted(A, image, imageId)).containers();
        assertEquals(
                List.of(name),
                containers.values().stream().map(Pod.Container::image).toList());
    }

    @Test
    void findsAContainerWaitingForARestart() {
        Map<String, Pod.Container> containers = read("""
            status:
              containerStatuses:
              - name: api
                state: {waiting: {reason: CrashLoopBackOff}}
                lastState: {terminated: {containerID: "containerd://%s"}}
            """.formatted(A)).containers();
        assertEquals("api", Objects.requireNonNull(containers.get(A)).name());
    }

    @Test
    void keepsTheStartTimeWhileWaitingForARestart() {
        Map<String, Pod.Container> containers = read("""
            status:
              containerStatuses:
              - name: api
                containerID: containerd://%s
                image: shop/api:1
                state: {waiting: {reason: CrashLoopBackOff}}
                lastState: {terminated: {containerID: "containerd://%s", startedAt: "2026-03-01T09:00:00Z"}}
            """.formatted(A, A)).containers();
        assertEquals(
                Map.of(
                        A,
                        new Pod.Container(
                                "api", true, "shop/api:1", "", "containerd", Instant.parse("2026-03-01T09:00:00Z"), 0)),
                containers);
    }

    @ParameterizedTest
    @CsvSource({
        "0.1Gi, 214748365", // of 107374182.4
        "100m, 1",
        "100n, 1",
        "1e-3, 1",
        "1e-999999999, 1",
        "1500, 3000",
        "1e3, 2000",
        "0, 0",
        "12E, 144115188075855872",
        "1e999999999, 144115188075855872",
        "-1, -1",
    })
    void sumOfTwoQuantities(String memory, long together) {
        String container = "{name: a, resources: {requests: {memory: '" + memory + "'}}}";
        assertEquals(
                new Quantities(Quantities.ABSENT, together),
                read("spec: {containers: [" + container + ", " + container + "]}")
                        .info()
                        .resources()
                        .requests());
    }

    @Test
    void roundsQuantitiesUpAndIgnoresInvalidOnes() {
        Pod.Info info = read("""
            spec:
              containers:
              - name: api
                resources: {requests: {cpu: 100u, memory: 1500m}, limits: {cpu: lots, memory: -1}}
            """).info();
        assertEquals(new PodResources(new Quantities(1, 2), Quantities.NONE), info.resources());
    }
}
