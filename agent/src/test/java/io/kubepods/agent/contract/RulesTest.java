package io.kubepods.agent.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.Rules;
import io.kubepods.diagnosis.Alert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Checks that the Prometheus rules use only served metrics, and that each alert has everything an on-call engineer needs. */
@Tag("any-jdk")
class RulesTest {
    private static final Path TESTS = Path.of("../deploy/rules/kubepods-exporter.test.yaml");
    private static final String PAGES = "https://github.com/kubepods/kubepods-exporter/blob/main/";
    private static final String MANUAL = "deploy/rules/README.md";
    private static final Set<String> OF_THE_SCRAPE = Set.of("job", "instance", "cluster", "exported_namespace");
    private static final Set<String> SEVERITIES = Set.of("critical", "warning", "info");

    private static List<JsonNode> alerts() throws IOException {
        List<JsonNode> alerts =
                Rules.all().stream().filter(rule -> rule.has("alert")).toList();
        assertTrue(alerts.size() >= 12, () -> "only " + alerts.size());
        return alerts;
    }

    private static String text(JsonNode node, String... path) {
        JsonNode at = node;
        for (String name : path) {
            at = at.path(name);
        }
        return at.asString("");
    }

    @Test
    void rulesAreOfWhatIsServed(@TempDir Path directory) throws Exception {
        ServedSeries served = ServedSeries.of(directory);
        served.addRecorded(Rules.all());
        Set<String> unknown = new TreeSet<>();
        for (JsonNode rule : Rules.all()) {
            PromQl query = PromQl.of(text(rule, "expr"));
            assertTrue(!query.selectors().isEmpty(), rule::toString);
            Set<String> labels = new HashSet<>(OF_THE_SCRAPE);
            labels.addAll(List.of("namespace", "pod", "container"));
            for (PromQl.Selector selector : query.selectors()) {
                Set<String> own = new HashSet<>(served.labels(selector.metric()));
                own.addAll(OF_THE_SCRAPE);
                boolean isOfPrometheus = Set.of("up", "ALERTS").contains(selector.metric());
                if (isOfPrometheus) {
                    own.addAll(selector.labels()); // those of the target or the alert
                }
                labels.addAll(own);
                boolean isKnown = served.has(selector.metric()) || isOfPrometheus;
                if (!isKnown || !own.containsAll(selector.labels())) {
                    unknown.add(selector.toString());
                }
            }
            if (!labels.containsAll(query.grouping())) {
                unknown.add(query.grouping() + " in " + text(rule, "expr"));
            }
        }
        assertEquals(Set.of(), unknown);
    }

    @Test
    void everyAlertSaysWhatItIsAndWhatToDo() throws IOException {
        for (JsonNode alert : alerts()) {
            String name = text(alert, "alert");
            String severity = text(alert, "labels", "severity");
            assertTrue(SEVERITIES.contains(severity) || severity.contains("$labels"), name);
            assertTrue(text(alert, "annotations", "summary").endsWith("."), name);
            String description = text(alert, "annotations", "description");
            String end =
                    name.matches("Kubepods(Agent|Labels).*") ? "\\." : "(\\.|}}) Run: kubectl kubepods .*}}[ a-z-]*";
            assertTrue(description.matches(".*" + end), name);
            // In vmalert 1.79, a missing label is nil unless index reads it. The query is then invalid, and the alert
            // does not fire.
            assertFalse(description.contains("$labels.cluster"), name);
            String[] runbook = text(alert, "annotations", "runbook_url").split("#", -1);
            String page = description.contains("$labels.pod") ? "core/PROBLEMS.md" : MANUAL;
            assertEquals(PAGES + page, runbook[0], name);
            assertTrue(anchors(page).contains(runbook[1]) || runbook[1].equals("{{ $labels.problem }}"), name);
            assertTrue(anchors(MANUAL).contains(name.toLowerCase(Locale.ROOT)), "released rules link to " + name);
        }
    }

    @Test
    void everyAlertAboutAPodGetsItsOwnerAndCanBeAccepted() throws IOException {
        Map<String, String> problems = new HashMap<>();
        Rules.all().forEach(rule -> problems.put(text(rule, "labels", "alertname"), text(rule, "labels", "problem")));
        for (JsonNode alert : alerts()) {
            String name = text(alert, "alert");
            if (text(alert, "annotations", "description").contains("$labels.pod")) {
                assertTrue(text(alert, "expr").contains(":owned{alertname=\"" + name + "\"}"), name);
                String linked = text(alert, "annotations", "runbook_url").replaceFirst(".*#(\\w*).*", "$1");
                assertEquals(linked, problems.get(name), name);
            }
        }
    }

    @Test
    void everyRuleWorksWithTheTypeLabelsOfPrometheus3() throws IOException {
        assertTrue(TypeLabels.hasMismatch("rate(a[5m]) > 1 and last_over_time(b[5m])"));
        List<String> mismatches = new ArrayList<>();
        for (Path file : List.of(Rules.FILE, Rules.PLAIN, Rules.PORTABLE, Rules.WORKLOADS)) {
            Rules.all(file).stream()
                    .map(rule -> text(rule, "expr"))
                    .filter(TypeLabels::hasMismatch)
                    .forEach(mismatches::add);
        }
        assertEquals(List.of(), mismatches);
    }

    /** The limit of Mimir, Grafana Cloud and Azure. */
    @Test
    void noGroupHasMoreThanTwentyRules() throws IOException {
        for (Path file : List.of(Rules.FILE, Rules.PORTABLE, Rules.WORKLOADS)) {
            Rules.groups(file).forEach(group -> assertTrue(group.path("rules").size() <= 20, text(group, "name")));
        }
    }

    /** kube-prometheus-stack lets a critical alert mute the warnings with its name. Grafana's rules cannot query in a template. */
    @Test
    void eachAlertOfTheAgentHasOnePortableRule() throws IOException {
        assertEquals(2, Rules.groups(Rules.PORTABLE).size());
        Set<String> names = new HashSet<>();
        List<String> expressions = new ArrayList<>();
        for (JsonNode rule : Rules.all(Rules.PORTABLE)) {
            String name = text(rule, "alert");
            assertTrue(names.add(name) && SEVERITIES.contains(text(rule, "labels", "severity")), name);
            assertTrue(anchors(MANUAL).contains(name.toLowerCase(Locale.ROOT)), name);
            assertFalse(rule.toString().matches(".*(query|ALERTS|:kubepods_).*"), name);
            if (text(rule, "expr").startsWith("last_over_time")) {
                assertFalse(rule.has("for"), name);
                expressions.add(name + " " + text(rule, "expr").replace(", exported_namespace=\"\"", ""));
            }
        }
        assertEquals(
                Stream.of(Alert.values())
                        .map(each ->
                                each.ruleName() + " last_over_time(kubepods_alert{alert=\"" + each.label() + "\"}[5m])")
                        .sorted()
                        .toList(),
                expressions.stream().sorted().toList());
    }

    /** People review this file before they install it. */
    @Test
    void theRulesByWorkloadAreShortAndTakeNoNumberApart() throws IOException {
        int characters = 0;
        for (JsonNode rule : Rules.all(Rules.WORKLOADS)) {
            String query = text(rule, "expr");
            characters += query.length();
            assertTrue(query.lines().count() <= 12, query);
            assertEquals(query.indexOf("k8s_pod_uid"), query.lastIndexOf("k8s_pod_uid"), query);
            String description = text(rule, "annotations", "description");
            assertFalse(description.matches(".*(%\\.[1-9]f|\\$value \\| reReplaceAll).*"), description);
        }
        assertTrue(characters <= 13_000, characters + " characters");
    }

    /** Guesses belong to explain and the runbook. Allow at most three exceptions, and only if a message would be false without its guess. */
    @Test
    void theRulesByWorkloadDoNotGuess() throws IOException {
        Pattern guess = Pattern.compile("(?i)\\b(may|might|perhaps|probably|(un)?likely|look for)\\b");
        List<String> found = new ArrayList<>();
        for (JsonNode rule : Rules.all(Rules.WORKLOADS)) {
            guess.matcher(rule.path("annotations").toString())
                    .results()
                    .forEach(word -> found.add(text(rule, "alert") + ": " + word.group()));
        }
        String unprovenKill = "KubepodsOom: probably"; // only the exit code is known, and others send SIGKILL too
        assertEquals(List.of(unprovenKill), found);
    }

    private static List<String> anchors(String page) throws IOException {
        return Pattern.compile("(?m)(?<=^##).*|(?<=<a id=\")\\w+")
                .matcher(Files.readString(Path.of("..", page)))
                .results()
                .map(match -> match.group().replaceAll("[#` ]", "").toLowerCase(Locale.ROOT))
                .toList();
    }

    @Test
    void everyAlertHasACaseInWhichItFiresAndOneInWhichItMustNot() throws IOException {
        Set<String> fires = new TreeSet<>();
        Set<String> doesNot = new TreeSet<>();
        for (JsonNode test : new YAMLMapper().readTree(Files.readString(TESTS)).path("tests")) {
            for (JsonNode alert : test.path("alert_rule_test")) {
                (alert.path("exp_alerts").isEmpty() ? doesNot : fires).add(text(alert, "alertname"));
            }
        }
        Set<String> names = new TreeSet<>();
        alerts().forEach(alert -> names.add(text(alert, "alert")));
        assertEquals(names, fires);
        assertEquals(names, doesNot);
    }
}
