package io.kubepods.agent.kubernetes.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.kubepods.model.kubelet.CrioAnnotations;
import io.kubepods.model.kubelet.PodPriority;
import io.kubepods.model.kubelet.PodResources;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.QosClass;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Resize;
import io.kubepods.model.kubelet.Resources;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

class PodSpecReaderTest {
    private static PodSpec read(String yaml) {
        String whole = "apiVersion: v1\nkind: Pod\n" + yaml.replace("; ", "\n");
        return PodSpecReader.read(new YAMLMapper().readTree(whole), yaml.contains("config.mirror"));
    }

    @Test
    void keepsTheOrderOfContainers() {
        PodSpec pod = read("""
                spec:
                  initContainers: [{name: wait}, null, {name: log, restartPolicy: Always}]
                  containers: [{name: api}, {}]
                """);
        assertEquals(
                List.of("wait false", "log true", "api false", " false"),
                Stream.concat(pod.initContainers().stream(), pod.containers().stream())
                        .map(each -> each.name() + " " + each.sidecar())
                        .toList());
        assertEquals(PodSpec.NONE, read("status: {}"));
    }

    @Test
    void emptyPodResourcesAreNotMissing() {
        assertEquals(
                Resources.NONE,
                read("spec: {resources: {}, containers: [{name: a}]}").resources());
        assertNull(read("spec: {resources: {}, containers: [{name: a}]}\nstatus: {qosClass: Burstable}")
                .resources());
        assertNull(read("spec: {containers: [{name: a}]}").resources());
    }

    /** The status' allocatedResources include the overhead, and the containers' requests where the pod has none of its own. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            value = {
                "requests: {cpu: 1}                > cpu: 1250m, memory: 220Mi > 1250 > 125829120",
                "requests: {cpu: 1, memory: 200Mi} > cpu: 1250m, memory: 320Mi > 1250 > 335544320",
                "requests: {cpu: 2, memory: 200Mi} > cpu: 1250m, memory: 320Mi > 1250 > 335544320",
                "requests: {cpu: 1, memory: 200Mi} >                           > 1250 > 335544320",
            })
    void theOverheadCountsOnce(String resources, @Nullable String allocated, long cpuMillis, long memoryBytes) {
        PodSpec pod = read("spec: {overhead: {cpu: 250m, memory: 120Mi}, resources: {" + resources
                + "}, containers: [{name: a}]}; status: {allocatedResources: {" + (allocated == null ? "" : allocated)
                + "}}");
        assertEquals(
                new Quantities(cpuMillis, memoryBytes), PodResources.of(pod).requests());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            value = {
                "spec: {priority: 7, priorityClassName: high}  > 7          > high > false",
                "spec: {}  > 0          > ''   > false",
                "metadata: {annotations: {kubernetes.io/config.mirror: h}}; spec: {priority: 2000001000}  > 2000001000 > '' > true",
                "metadata: {annotations: {kubernetes.io/config.hash: h}}; spec: {}  > 0          > ''   > false",
            })
    void priority(String pod, int value, String className, boolean isStatic) {
        assertEquals(new PodPriority(value, className, isStatic), read(pod).priority());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            value = {
                "spec: {}; status: {conditions: [null, {type: PodResizePending, status: 'True', reason: Deferred}]}  > PENDING",
                "spec: {}; status: {conditions: [{type: PodResizeInProgress, status: 'True'}]}  > IN_PROGRESS",
                "spec: {}; status: {conditions: [{type: PodResizeInProgress, status: 'False'}]}  > NONE",
                "spec: {}; status: {resize: InProgress}  > IN_PROGRESS",
                "spec: {}; status: {resize: Proposed}  > IN_PROGRESS",
                "spec: {}; status: {resize: Infeasible}  > INFEASIBLE",
                "spec: {}; metadata: {generation: 1, managedFields: [{subresource: resize}]}  > DONE",
                "spec: {}; metadata: {generation: 1, managedFields: [{subresource: status}]}  > NONE",
                "spec: {}; metadata: {generation: 1}  > NONE",
                "spec: {}; metadata: {generation: 2}  > DONE",
                "spec: {}  > NONE",
            })
    void resize(String pod, Resize expected) {
        assertEquals(expected, read(pod).resize());
    }

    /** The condition is set a little later than the new spec. The observed generation and the actual limits show the resize before. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            value = {
                "generation: 2 > observedGeneration: 1 > limits: {memory: 1Gi} > IN_PROGRESS",
                "generation: 2 > observedGeneration: 2 > limits: {memory: 1Gi} > DONE",
                "generation: 2 > observedGeneration: 2 > limits: {memory: 2Gi} > IN_PROGRESS",
                "generation: 2 > phase: Running > limits: {memory: 1Gi, cpu: '1'} > IN_PROGRESS",
                "generation: 1 > phase: Running > limits: {memory: 1024Mi, cpu: 2000m} > NONE",
                "generation: 1 > phase: Running > limits: {} > NONE",
                "generation: 1 > phase: Running > limits: {memory: 1073741823500m, cpu: 1999500u} > NONE",
            })
    void resizeWithoutACondition(String metadata, String status, String actuated, Resize expected) {
        assertEquals(
                expected,
                read("metadata: {" + metadata + "}; "
                                + "spec: {containers: [{name: a, resources: {limits: {memory: 1Gi, cpu: '2'}}}]}; status: {"
                                + status + ", containerStatuses: [{name: a, resources: {" + actuated + "}}]}")
                        .resize());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            value = {
                "spec: {}; metadata: {deletionTimestamp: '2026-03-01T10:00:00Z'}  > true",
                "spec: {}; status: {phase: Succeeded}  > true",
                "spec: {}; status: {phase: Failed}  > true",
                "spec: {}; status: {phase: Running}  > false",
            })
    void terminating(String pod, boolean expected) {
        assertEquals(expected, read(pod).terminating());
    }

    @Test
    void annotationsAndQosClass() {
        PodSpec pod =
                read("metadata: {annotations: {cpu-quota.crio.io: disable}}; spec: {}; status: {qosClass: Guaranteed}");
        assertEquals(Map.of("cpu-quota.crio.io", "disable"), pod.annotations().values());
        assertEquals(QosClass.GUARANTEED, pod.saidQos());
        PodSpec other = read("metadata: {annotations: {checksum/config: '1'}}; spec: {}");
        assertEquals(CrioAnnotations.NONE, other.annotations());
        assertNull(other.saidQos());
    }
}
