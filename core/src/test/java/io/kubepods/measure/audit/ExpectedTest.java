package io.kubepods.measure.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.KubeletConfig;
import io.kubepods.model.kubelet.KubeletText;
import io.kubepods.model.kubelet.NodeStatus;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.PodText;
import io.kubepods.model.kubelet.QosClass;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.QuantityText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected content of each file, by the spec and the node's properties. */
class ExpectedTest {
    private static final long GIB = 1L << 30;
    private static final String ORDER_API = "api cpu=100m/200m mem=128Mi/170Mi";

    /** A node with 8 GiB and no other known properties. */
    private static final NodeFacts UNKNOWN = new NodeFacts(null, 0, 8 * GIB, 0, 4_096, false);

    private static final KubeletConfig DEFAULTS = KubeletText.config("");

    private static NodeFacts facts(int minor, KubeletConfig config) {
        return new NodeFacts(config, minor, 8 * GIB, 2 * GIB, 4_096, true);
    }

    private static KubeletConfig memoryQos(double factor, boolean tiered) {
        return KubeletText.config("memoryQos memoryThrottlingFactor=" + factor + " tieredReservation=" + tiered
                + " reserved=1024 evictionHard=100");
    }

    private static Map<EnforcedFile, Expectation> byFile(List<Expectation> expectations) {
        return expectations.stream().collect(Collectors.toMap(Expectation::file, Function.identity()));
    }

    private static Map<EnforcedFile, Expectation> first(PodSpec pod, NodeFacts node) {
        return byFile(Expected.of(pod, pod.allContainers().findFirst().orElseThrow(), node, false, true));
    }

    private static Expectation get(Map<EnforcedFile, Expectation> expectations, EnforcedFile file) {
        return Objects.requireNonNull(expectations.get(file));
    }

    private static String accepted(Map<EnforcedFile, Expectation> expectations, EnforcedFile file) {
        return get(expectations, file).accepted().toString();
    }

    /** A container with CPU 100m to 200m and memory 128Mi to 170Mi, on a node with 8 GiB. */
    @Test
    void orderApi() {
        Map<EnforcedFile, Expectation> files = first(PodText.pod(ORDER_API), facts(34, DEFAULTS));
        assertEquals("20000 100000", accepted(files, EnforcedFile.CPU_MAX));
        assertEquals(
                new Asked(Asked.Setting.CPU_LIMIT, 200, Asked.Owner.SELF),
                get(files, EnforcedFile.CPU_MAX).asked());
        assertEquals("4 or 17", accepted(files, EnforcedFile.CPU_WEIGHT));
        assertEquals(
                new Asked(Asked.Setting.CPU_REQUEST, 100, Asked.Owner.SELF),
                get(files, EnforcedFile.CPU_WEIGHT).asked());
        assertEquals("178257920", accepted(files, EnforcedFile.MEMORY_MAX));
        assertEquals(
                new Asked(Asked.Setting.MEMORY_LIMIT, 178_257_920, Asked.Owner.SELF),
                get(files, EnforcedFile.MEMORY_MAX).asked());
        assertEquals("max", accepted(files, EnforcedFile.MEMORY_HIGH));
        assertEquals("0", accepted(files, EnforcedFile.MEMORY_LOW));
        assertEquals("0", accepted(files, EnforcedFile.MEMORY_MIN));
        assertEquals("0", accepted(files, EnforcedFile.MEMORY_SWAP_MAX));
        assertEquals("1", accepted(files, EnforcedFile.MEMORY_OOM_GROUP));
        assertEquals("985 to 1000", accepted(files, EnforcedFile.OOM_SCORE_ADJ));
        Map<EnforcedFile, Expectation> pod = byFile(Expected.of(PodText.pod(ORDER_API), facts(34, DEFAULTS)));
        assertEquals("20000 100000", accepted(pod, EnforcedFile.CPU_MAX));
        assertEquals("4", accepted(pod, EnforcedFile.CPU_WEIGHT));
        assertEquals("178257920", accepted(pod, EnforcedFile.MEMORY_MAX));
        assertEquals("max", accepted(pod, EnforcedFile.MEMORY_HIGH));
        assertEquals("max", accepted(pod, EnforcedFile.MEMORY_SWAP_MAX));
        assertEquals("0", accepted(pod, EnforcedFile.MEMORY_OOM_GROUP));
    }

    /** What decides the files of the pod's cgroup. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "pod cpu=1/1; a mem=64Mi/128Mi; b mem=64Mi/64Mi | MEMORY_MAX | MEMORY_LIMIT | 201_326_592 | CONTAINERS",
                "pod cpu=1/1; a mem=64Mi/128Mi; b mem=64Mi/64Mi | MEMORY_MIN | MEMORY_REQUEST | 134_217_728 | CONTAINERS",
                "pod cpu=1/1; a mem=64Mi/128Mi; b mem=64Mi/64Mi | CPU_MAX    | CPU_LIMIT | 1_000 | SELF",
                "pod mem=1Gi/1Gi; a cpu=100m/200m               | CPU_MAX    | CPU_LIMIT | 200 | CONTAINERS",
                "pod mem=1Gi/1Gi; a cpu=100m/200m               | CPU_WEIGHT | CPU_REQUEST | 100 | CONTAINERS",
                "pod mem=1Gi/1Gi; a cpu=100m/200m               | MEMORY_MAX | MEMORY_LIMIT | 1_073_741_824 | SELF",
                "a mem=64Mi/128Mi; b mem=64Mi/64Mi              | MEMORY_MAX | MEMORY_LIMIT | 201_326_592 | CONTAINERS",
                "a mem=64Mi/128Mi                               | MEMORY_MAX | MEMORY_LIMIT | 134_217_728 | SELF",
            })
    void saysWhoseLimitsThePodHas(
            String pod, EnforcedFile file, Asked.Setting setting, long amount, Asked.Owner owner) {
        assertEquals(
                new Asked(setting, amount, owner),
                get(byFile(Expected.of(PodText.pod(pod), facts(34, DEFAULTS))), file)
                        .asked());
    }

    /** The expected files of the first container and of the pod. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "app                              | CPU_MAX    | max | max",
                "app                              | CPU_WEIGHT | 1 | 1",
                "app                              | MEMORY_MAX | max | max",
                "app cpu=50m/5m                   | CPU_MAX    | 1000 100000 | 1000 100000",
                "a cpu=5m/5m; b cpu=5m/5m         | CPU_MAX    | 1000 100000 | 1000 100000",
                "app cpu=11m/11m                  | CPU_MAX    | 1100 100000 or 2000 100000 | 1100 100000 or 2000"
                        + " 100000",
                "app cpu=123m/123m                | CPU_MAX    | 12300 100000 or 13000 100000 | 12300 100000 or 13000"
                        + " 100000",
                "app cpu=2/2                      | CPU_MAX    | 200000 100000 | 200000 100000",
                "app cpu=1/2; b cpu=1             | CPU_MAX    | 200000 100000 | max",
                "-init; app cpu=1/2               | CPU_MAX    | max | max",
                "pod cpu=1/2; app                 | CPU_MAX    | 200000 100000 | 200000 100000",
                "pod cpu=1/2; app                 | CPU_WEIGHT | 79 or 174 | 39",
                "pod cpu=1/2; app cpu=100m        | CPU_WEIGHT | 4 or 17 | 39",
                "app cpu=/1                       | CPU_WEIGHT | 39 or 100 | 1",
                "app cpu=0/1                      | CPU_WEIGHT | 1 | 1",
                "app mem=/170M                    | MEMORY_MAX | 169996288 | 169996288",
                "app mem=/1000                    | MEMORY_MAX | 0 | 0",
                "pod mem=1Gi/2Gi; app             | MEMORY_MAX | 2147483648 | 2147483648",
                "pod mem=1Gi/2Gi; app mem=/1Gi    | MEMORY_MAX | 1073741824 | 2147483648",
                "app mem=/1Gi; overhead mem=8Mi   | MEMORY_MAX | 1073741824 | 1082130432",
                "app mem=1Gi; b mem=/1Gi          | MEMORY_MAX | max | max",
                "pod; app cpu=1/1 mem=1Gi/1Gi     | MEMORY_MAX | 1073741824 | max",
                "pod; app cpu=1/1 mem=1Gi/1Gi     | CPU_MAX    | 100000 100000 | max",
                "app mem=1Gi/1Gi; -i mem=/1Gi     | MEMORY_MAX | 1073741824 | 1073741824",
            })
    void byTheSpec(String pod, EnforcedFile file, String ofContainer, String ofPod) {
        PodSpec spec = PodText.pod(pod);
        NodeFacts node = facts(34, DEFAULTS);
        assertEquals(ofContainer, accepted(first(spec, node), file));
        assertEquals(ofPod, accepted(byFile(Expected.of(spec, node)), file));
    }

    @Test
    void aPodOfWholeCoresMayHaveThemToItself() {
        PodSpec whole = PodText.pod("app cpu=2/2 mem=1Gi/1Gi; b cpu=500m/500m mem=1Gi/1Gi");
        NodeFacts open = new NodeFacts(null, 33, 8 * GIB, 0, 4_096, true);
        assertEquals("200000 100000 or max", accepted(first(whole, open), EnforcedFile.CPU_MAX));
        assertEquals("250000 100000 or max", accepted(byFile(Expected.of(whole, open)), EnforcedFile.CPU_MAX));
        Map<EnforcedFile, Expectation> other =
                byFile(Expected.of(whole, whole.containers().get(1), open, false, true));
        assertEquals("50000 100000", accepted(other, EnforcedFile.CPU_MAX));
        NodeFacts older = new NodeFacts(null, 32, 8 * GIB, 0, 4_096, true);
        assertEquals("200000 100000", accepted(first(whole, older), EnforcedFile.CPU_MAX), "1.32 keeps the quota");
        assertEquals("200000 100000", accepted(first(whole, facts(34, DEFAULTS)), EnforcedFile.CPU_MAX), "policy none");
        PodSpec burstable = PodText.pod("app cpu=2/2 mem=1Gi/2Gi");
        assertEquals("200000 100000", accepted(first(burstable, open), EnforcedFile.CPU_MAX));
    }

    @Test
    void withoutAnyQuotaOnTheNodeTheKubeletMayHaveBeenToldToSetNone() {
        PodSpec pod = PodText.pod(ORDER_API);
        assertEquals("20000 100000 or max", accepted(first(pod, UNKNOWN), EnforcedFile.CPU_MAX));
        NodeFacts told = facts(34, KubeletText.config("cpuCfsQuota=false"));
        assertEquals("20000 100000 or max", accepted(first(pod, told), EnforcedFile.CPU_MAX));
    }

    @ParameterizedTest
    @CsvSource({
        "200, 0, 20000, 100000, true",
        "200, 0, 40000, 200000, true",
        "200, 0, 200000, 1000000, true",
        "200, 0, 20001, 100000, false",
        "200, 0, 10000, 100000, false",
        "200, 0, 20000, 50000, false",
        "200, 100000, 20000, 100000, true",
        "200, 100000, 40000, 200000, true",
        "200, 100000, 10000, 50000, false",
        "15, 0, 1500, 100000, true",
        "15, 0, 2000, 100000, true",
        "15, 100000, 3000, 200000, true",
        "15, 100000, 4000, 200000, true",
        "15, 0, 2500, 100000, false",
        "5, 100000, 1000, 100000, true",
        "5, 100000, 2000, 200000, true",
        "5, 100000, 1000, 200000, false",
        "200, 0, 9223372036854775807, 100000, false",
        "0, 0, 9223372036854775807, 100000, true",
        "0, 0, 20000, 100000, false",
    })
    void aQuotaIsAcceptedInItsPeriodAndWhenTheKernelHasDoubledBoth(
            long milliCpu, long known, long quota, long period, boolean accepted) {
        assertEquals(accepted, new QuotaSet(milliCpu, known, false).contains(quota, period));
    }

    /** From the Kubernetes documentation: request 256Mi, limit 1Gi and factor 0.9 give 993210368. */
    @Test
    void memoryQos() {
        PodSpec burstable = PodText.pod("app cpu=1/1 mem=256Mi/1Gi");
        Map<EnforcedFile, Expectation> files = first(burstable, facts(36, memoryQos(0.9, true)));
        assertEquals("993210368", accepted(files, EnforcedFile.MEMORY_HIGH));
        assertEquals("268435456", accepted(files, EnforcedFile.MEMORY_LOW));
        assertEquals("0", accepted(files, EnforcedFile.MEMORY_MIN));
        Map<EnforcedFile, Expectation> none = first(burstable, facts(37, memoryQos(Double.NaN, false)));
        assertEquals("max", accepted(none, EnforcedFile.MEMORY_HIGH), "1.37 has no factor unless told");
        assertEquals("0", accepted(none, EnforcedFile.MEMORY_LOW));
        Map<EnforcedFile, Expectation> before = first(burstable, facts(35, memoryQos(0.9, false)));
        assertEquals("268435456", accepted(before, EnforcedFile.MEMORY_MIN), "before there were tiers");
        assertEquals("0", accepted(before, EnforcedFile.MEMORY_LOW));
        PodSpec guaranteed = PodText.pod("app cpu=1/1 mem=1Gi/1Gi");
        Map<EnforcedFile, Expectation> kept = first(guaranteed, facts(36, memoryQos(0.9, true)));
        assertEquals("max", accepted(kept, EnforcedFile.MEMORY_HIGH));
        assertEquals("1073741824", accepted(kept, EnforcedFile.MEMORY_MIN));
        PodSpec bestEffort = PodText.pod("app");
        assertEquals(
                "max or 6764572672", // 0.9 of 7 GiB, which is the allocatable memory
                accepted(first(bestEffort, facts(36, memoryQos(0.9, true))), EnforcedFile.MEMORY_HIGH));
    }

    @Test
    void whatNobodyKnowsOfMemoryQosIsAccepted() {
        PodSpec burstable = PodText.pod("app cpu=1/1 mem=256Mi/1Gi");
        Map<EnforcedFile, Expectation> files = first(burstable, new NodeFacts(null, 34, 8 * GIB, 0, 4_096, true));
        assertEquals("max or 268435457 to 1073741824", accepted(files, EnforcedFile.MEMORY_HIGH));
        assertEquals("0", accepted(files, EnforcedFile.MEMORY_LOW));
        assertEquals("0 or 268435456", accepted(files, EnforcedFile.MEMORY_MIN));
        PodSpec guaranteed = PodText.pod("app cpu=1/1 mem=1Gi/1Gi");
        assertEquals("max", accepted(first(guaranteed, UNKNOWN), EnforcedFile.MEMORY_HIGH));
        Map<EnforcedFile, Expectation> pod = byFile(Expected.of(guaranteed, UNKNOWN));
        assertEquals("0 or 1073741824", accepted(pod, EnforcedFile.MEMORY_MIN));
        assertEquals("0", accepted(pod, EnforcedFile.MEMORY_LOW));
        assertEquals("max or 4096 to 1073741824", accepted(pod, EnforcedFile.MEMORY_HIGH), "1.37 sets it for pods");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "app cpu=1 mem=64Mi/1Gi           | 34 | true  | 16777216",
                "app cpu=1 mem=64Mi/1Gi           | 34 | false | 0",
                "app cpu=1 mem=64Mi/64Mi          | 34 | true  | 0",
                "app cpu=1/1 mem=64Mi/64Mi        | 34 | true  | 0",
                "app                              | 34 | true  | 0",
                "app mem=64Mi; priority=2000000000| 34 | true  | 0",
                "app cpu=1 mem=64Mi/1Gi           | 27 | false | 0 or max",
            })
    void swap(String pod, int minor, boolean limitedSwap, String expected) {
        KubeletConfig config = KubeletText.config("limitedSwap=" + limitedSwap);
        assertEquals(expected, accepted(first(PodText.pod(pod), facts(minor, config)), EnforcedFile.MEMORY_SWAP_MAX));
    }

    @Test
    void whatNobodyKnowsOfSwapIsAccepted() {
        PodSpec pod = PodText.pod("app cpu=1 mem=64Mi/1Gi");
        NodeFacts node = new NodeFacts(null, 34, 8 * GIB, 2 * GIB, 4_096, true);
        assertEquals("16777216 or 0", accepted(first(pod, node), EnforcedFile.MEMORY_SWAP_MAX));
        NodeFacts older = new NodeFacts(null, 0, 8 * GIB, 0, 4_096, true);
        assertEquals("0 or max", accepted(first(pod, older), EnforcedFile.MEMORY_SWAP_MAX));
    }

    @Test
    void theOomKillerTakesTheContainerAsOneSince128() {
        PodSpec pod = PodText.pod(ORDER_API);
        ContainerSpec container = pod.containers().getFirst();
        for (Object[] row : new Object[][] {
            {27, false, "0"},
            {31, false, "1"},
            {34, false, "1 or 0"},
            {34, true, "1"},
            {0, false, "1 or 0"},
            {0, true, "1"},
        }) {
            NodeFacts node = new NodeFacts(null, (int) row[0], 8 * GIB, 0, 4_096, true);
            List<Expectation> files = Expected.of(pod, container, node, (boolean) row[1], true);
            assertEquals(row[2], accepted(byFile(files), EnforcedFile.MEMORY_OOM_GROUP), row[0] + " " + row[1]);
        }
        KubeletConfig single = KubeletText.config("singleProcessOomKill");
        List<Expectation> files = Expected.of(pod, container, facts(34, single), true, true);
        assertEquals("0", accepted(byFile(files), EnforcedFile.MEMORY_OOM_GROUP));
    }

    @Test
    void aProcessMayRaiseItsOomScoreAdjAndKubeProxyLowersIt() {
        Accepted burstable = get(first(PodText.pod(ORDER_API), UNKNOWN), EnforcedFile.OOM_SCORE_ADJ)
                .accepted();
        assertFalse(burstable.contains(984, 0));
        assertTrue(burstable.contains(985, 0));
        assertTrue(burstable.contains(1_000, 0));
        PodSpec ofCluster = PodText.pod("kube-proxy cpu=100m; priority=2000000000 class=system-cluster-critical");
        assertTrue(get(first(ofCluster, UNKNOWN), EnforcedFile.OOM_SCORE_ADJ)
                .accepted()
                .contains(-999, 0));
        PodSpec proxy = PodText.pod("kube-proxy cpu=100m; priority=2000001000 class=system-node-critical");
        Accepted ofProxy =
                get(first(proxy, UNKNOWN), EnforcedFile.OOM_SCORE_ADJ).accepted();
        assertTrue(ofProxy.contains(-997, 0));
        assertTrue(ofProxy.contains(-999, 0));
        assertFalse(ofProxy.contains(-998, 0));
        PodSpec other = PodText.pod("agent cpu=100m; priority=2000001000 class=system-node-critical");
        assertFalse(get(first(other, UNKNOWN), EnforcedFile.OOM_SCORE_ADJ)
                .accepted()
                .contains(-999, 0));
        NodeFacts unknownSize = new NodeFacts(null, 0, -1, -1, 4_096, true);
        assertFalse(first(other, unknownSize).containsKey(EnforcedFile.OOM_SCORE_ADJ));
    }

    /** oom_score_adj is set only at the start of a process, and the pod's cgroup keeps a removed limit. */
    @Test
    void afterAResizeSomeFilesSayWhatWasBefore() {
        PodSpec pod = PodText.pod("api cpu=100m mem=128Mi; resized");
        Map<EnforcedFile, Expectation> files = first(pod, UNKNOWN);
        assertEquals("3 to 1000", accepted(files, EnforcedFile.OOM_SCORE_ADJ));
        Map<EnforcedFile, Expectation> ofPod = byFile(Expected.of(pod, UNKNOWN));
        assertEquals("any", accepted(ofPod, EnforcedFile.CPU_MAX));
        assertEquals("any", accepted(ofPod, EnforcedFile.MEMORY_MAX));
        assertEquals("any", accepted(ofPod, EnforcedFile.MEMORY_LOW));
        PodSpec limited = PodText.pod(ORDER_API + "; resized");
        Map<EnforcedFile, Expectation> ofLimited = byFile(Expected.of(limited, facts(34, DEFAULTS)));
        assertEquals("20000 100000", accepted(ofLimited, EnforcedFile.CPU_MAX));
        assertEquals("178257920", accepted(ofLimited, EnforcedFile.MEMORY_MAX));
        assertEquals("0", accepted(ofLimited, EnforcedFile.MEMORY_LOW), "without MemoryQoS it never was more");
        PodSpec critical = PodText.pod("api cpu=100m; resized; priority=2000001000 class=system-node-critical");
        assertEquals("-997 to 1000", accepted(first(critical, UNKNOWN), EnforcedFile.OOM_SCORE_ADJ));
    }

    /** The kubelet sends a CPU request of zero with each resize. A restarted container has the weight of its limit again. */
    @Test
    void aResizeGivesContainersWithoutARequestTheLeastWeight() {
        String pod = "pod cpu=1/2; app; b cpu=100m";
        PodSpec resized = PodText.pod(pod + "; resized");
        assertEquals("79 or 174 or 1", accepted(first(resized, UNKNOWN), EnforcedFile.CPU_WEIGHT));
        ContainerSpec other = resized.containers().get(1);
        assertEquals(
                "4 or 17",
                accepted(byFile(Expected.of(resized, other, UNKNOWN, false, true)), EnforcedFile.CPU_WEIGHT));
        assertEquals("79 or 174", accepted(first(PodText.pod(pod), UNKNOWN), EnforcedFile.CPU_WEIGHT));
    }

    @Test
    void aPodThatEndsMayHaveBeenMadeSmall() {
        PodSpec pod = PodText.pod(ORDER_API + "; ending");
        assertEquals("4 or 1", accepted(byFile(Expected.of(pod, UNKNOWN)), EnforcedFile.CPU_WEIGHT));
    }

    @Test
    void theSlices() {
        assertEquals("1", accepted(byFile(ExpectedSlices.bestEffort()), EnforcedFile.CPU_WEIGHT));
        assertEquals("max", accepted(byFile(ExpectedSlices.bestEffort()), EnforcedFile.CPU_MAX));
        assertEquals("1", accepted(byFile(ExpectedSlices.burstable(0, 0)), EnforcedFile.CPU_WEIGHT));
        assertEquals("20 to 39", accepted(byFile(ExpectedSlices.burstable(500, 1_000)), EnforcedFile.CPU_WEIGHT));
        NodeStatus status = KubeletText.node(
                new Quantities(4_000, 8 * GIB), new Quantities(3_920, 7 * GIB - (100 << 20)), 0, 34, null);
        Map<EnforcedFile, Expectation> open = byFile(ExpectedSlices.kubepods(status, UNKNOWN));
        assertEquals("154 or 157", accepted(open, EnforcedFile.CPU_WEIGHT));
        assertEquals("7411335168 to 8589934592", accepted(open, EnforcedFile.MEMORY_MAX));
        Map<EnforcedFile, Expectation> told = byFile(ExpectedSlices.kubepods(status, facts(34, memoryQos(0.9, false))));
        assertEquals("7516192768", accepted(told, EnforcedFile.MEMORY_MAX));
        assertFalse(byFile(ExpectedSlices.kubepods(NodeStatus.UNKNOWN, UNKNOWN)).containsKey(EnforcedFile.MEMORY_MAX));
    }

    @ParameterizedTest
    @CsvSource({
        "178257920, 170Mi",
        "170000000, 170M",
        "1073741824, 1Gi",
        "128000000, 128M",
        "1000, 1k",
        "1048576000, 1000Mi",
        "1, 1",
        "0, 0",
        "214748365, 214748365",
        "128974848, 123Mi",
        "1000000000000, 1T"
    })
    void bytesAsPeopleWriteThem(long bytes, String text) {
        assertEquals(text, QuantityText.bytes(bytes));
    }

    @ParameterizedTest
    @CsvSource({
        "524288000, 500Mi",
        "209408000, 200Mi",
        "1342177280, 1.25Gi",
        "4096, 4Ki",
        "512, 0.5Ki",
        "0, 0",
        "9223372036854775807, 8190Pi",
    })
    void measuredMemoryHasThreeDigits(long bytes, String text) {
        assertEquals(text, QuantityText.measured(bytes));
    }

    private static NodeFacts minor(int minor) {
        return new NodeFacts(null, minor, 8 * GIB, 2 * GIB, 4_096, true);
    }

    /** ResourceConfigForPod gives such a pod the lowest shares, even with overhead. */
    @Test
    void theOverheadOfABestEffortPodHasNoWeight() {
        PodSpec pod = PodText.pod("app; overhead cpu=250m mem=120Mi");
        assertEquals("1", accepted(byFile(Expected.of(pod, UNKNOWN)), EnforcedFile.CPU_WEIGHT));
        PodSpec burstable = PodText.pod("app cpu=100m; overhead cpu=250m");
        assertEquals("14", accepted(byFile(Expected.of(burstable, UNKNOWN)), EnforcedFile.CPU_WEIGHT));
    }

    @Test
    void criticalPodsHaveNoSwapSince131() {
        PodSpec pod = PodText.pod("app cpu=1 mem=64Mi/1Gi; priority=2000000000");
        KubeletConfig limited = KubeletText.config("limitedSwap");
        assertEquals("0", accepted(first(pod, facts(31, limited)), EnforcedFile.MEMORY_SWAP_MAX));
        assertEquals("16777216", accepted(first(pod, facts(30, limited)), EnforcedFile.MEMORY_SWAP_MAX));
        assertEquals("0", accepted(first(pod, minor(31)), EnforcedFile.MEMORY_SWAP_MAX));
        assertEquals(
                "16777216 or 0 or max", accepted(first(pod, minor(29)), EnforcedFile.MEMORY_SWAP_MAX), "UnlimitedSwap");
    }

    /** Of the first container, which is api, and of the pod. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cpu-quota.crio.io=disable                             | CPU_MAX     | 20000 100000 or max | 20000"
                        + " 100000 or max",
                "cpu-quota.crio.io/api=disable                         | CPU_MAX     | 20000 100000 or max | 20000"
                        + " 100000 or max",
                "cpu-quota.crio.io/log=disable                         | CPU_MAX     | 20000 100000 | 20000 100000",
                "cpu-shared.crio.io/api=enable                         | CPU_MAX     | any | any",
                "unified-cgroup.crio.io/api=memory.high=1000           | MEMORY_HIGH | any | max",
                "resources.workload.openshift.io/api={'cpushares': 20} | CPU_WEIGHT  | any | 4",
            })
    void annotationsOfCrio(String annotation, EnforcedFile file, String ofContainer, String ofPod) {
        PodSpec pod = PodText.pod(ORDER_API + "; annotation " + annotation);
        assertEquals(ofContainer, accepted(first(pod, facts(31, DEFAULTS)), file));
        assertEquals(ofPod, accepted(byFile(Expected.of(pod, facts(31, DEFAULTS))), file));
    }

    /** cri-dockerd ignores the cgroup v2 files that the kubelet requests by name. */
    @Test
    void criDockerd() {
        PodSpec pod = PodText.pod(ORDER_API);
        Map<EnforcedFile, Expectation> files =
                byFile(Expected.of(pod, pod.containers().getFirst(), minor(30), false, false));
        assertEquals("0 or 1", accepted(files, EnforcedFile.MEMORY_OOM_GROUP));
        assertEquals("0 or max", accepted(files, EnforcedFile.MEMORY_SWAP_MAX));
        assertEquals("max", accepted(files, EnforcedFile.MEMORY_HIGH));
        assertEquals("20000 100000", accepted(files, EnforcedFile.CPU_MAX));
    }

    /** During a resize the spec has new limits, but the old requests apply. The QoS class does not change. */
    @Test
    void theQosClassIsThePodsForLife() {
        PodSpec pod = PodText.pod("app cpu=1/2 mem=1Gi/2Gi; resizing; is GUARANTEED");
        assertEquals(QosClass.GUARANTEED, QosClass.of(pod));
        assertEquals(QosClass.BURSTABLE, QosClass.computed(pod));
        assertEquals("-997 to 1000", accepted(first(pod, UNKNOWN), EnforcedFile.OOM_SCORE_ADJ));
        assertEquals(0, SpecFindings.of(pod, pod.containers().getFirst()).size());
    }

    @Test
    void kubepodsWhereAllocatableIsNotEnforced() {
        NodeStatus status =
                KubeletText.node(new Quantities(4_000, 8 * GIB), new Quantities(3_000, 7 * GIB), 0, 34, null);
        assertEquals("118 or 157", accepted(byFile(ExpectedSlices.kubepods(status, UNKNOWN)), EnforcedFile.CPU_WEIGHT));
        KubeletConfig open = KubeletText.config("enforcePods=false reserved=1024");
        Map<EnforcedFile, Expectation> files = byFile(ExpectedSlices.kubepods(status, facts(34, open)));
        assertEquals("157", accepted(files, EnforcedFile.CPU_WEIGHT));
        assertEquals("8589934592", accepted(files, EnforcedFile.MEMORY_MAX));
    }
}
