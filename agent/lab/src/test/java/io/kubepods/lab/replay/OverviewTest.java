package io.kubepods.lab.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.GoldenFile;
import io.kubepods.InMemory;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.lab.Lab;
import io.kubepods.lab.exam.Trouble;
import io.kubepods.plugin.answers.Overview;
import io.kubepods.plugin.fetch.Selection;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.print.PluginTexts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** {@code explain} for a namespace and a node, on recorded waves. */
@Tag("long")
class OverviewTest {
    private static final Selection SHOP = new Selection("shop", "", "");
    private static final Selection NODE = new Selection("", "", "node-lab");
    private static final int TICKS_BETWEEN_QUESTIONS = 10;

    @TempDir(factory = InMemory.class)
    private Path directory;

    private int ticks;

    private void watch(String wave, Replay.Watcher watcher) throws IOException, InterruptedException {
        Recording recording = Recording.all().stream()
                .filter(each -> each.name().equals(wave))
                .findFirst()
                .orElseThrow();
        Replay.watch(recording, directory, (plain, now) -> {
            if (++ticks % TICKS_BETWEEN_QUESTIONS == 0) {
                watcher.look(plain, now);
            }
        });
    }

    private static Overview ask(Variant plain, Selection selection) throws IOException, InterruptedException {
        return new Commands(plain.collector, plain.cluster).overview(selection);
    }

    @Test
    void tenTroublesFitAScreenWithEachCauseBeforeItsVictims() throws Exception {
        Map<Selection, Overview> last = new HashMap<>();
        watch("many", (plain, _) -> {
            if (plain.cluster.all("deployments").size() == 10
                    && plain.cluster.all("services").size() > 4) {
                last.put(SHOP, ask(plain, SHOP));
                last.put(NODE, ask(plain, NODE));
            }
        });
        Overview shop = Objects.requireNonNull(last.get(SHOP));
        String text = PluginTexts.of(shop, SHOP);
        GoldenFile.check(
                Lab.DIRECTORY.resolve("exam/overviews.txt"),
                text + "\n" + PluginTexts.of(Objects.requireNonNull(last.get(NODE)), NODE));
        // The terminal wraps a long command. A line break in it would be copied with it.
        List<String> commands = shop.causes().stream()
                .flatMap(each -> each.problem().commands().stream())
                .toList();
        assertTrue(text.lines().allMatch(line -> line.length() <= 100 || commands.contains(line.strip())), text);
        assertTrue(text.lines().mapToInt(line -> 1 + (line.length() - 1) / 100).sum() <= 50, text);
        assertEquals(
                List.of(
                        "billing[]",
                        "mailer[]",
                        "miner[pricing]",
                        "redis[backoffice, storefront]",
                        "reviews[]",
                        "search[]",
                        "trainer[]"),
                shop.causes().stream()
                        .map(each -> each.subject().name()
                                + each.affected().stream().map(ObjectRef::name).toList())
                        .sorted()
                        .toList());
    }

    /** An alert names the pod, and may be read after the fix. */
    @Test
    void aDeletedPodKnowsThatItsWorkloadWasFixed() throws Exception {
        String namespace = "oom-fixed-by-rollout";
        Set<String> seen = new TreeSet<>();
        List<String> answers = new ArrayList<>();
        watch("on-call", (plain, now) -> {
            List<String> pods = plain.cluster.all("pods").stream()
                    .filter(pod -> Api.namespace(pod).equals(namespace))
                    .map(Api::name)
                    .toList();
            seen.addAll(pods);
            for (String deleted : seen.stream()
                    .filter(pod -> !pods.isEmpty() && !pods.contains(pod))
                    .toList()) {
                Commands commands = new Commands(plain.collector, plain.cluster);
                answers.add(PluginTexts.of(
                        commands.explain(Target.parse(deleted, namespace)).printed(), now));
            }
        });

        assertTrue(
                answers.getFirst().matches("(?s).*OOM-killed.*The template has changed since.*"), answers.getFirst());
        assertFalse(answers.getFirst().contains("Raise limits.memory"), answers.getFirst());
    }

    /** The recordings have no Services, so each workload gets one for the port of its probe. */
    @ParameterizedTest
    @ValueSource(strings = {"slow-healthy", "slow-healthy-aside"})
    @Tag("stress")
    void healthyWavesHaveOnlyWhatTheirTroublesAllow(String wave) throws Exception {
        Map<String, Trouble> troubles = Trouble.readAll(Lab.DIRECTORY.resolve("exam/troubles")).stream()
                .collect(Collectors.toMap(Trouble::name, each -> each));
        Set<String> wrong = new TreeSet<>();
        watch(wave, (plain, _) -> {
            Stream.of("deployments", "statefulsets")
                    .flatMap(kind -> plain.cluster.all(kind).stream())
                    .forEach(each -> plain.cluster.apply(new Change(serviceFor(each), false)));
            for (Overview.Entry entry : ask(plain, new Selection("", "", "")).causes()) {
                Trouble trouble = troubles.get(entry.example().namespace());
                boolean isStaged = plain.cluster.all("pods").stream()
                        .noneMatch(
                                pod -> Api.namespace(pod).equals(entry.example().namespace())
                                        && pod.path("metadata").has("deletionTimestamp"));
                if (trouble != null && isStaged && !trouble.expected().allowsWithoutAgent(entry.problem())) {
                    wrong.add(entry.example().path() + " " + entry.problem().id());
                }
            }
        });
        assertEquals(Set.of(), wrong);
    }

    private static JsonNode serviceFor(JsonNode workload) {
        return YAMLMapper.shared()
                .readTree(
                        "{kind: Service, metadata: {namespace: %s, name: %s}, spec: {selector: {app: %<s}, ports: [{port: %d}]}}"
                                .formatted(
                                        Api.namespace(workload),
                                        Api.name(workload),
                                        workload.findPath("port").asInt(80)));
    }
}
