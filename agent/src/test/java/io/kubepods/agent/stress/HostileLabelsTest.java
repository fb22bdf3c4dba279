package io.kubepods.agent.stress;

import static io.kubepods.agent.support.Exposition.written;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.Seed;
import io.kubepods.agent.Sources;
import io.kubepods.agent.cli.Config;
import io.kubepods.agent.metrics.CadvisorMetrics;
import io.kubepods.agent.metrics.NodeMetrics;
import io.kubepods.agent.metrics.exposition.Format;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.agent.support.OpenMetrics;
import io.kubepods.agent.support.ProtobufExposition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that every format keeps names and images with any characters. */
@Tag("runs-once")
class HostileLabelsTest {
    private static final int PODS = 60;

    private static final List<String> LABELS = List.of("namespace", "pod", "container", "image", "image_id");

    private static final List<String> PIECES = List.of(
            "\"",
            "\\",
            "\n",
            "\r",
            "\t",
            "\0",
            "\u0085",
            "\u2028",
            "\\n",
            "\\\"",
            "\"} 1\n",
            "\n# EOF\n",
            "\n# TYPE x counter\n",
            "{",
            "}",
            ",",
            "=",
            "#",
            " ",
            "a",
            "\ufffe",
            "\u202e",
            "\ud800",
            "\udfff");

    @TempDir
    private Path directory;

    private final Random random = Seed.random(getClass());
    private final List<Map<String, String>> expected = new ArrayList<>();

    private static String uid(int pod) {
        return "00000000-0000-0000-0000-%012d".formatted(pod);
    }

    private static String id(int pod) {
        return "%064d".formatted(pod);
    }

    /** A random text with code points of all planes. It ends with a number, so that each text is unique. */
    private String text(int number) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(8); i >= 0 && text.length() < 40; i--) { // a container's name is cut after 63
            text.append(PIECES.get(random.nextInt(PIECES.size())));
            text.appendCodePoint(random.nextInt(Character.MAX_CODE_POINT + 1));
        }
        return text.toString() + number;
    }

    private static String json(String text) {
        return text.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining("", "\"", "\""));
    }

    /** A single surrogate is not valid in UTF-8. */
    private static String encodable(String text) {
        return new String(text.getBytes(UTF_8), UTF_8);
    }

    private String pod(int pod) {
        List<String> texts = LABELS.stream().map(_ -> text(pod)).toList();
        Map<String, String> labels = new TreeMap<>();
        for (int i = 0; i < texts.size(); i++) {
            labels.put(LABELS.get(i), encodable(texts.get(i)));
        }
        labels.put("workload", labels.get("pod"));
        expected.add(labels);
        List<String> json = texts.stream().map(HostileLabelsTest::json).toList();
        return """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": %s, "name": %s, "uid": "%s"},
             "spec": {"containers": [{"name": %s}]}, "status": {"containerStatuses": [
              {"name": %4$s, "image": %s, "imageID": %s, "containerID": "containerd://%s"}]}}
            """.formatted(json.get(0), json.get(1), uid(pod), json.get(2), json.get(3), json.get(4), id(pod));
    }

    private static String unescaped(String value) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '\\') {
                i++;
                c = value.charAt(i) == 'n' ? '\n' : value.charAt(i);
            }
            text.append(c);
        }
        return text.toString();
    }

    private static Map<String, String> unescaped(Map<String, String> labels) {
        Map<String, String> all = new TreeMap<>(labels);
        all.replaceAll((_, value) -> unescaped(value));
        return all;
    }

    private static List<Sample> unescaped(List<Sample> samples) {
        return samples.stream()
                .map(sample -> new Sample(sample.name(), unescaped(sample.labels()), sample.value()))
                .toList();
    }

    private static Collection<String> sorted(Collection<Map<String, String>> all) {
        return all.stream().map(Map::toString).collect(Collectors.toCollection(TreeSet::new));
    }

    private void assertTold(List<Sample> samples, String format) {
        List<Map<String, String>> told = Exposition.of(samples, "kubepods_container_info").stream()
                .map(sample -> {
                    Map<String, String> labels = new TreeMap<>(sample.labels());
                    labels.keySet().removeAll(List.of("container_id", "runtime", "workload_kind"));
                    return labels;
                })
                .toList();
        assertEquals(sorted(expected), sorted(told), format);
    }

    /** A container at its own limit. The killed process was called {@code "\}<newline>}. */
    private void oom(PlainNode node) throws IOException {
        node.oomKills(uid(0), id(0), 1);
        String path = "/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod" + uid(0).replace('-', '_')
                + ".slice/cri-containerd-" + id(0) + ".scope";
        String command = "\\x22\\x5c}\\x0a";
        Files.writeString(directory.resolve("kmsg"), """
            3,100,5000000,-;%1$s invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=0
            3,101,5000001,-;oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=x,mems_allowed=0,oom_memcg=%2$s,\
            task_memcg=%2$s,task=%1$s,pid=7,uid=0
            3,102,5000002,-;Memory cgroup out of memory: Killed process 7 (%1$s) total-vm:33860kB, anon-rss:32384kB, \
            file-rss:1kB, shmem-rss:384kB, UID:7 pgtables:104kB oom_score_adj:-997
            """.formatted(command, path), StandardOpenOption.APPEND);
    }

    @Test
    void eachFormatTellsThemAsTheyAre() throws Exception {
        PlainNode onDisk = PlainNode.withKubepods(directory);
        for (int pod = 0; pod < PODS; pod++) {
            onDisk.add(uid(pod), id(pod));
            onDisk.oomKills(uid(pod), id(pod), 0);
        }
        Files.writeString(directory.resolve("kmsg"), "");
        Files.writeString(
                directory.resolve("pods.json"),
                IntStream.range(0, PODS)
                        .mapToObj(this::pod)
                        .collect(Collectors.joining(
                                ",", "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": [", "]}")));
        Config config = Fixtures.config(directory);
        AtomicLong clock = new AtomicLong();
        try (Sources node = new Sources(config, clock::get)) {
            node.tick();
            oom(onDisk);
            NodeMetrics metrics = new NodeMetrics(Diagnosed.of(node.sampler()));
            for (int i = 0; i < 10; i++) { // until the counter shows the kill
                clock.addAndGet(10_000_000_000L);
                node.tick();
                written(Format.TEXT, metrics);
            }
            assertTold(unescaped(Exposition.parse(new String(written(Format.TEXT, metrics), UTF_8))), "text");
            OpenMetrics open = OpenMetrics.parse(new String(written(Format.OPEN_METRICS, metrics), UTF_8));
            assertTold(unescaped(open.samples()), "OpenMetrics");
            assertEquals(
                    List.of(Map.of("command", "\"\\}\n", "pid", "7")),
                    open.exemplars().values().stream()
                            .map(HostileLabelsTest::unescaped)
                            .toList());
            assertTold(
                    ProtobufExposition.parse(written(Format.PROTOBUF, metrics)).samples(), "protobuf");

            CadvisorMetrics cadvisor = new CadvisorMetrics(node.sampler());
            List<Sample> text = unescaped(Exposition.parse(new String(written(Format.TEXT, cadvisor), UTF_8)));
            assertEquals(
                    text.stream()
                            .map(sample -> sample.name() + sample.labels())
                            .sorted()
                            .toList(),
                    ProtobufExposition.parse(written(Format.PROTOBUF, cadvisor)).samples().stream()
                            .map(sample -> sample.name() + sample.labels())
                            .sorted()
                            .toList());
            node.sampler().close();
        }
    }
}
