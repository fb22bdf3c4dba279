package io.kubepods.agent.view;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.agent.kubernetes.pods.QuantityReader;
import io.kubepods.agent.support.StartedDemo;
import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.report.AdviceReport;
import io.kubepods.diagnosis.report.ContainerReport;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.sampler.NodeSampler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The demo's pages agree with themselves, and with each other. */
class PagesAgreeTest {
    private static NodeSampler demo;

    @BeforeAll
    static void start() throws Exception {
        demo = StartedDemo.sampler();
    }

    private static List<ContainerReport> rows() {
        return Diagnosed.reports(demo).node().containers();
    }

    private static List<String> pods() {
        return rows().stream().map(ContainerReport::podPath).distinct().toList();
    }

    private static String page(String pod) throws Exception {
        return Rendered.html(Rendered.get(demo, "/pod", Map.of("name", List.of(pod))));
    }

    private static Stream<MatchResult> find(String pattern, String html) {
        return Pattern.compile(pattern, Pattern.DOTALL).matcher(html).results();
    }

    /** Returns the blocks by the container's name; "" for the whole pod. */
    private static Map<String, JsonNode> blocks(String pod) throws Exception {
        String html = page(pod);
        Map<String, JsonNode> blocks = new HashMap<>();
        find("<h3>(?:Container (\\S+)|The whole pod) .*?<pre class=\"yaml\">(.*?)</pre>", html)
                .forEach(each -> blocks.put(
                        Objects.toString(each.group(1), ""),
                        YAMLMapper.shared().readTree(each.group(2).replace("&#34;", "\""))));
        return blocks;
    }

    private static String inBlock(Map<String, JsonNode> blocks, String container, String field) {
        boolean isOfPod = field.startsWith("spec.");
        JsonNode block = blocks.get(isOfPod ? "" : container);
        return block == null
                ? "no block"
                : block.at((isOfPod ? "/" : "/resources/") + field.replace('.', '/'))
                        .asString("");
    }

    /** The new values on the page of recommendations, by "namespace/pod container field". */
    private static Map<String, String> recommendations() throws Exception {
        String html = Rendered.html(Rendered.get(demo, "/", Map.of("view", List.of("advice"))));
        Map<String, String> values = new HashMap<>();
        find("<tbody>.*?<a [^>]*>(.*?)</a> <b>(.*?)</b>(.*?)</tbody>", html)
                .forEach(group -> find("\"Field\">([^<]*)<.*?\"Recommended\">([^<]*)<", group.group(3))
                        .filter(row -> row.group(2).matches("\\d.*"))
                        .forEach(row ->
                                values.put(group.group(1) + " " + group.group(2) + " " + row.group(1), row.group(2))));
        return values;
    }

    @Test
    void eachFixHasTheValuesOfItsBlockAndOfTheRecommendations() throws Exception {
        Map<String, String> recommended = recommendations();
        List<Executable> checks = new ArrayList<>();
        for (String pod : pods()) {
            PodReport report = PodSearch.explain(Diagnosed.of(demo), pod);
            if (report.hasEnded()) {
                continue;
            }
            Map<String, JsonNode> blocks = blocks(pod);
            for (Problem problem : report.problems()) {
                for (Edit edit : problem.raisesFirst() ? problem.edits() : List.<Edit>of()) {
                    String container = Stream.of(edit.container(), problem.container())
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(
                                    report.containers().isEmpty()
                                            ? ""
                                            : report.containers().getFirst().container());
                    String name = pod + " " + container + " " + edit.field();
                    checks.add(() -> assertEquals(edit.to(), inBlock(blocks, container, edit.field()), name));
                    checks.add(() -> assertEquals(edit.to(), recommended.get(name), name));
                }
            }
        }
        assertTrue(checks.size() > 40, checks.size() + " values");
        for (Map.Entry<String, String> each : recommended.entrySet()) {
            String[] name = each.getKey().split(" ", -1);
            checks.add(() -> assertEquals(each.getValue(), inBlock(blocks(name[0]), name[1], name[2]), each.getKey()));
        }
        assertAll(checks);
    }

    @Test
    void aBlockSaysWhichRaisesItsFixDoesNotNeed() throws Exception {
        List<Executable> checks = new ArrayList<>();
        for (String pod : pods()) {
            PodReport report = PodSearch.explain(Diagnosed.of(demo), pod);
            Map<String, JsonNode> blocks = blocks(pod);
            for (PodReport.Recommended advice : report.recommended()) {
                List<String> fixed = report.problems().stream()
                        .filter(problem -> advice.container().equals(problem.container()))
                        .flatMap(problem -> problem.edits().stream())
                        .map(Edit::field)
                        .toList();
                for (AdviceReport.Setting setting : advice.settings()) {
                    String field = setting.setting();
                    String resource = field.substring(field.indexOf('.'));
                    if (!fixed.contains(field) && fixed.stream().anyMatch(each -> each.endsWith(resource))) {
                        String current = Objects.toString(setting.now(), "");
                        boolean isKept = current.equals(inBlock(blocks, advice.container(), field));
                        checks.add(() -> assertTrue(
                                isKept || setting.reason().endsWith("the fix does not need it"), pod + " " + setting));
                    }
                }
            }
        }
        assertTrue(checks.size() > 5, checks.size() + " values");
        assertAll(checks);
    }

    /** The fix raises only limits. Both containers request 100m, and their higher requests are optional. */
    @Test
    void thePodsOwnRequestRisesOnlyWithThoseOfItsContainers() throws Exception {
        String request = "spec.resources.requests.cpu";
        assertEquals("540m", inBlock(blocks("invoices"), "", request));
        assertTrue(page("invoices").contains("Also raise " + request), "the API server needs it with the blocks");
        assertTrue(page("invoices").matches("(?s).*cpu: 540m +# now 200m; optional.*"), page("invoices"));
    }

    private static String text(String html) {
        return html.replaceAll("(?s)<svg.*?</svg>|<[^>]*>", " ").replaceAll("\\s+", " ");
    }

    private static String list(Map<String, List<String>> query) throws Exception {
        return Rendered.html(Rendered.get(demo, "/", query));
    }

    @Test
    void aShareIsThatOfTheTwoNumbersBesideIt() throws Exception {
        List<MatchResult> cells = find("([\\d.]+)Mi / (\\d+)Mi (?:highest \\S+ )?(\\d+) %", text(list(Map.of())))
                .toList();

        assertTrue(cells.size() > 15, cells.size() + " cells");
        for (MatchResult cell : cells) {
            double share = 100 * Double.parseDouble(cell.group(1)) / Double.parseDouble(cell.group(2));
            assertEquals(share, Double.parseDouble(cell.group(3)), 1, cell.group());
        }
    }

    @Test
    void theListHasTheWordsOfTheReadme() throws Exception {
        String text = text(list(Map.of()));

        for (String words : List.of(
                "Throttle ratio", "Working set", "One OOM can cause several OOM kills", "An empty cell means")) {
            assertTrue(text.contains(words), words);
        }
    }

    @Test
    void aPeakOfTheAdviceIsToldApartFromThatOfTheTable() throws Exception {
        assertTrue(
                page("exports").contains("its estimated need at a peak, not its working set, was 22"), page("exports"));
    }

    @Test
    void aLimitThatCannotRiseHasItsFixAndWhatTheNodeCanSpare() throws Exception {
        String text = text(list(Map.of("view", List.of("advice"))));

        assertTrue(
                text.matches(
                        ".* limits.cpu 1 more replicas it may need more, but the most that the node can spare beside other pods is \\d+m? .*"),
                text);
    }

    @Test
    void theRecommendationsKeepTheirNamespace() throws Exception {
        String unknown = list(Map.of("view", List.of("advice"), "namespace", List.of("a&b")));
        String known = list(Map.of("view", List.of("advice"), "namespace", List.of("shop")));

        assertTrue(unknown.contains("This node has no containers in the namespace a&amp;b."), unknown);
        assertTrue(unknown.contains("href=\"/?namespace=a%26b\""), unknown);
        assertFalse(known.contains("has no containers"), known);
        assertTrue(known.contains("href=\"/?namespace=shop\""), known);
    }

    @Test
    void noBlockHasAnEmptyField() throws Exception {
        for (String pod : pods()) {
            blocks(pod).values().forEach(block -> assertFalse(block.toString().contains(":null"), pod + ": " + block));
        }
    }

    @Test
    void aValueWithAConditionIsAComment() throws Exception {
        assertEquals("", inBlock(blocks("indexer"), "indexer", "limits.cpu"));
        assertTrue(page("indexer").matches("(?s).*# cpu: \\d+m +# only if its work can wait.*"), page("indexer"));
    }

    @Test
    void noAdviceIsBelowThePeakOnThePage() throws Exception {
        Map<String, ContainerReport> byPath = new HashMap<>();
        rows().forEach(row -> byPath.put(row.path(), row));
        List<Executable> checks = new ArrayList<>();
        for (AdviceReport.Container advice : Diagnosed.reports(demo).advice().containers()) {
            ContainerReport row = byPath.get(advice.podPath() + "/" + advice.container());
            Long peak = row == null ? null : row.memory().workingSetMaxBytes();
            for (AdviceReport.Setting setting : advice.settings()) {
                String need = setting.need();
                if (peak != null
                        && need != null
                        && setting.setting().endsWith("memory")
                        && !need.equals(setting.now())) {
                    long bytes = Objects.requireNonNull(QuantityReader.amount(StringNode.valueOf(need)))
                            .longValue();
                    checks.add(() -> assertTrue(bytes >= peak, advice.container() + ": " + setting));
                }
            }
        }
        assertTrue(checks.size() > 10, checks.size() + " values");
        assertAll(checks);
    }

    @Test
    void thePageHasTheReadmesShare() throws Exception {
        assertTrue(page("exports").contains("highest 88 %"), page("exports"));
    }

    /** The container has restarted three times in the last ten minutes, and was always at its limit. A step without two ticks of one instance has no value. */
    @Test
    void theSmallGraphCoversEachInstance() throws Exception {
        String graph = find("<svg class=\"spark\".*?</svg>", page("pricing"))
                .findFirst()
                .orElseThrow()
                .group();
        List<Integer> starts = find("M(\\d+) ", graph)
                .map(each -> Integer.parseInt(each.group(1)))
                .toList();
        assertEquals(List.of(0, 13, 41), starts.stream().distinct().toList(), graph);
    }
}
