package io.kubepods.agent.kubernetes.pods;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.kubernetes.kube.KubernetesJson;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.view.PodSearch;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.ProblemLine;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.measure.storage.DiskSpace;
import io.kubepods.sampler.NodeSampler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Summaries in, verdicts out. The files are four successive minutes of the lab's kubelet 1.34, which evicts at 2 % of its disk. The first three
 * are without CPU and memory. The pods' names say what they do.
 */
class DiskSpaceTest {
    private static final Path RECORDED = Path.of("src/test/resources/summary");
    private static final long MIB = 1 << 20;

    private final ApiPods pods = new ApiPods(() -> 0);
    private final Map<String, ObjectNode> objects = new HashMap<>();
    private final SummaryReader reader = new SummaryReader(pods.source());
    private final SimulatedNode node;
    private final NodeSampler sampler;
    private JsonNode status = file("node.json").path("status");
    private JsonNode config = MissingNode.getInstance();
    private DiskSpace space = DiskSpace.OFF;

    DiskSpaceTest(@TempDir Path directory) throws IOException {
        node = Diagnosed.nodeWithKubepods(directory);
        for (String line : Files.readAllLines(RECORDED.resolve("pods.jsonl"))) {
            ObjectNode pod = yaml(line);
            String id = PlainNode.id(objects.size());
            objects.put(pod.at("/metadata/name").asString(), pod);
            pod.withObject("/status")
                    .set(
                            "containerStatuses",
                            yaml("list: [{name: main, containerID: 'containerd://" + id + "'}]")
                                    .get("list"));
            pods.put(ApiPods.read(pod.toString()));
            node.add(pod.at("/metadata/uid").asString(), id);
        }
        node.clock.advanceTo(Instant.parse("2026-12-26T08:00:00Z"));
        sampler = node.sampler(pods.source());
        sampler.settings().useDiskSpace(() -> space);
    }

    @AfterEach
    void close() {
        sampler.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            grows     | ""
            container | 58 uses 19Mi of container main's ephemeral-storage limit of 20Mi. It has 19Mi in the files of container main. …
            shared    | 58 uses 19.1Mi of its ephemeral-storage limit of 20Mi. It has 19Mi in volume data. … without one count against it too. …
            empty-dir | 58 uses 19Mi of volume data's sizeLimit of 20Mi. …Raise the sizeLimit of volume data from 20Mi to 120Mi.…
            memory    | 65 memory volume data is full. It holds 16Mi of 16Mi. …
            claim     | 65 claim orders is full. It holds 64Mi of 64Mi. …
            steady    | ""
            logs      | ""
            """)
    void recordedPods(String pod, String expected) throws IOException {
        for (int minute = 0; minute < 4; minute++) {
            read(file("minute-" + minute + ".json"));
        }
        assertVerdict(expected, pod);
        assertEquals(List.of(), notChecked(pod));
        List<Problem> ofTop = Diagnosed.reports(sampler).node().containers().stream()
                .filter(row -> row.podPath().equals("shop/" + pod))
                .flatMap(row -> row.problems().stream())
                .toList();
        assertEquals(explain(pod).problems(), ofTop);
    }

    @ParameterizedTest
    @CsvSource({"100Mi, ''", "19Mi, '0 uses 12Mi of … in about 2 min…12Mi in the logs of container main…'"})
    void logsGrowOnlyIfRotationComesTooLate(String limit, String expected) throws IOException {
        change(
                "logs",
                pod -> pod.withObject("/spec/containers/0/resources/limits").put("ephemeral-storage", limit));
        minutes(4, (summary, minute) -> {
            stats(summary, "logs").withObject("/containers/0/logs").put("usedBytes", 3L * (minute + 1) * MIB);
            stats(summary, "logs").withObject("/ephemeral-storage").put("usedBytes", 3L * (minute + 1) * MIB);
        });
        assertVerdict(expected, "logs");
    }

    @Test
    void withADiskForImagesOnlyLogsCountForAContainer() throws IOException {
        minutes(
                1,
                (summary, _) -> Stream.of("imageFs", "containerFs")
                        .forEach(fs -> summary.withObject("/node/runtime/" + fs).put("capacityBytes", 8_000 * MIB)));
        assertVerdict("", "container");
        assertVerdict("58 …", "shared");
    }

    @Test
    void limitsThatTheKubeletDoesNotEnforce() throws IOException {
        change("shared", pod -> pod.withObject("/spec").put("priority", 2_000_000_000));
        minutes(1, (_, _) -> {});
        assertVerdict("", "shared");
        assertFalse(metrics().contains("storage_limit_bytes{namespace=\"shop\",pod=\"shared\""));
        status = yaml("capacity: {cpu: 1}");
        minutes(1, (_, _) -> {});
        assertVerdict("", "container");
    }

    @ParameterizedTest
    @CsvSource({"'', 30", "Always, 50"})
    void sidecarsAddToThePodsLimit(String policy, long mib) {
        String container = "{restartPolicy: '%s', resources: {limits: {ephemeral-storage: %s}}}";
        JsonNode spec = yaml("{initContainers: [%s], containers: [%s, {}]}"
                .formatted(container.formatted(policy, "30Mi"), container.formatted("", "20Mi")));
        assertEquals(mib * MIB, StorageSpecReader.read(spec).limit());
    }

    @ParameterizedTest
    @CsvSource({
        "v1.36.2, Always, ''",
        "v1.37.0, '', ''",
        "v1.37.0, Always, '58 uses 19Mi of container main''s ephemeral-storage limit of 20Mi. …'"
    })
    void onlyNewKubeletsEnforceASidecarsOwnLimit(String kubelet, String policy, String expected) throws IOException {
        pods.setKubelet(kubelet);
        change("container", pod -> {
            ObjectNode main = pod.withObject("/spec/containers/0").put("restartPolicy", policy);
            pod.withArray("/spec/containers").remove(0);
            pod.withArray("/spec/initContainers").add(main);
        });
        minutes(1, (_, _) -> {});
        assertVerdict(expected, "container");
    }

    @ParameterizedTest
    @CsvSource({"16, '40 memory volume data is probably full. …Suspicion…'", "14, ''", "20, ''"})
    void withoutASummaryAFullMemoryVolumeIsSuspected(long shmemMib, String expected) {
        String uid = Objects.requireNonNull(objects.get("memory"))
                .at("/metadata/uid")
                .asString();
        node.write(PlainNode.podPath(uid), "memory.stat", "shmem " + shmemMib * MIB + "\n");
        assertVerdict(expected, "memory");
    }

    @Test
    void thePodThatFillsTheDiskHasTheProblem() throws IOException {
        change(
                "logs",
                pod -> pod.withObject("/spec")
                        .put("priority", -1)
                        .withObject("/containers/0")
                        .remove("resources"));
        minutes(32, (summary, minute) -> {
            available(summary, 1_400 - 25 * minute);
            stats(summary, "claim").withObject("/containers/0/rootfs").put("usedBytes", 25L * (minute + 1) * MIB);
        });
        assertVerdict(
                "…65 fills the node's disk: it uses 800Mi and adds 25Mi a minute. … … below 79Mi (nodefs.available). … in about 22 min."
                        + " The pods that use most: shop/claim uses 800Mi and adds 25Mi a minute; shop/grows uses 31Mi; …",
                "claim");
        assertVerdict("", "steady");
        assertVerdict("40 the node's disk is running out of space. …shop/claim…", "logs");
    }

    @Test
    void youngGrowthIsOnlyANoteForThePodThatGrows() throws IOException {
        minutes(6, (summary, minute) -> {
            available(summary, 1_400 - 100 * minute);
            stats(summary, "claim").withObject("/containers/0/rootfs").put("usedBytes", 100L * (minute + 1) * MIB);
        });
        assertVerdict("…0 fills the node's disk: it uses 600Mi…too early to tell…", "claim");
        assertVerdict("", "logs");
    }

    @Test
    void aSizeLimitComesBeforeTheNodesDisk() throws IOException {
        change("empty-dir", pod -> pod.withObject("/spec/volumes/0/emptyDir").put("sizeLimit", "1300Mi"));
        minutes(8, (summary, minute) -> {
            available(summary, 1_400 - 100 * minute);
            data(summary, "empty-dir").put("usedBytes", 100L * (minute + 1) * MIB);
        });
        assertVerdict("0 uses 800Mi of volume data's sizeLimit of 1300Mi…", "empty-dir");
        assertVerdict("", "logs");
    }

    /** The disk has 3,952 MiB. Without a configuration, the Node shows the threshold: the lab's, or the default of 10 %. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            lab     | 300 | ""
            lab     | 150 | 40 the node's disk is running out of space. The disk has 150Mi of 3.86Gi available. …hostPath volumes.
            lab     | 0   | 65 the node's disk is out of space. …
            default | 800 | ""
            default | 620 | ""
            default | 450 | 40 …By default, the kubelet … below 395Mi (nodefs.available). …
            {evictionHard: {nodefs.available: 5%}}                                       | 450  | ""
            {evictionHard: {nodefs.available: 5%}, evictionSoft: {nodefs.available: 1Gi}} | 1100 | 40 …The kubelet … below 1Gi …
            """)
    void aDiskThatNoPodFills(String thresholds, long availableMib, String expected) throws IOException {
        if (thresholds.equals("default")) {
            status = yaml("{capacity: {ephemeral-storage: 100}, allocatable: {ephemeral-storage: 90}}");
        } else if (!thresholds.equals("lab")) {
            config = yaml(thresholds);
        }
        minutes(1, (summary, _) -> available(summary, availableMib));
        assertVerdict(expected, "steady");
    }

    @ParameterizedTest
    @CsvSource({"8, ''", "32, '40 the node''s disk is running out of space. …50Mi a minute…'"})
    void growthThatNoPodExplainsMustOutlastImagePulls(int minutes, String expected) throws IOException {
        minutes(minutes, (summary, minute) -> available(summary, 2_000 - 50 * minute));
        assertVerdict(expected, "steady");
    }

    @Test
    void aLogBeforeItsRotationDoesNotFillTheDisk() throws IOException {
        minutes(4, (summary, minute) -> {
            available(summary, 150 - 5 * minute);
            stats(summary, "logs").withObject("/containers/0/logs").put("usedBytes", 5L * (minute + 1) * MIB);
        });
        assertVerdict("40 the node's disk is running out of space. …", "logs");
    }

    @Test
    void aDiskIsFreedSomeTimeAfterItsPodHasEnded() throws IOException {
        minutes(2, (summary, minute) -> {
            available(summary, 150);
            stats(summary, "claim").withObject("/containers/0/rootfs").put("usedBytes", minute == 0 ? 2_000 * MIB : 0);
        });
        assertVerdict("0 …", "steady");
        minutes(1, (summary, _) -> available(summary, 150));
        assertVerdict("40 …", "steady");
    }

    @Test
    void inodes() throws IOException {
        minutes(1, (summary, _) -> {
            summary.withObject("/node/fs").put("inodesFree", 15_000);
            stats(summary, "steady").withObject("/ephemeral-storage").put("inodesUsed", 200_000);
            data(summary, "claim")
                    .put("availableBytes", 900 * MIB)
                    .put("inodes", 500)
                    .put("inodesUsed", 500);
        });
        assertVerdict("60 fills the node's disk: it uses 200000 inodes. … (nodefs.inodesFree). …", "steady");
        assertVerdict("65 claim orders is full. It holds 500 inodes of 500 inodes. …", "claim");
    }

    @Test
    void whatIsStaleOrMissingIsNotChecked() throws IOException {
        minutes(1, (summary, _) -> {
            data(summary, "empty-dir").put("time", "2026-01-01T00:00:00Z");
            data(summary, "claim").put("usedBytes", "many");
            stats(summary, "container").remove("ephemeral-storage");
        });
        for (String pod : List.of("empty-dir", "claim", "container")) {
            assertVerdict("", pod);
            assertEquals(1, notChecked(pod).size(), pod);
        }
        assertFalse(metrics().contains("storage_usage_bytes{namespace=\"shop\",pod=\"container\""));
    }

    @Test
    void switchedOffItMattersOnlyForPodsWithLimitsOrVolumes() throws IOException {
        change("steady", pod -> pod.withObject("/spec/containers/0").remove("resources"));
        assertEquals(List.of(), notChecked("steady"));
        for (String pod : List.of("grows", "memory", "claim")) {
            assertEquals(List.of("disk space (the agent runs without --kubelet.stats)"), notChecked(pod));
        }
        assertFalse(metrics().contains("ephemeral_storage"));
    }

    @Test
    void exportsUseAndLimit() throws IOException {
        read(file("minute-3.json"));
        assertEquals(
                List.of(100.0 * MIB, 31_506_432.0),
                metrics()
                        .lines()
                        .filter(line -> line.matches("kubepods_pod_ephemeral_storage_.*\"steady\".*"))
                        .sorted()
                        .map(line -> Double.valueOf(line.substring(line.indexOf(' '))))
                        .toList());
    }

    @Test
    void anEvictionShowsTheLastUse() throws IOException {
        read(file("minute-3.json"));
        sampler.tick();
        node.clock.advanceSeconds(30);
        change(
                "shared",
                pod -> pod.withObject("/status")
                        .put("phase", "Failed")
                        .put("reason", "Evicted")
                        .put(
                                "message",
                                "Pod ephemeral local storage usage exceeds the total limit of containers 20Mi. "));
        for (int i = 0; i < 30; i++) {
            sampler.tick();
            node.clock.advanceSeconds(1);
        }
        minutes(1, (_, _) -> {});
        assertVerdict(
                "100 evicted … It used 19.1Mi when it was last measured, … s earlier: 19Mi in volume data. …",
                "shared");
    }

    @Test
    void aCutResponseIsAnError() throws IOException {
        byte[] whole = Files.readAllBytes(RECORDED.resolve("minute-3.json"));
        for (int length = 0; length < whole.length - 1; length += 499) {
            ByteArrayInputStream cut = new ByteArrayInputStream(whole, 0, length);
            assertThrows(
                    IOException.class,
                    () -> reader.read(cut, DiskThresholds.read(status, config), node.clock.instant()));
        }
    }

    /** Repeats the last recorded summary with later times and these changes. */
    private void minutes(int count, ObjIntConsumer<ObjectNode> change) throws IOException {
        String last = file("minute-3.json").toString();
        for (int minute = 0; minute < count; minute++) {
            ObjectNode summary = yaml(last.replaceAll(
                    "\"time\":\"[^\"]*\"", "\"time\":\"" + node.clock.instant().plusSeconds(60) + "\""));
            change.accept(summary, minute);
            read(summary);
        }
    }

    private void read(JsonNode summary) throws IOException {
        node.clock.advanceTo(Instant.parse(summary.at("/node/fs/time").asString()));
        space = reader.read(
                new ByteArrayInputStream(summary.toString().getBytes(UTF_8)),
                DiskThresholds.read(status, config),
                node.clock.instant());
    }

    private void change(String name, Consumer<ObjectNode> change) {
        ObjectNode pod = Objects.requireNonNull(objects.get(name));
        change.accept(pod);
        pods.put(ApiPods.read(pod.toString()));
    }

    private static void available(ObjectNode summary, long mib) {
        Stream.of("fs", "runtime/imageFs", "runtime/containerFs")
                .forEach(fs -> summary.withObject("/node/" + fs).put("availableBytes", mib * MIB));
    }

    private static ObjectNode stats(JsonNode summary, String pod) {
        return (ObjectNode) summary.path("pods")
                .valueStream()
                .filter(each -> each.at("/podRef/name").asString().equals(pod))
                .findFirst()
                .orElseThrow();
    }

    private static ObjectNode data(JsonNode summary, String pod) {
        return (ObjectNode) KubernetesJson.find(stats(summary, pod), "volume", "name", "data");
    }

    private PodReport explain(String pod) {
        return PodSearch.explain(Diagnosed.of(sampler), "shop/" + pod);
    }

    private List<String> notChecked(String pod) {
        return explain(pod).notChecked().stream()
                .filter(each -> each.contains("space"))
                .toList();
    }

    private void assertVerdict(String expected, String pod) {
        PodReport report = explain(pod);
        String verdict = Stream.concat(report.problems().stream(), report.notes().stream())
                .filter(each -> each.id().matches("storage_.*|volume_full|.*node_disk.*|evicted"))
                .map(each -> each.severity() + " " + ProblemLine.of(each))
                .collect(Collectors.joining(" "));
        String pattern = Stream.of(expected.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
        assertTrue(verdict.matches(pattern), pod + ": " + verdict);
    }

    private String metrics() throws IOException {
        return Exposition.text(new NodeMetrics(Diagnosed.of(sampler)));
    }

    private static JsonNode file(String name) {
        return YAMLMapper.shared().readTree(RECORDED.resolve(name));
    }

    private static ObjectNode yaml(String text) {
        return (ObjectNode) YAMLMapper.shared().readTree(text);
    }
}
