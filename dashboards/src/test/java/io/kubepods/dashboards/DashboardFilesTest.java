package io.kubepods.dashboards;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Checks the dashboards, and that their files match the code. */
@Tag("any-jdk")
class DashboardFilesTest {
    private static final Path DIRECTORY = Path.of(".");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?([a-z]\\w*)");
    private static final Pattern LINK = Pattern.compile("/d/([\\w-]+)");
    private static final int PAGE_WIDTH = 24;

    static List<Dashboard> dashboards() {
        return Dashboard.all();
    }

    @ParameterizedTest
    @MethodSource("dashboards")
    void theFileMatchesTheCode(Dashboard dashboard) throws IOException {
        GoldenFile.check(DIRECTORY.resolve(dashboard.file()), GrafanaJson.of(dashboard));
    }

    @Test
    void thereIsNoOtherDashboard() throws IOException {
        try (Stream<Path> files =
                Files.list(DIRECTORY).filter(file -> file.toString().endsWith(".json"))) {
            assertEquals(
                    dashboards().stream().map(Dashboard::file).collect(Collectors.toSet()),
                    files.map(file -> file.getFileName().toString()).collect(Collectors.toSet()));
        }
    }

    @ParameterizedTest
    @MethodSource("dashboards")
    void everyPanelSaysWhatToDoAndInWhichUnit(Dashboard dashboard) {
        for (Panel panel : dashboard.panels()) {
            assertTrue(panel.description().length() > 60, () -> "description of " + panel.title());
            assertTrue(panel.description().endsWith("."), () -> "description of " + panel.title());
            assertEquals(panel.kind().isTable(), panel.unit().isEmpty(), panel.title());
            assertFalse(panel.queries().isEmpty(), panel.title());
            for (Query query : panel.queries()) {
                assertEquals(panel.kind().isTable(), !query.unit().isEmpty(), panel.title() + " " + query.name());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("dashboards")
    void panelsHaveAPlaceOfTheirOwn(Dashboard dashboard) {
        Set<Integer> ids = new HashSet<>();
        Set<String> titles = new HashSet<>();
        Set<String> taken = new HashSet<>();
        for (JsonNode panel : json(dashboard).get("panels")) {
            assertTrue(ids.add(panel.get("id").asInt()), () -> "an id twice: " + panel.get("title"));
            assertTrue(titles.add(panel.get("title").asString() + panel.get("type")), () -> "a title twice: " + panel);
            JsonNode place = panel.get("gridPos");
            int right = place.get("x").asInt() + place.get("w").asInt();
            assertTrue(right <= PAGE_WIDTH, () -> "beyond the page: " + panel.get("title"));
            for (int x = place.get("x").asInt(); x < right; x++) {
                for (int row = 0; row < place.get("h").asInt(); row++) {
                    String cell = x + " " + (place.get("y").asInt() + row);
                    assertTrue(taken.add(cell), () -> "on top of another: " + panel.get("title"));
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("dashboards")
    void everyVariableIsDefinedAndUsed(Dashboard dashboard) {
        JsonNode json = json(dashboard);
        Set<String> defined = new HashSet<>();
        json.get("templating")
                .get("list")
                .forEach(variable -> defined.add(variable.get("name").asString()));
        Set<String> used = VARIABLE.matcher(json.toString())
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
        assertEquals(defined, used);
    }

    /** Grafana 11 reads the expression of an annotation, and later versions that of its target. */
    @ParameterizedTest
    @MethodSource("dashboards")
    void annotationsWorkInEachVersion(Dashboard dashboard) {
        for (JsonNode annotation : json(dashboard).get("annotations").get("list")) {
            JsonNode target = annotation.get("target");
            assertEquals(target.get("expr"), annotation.get("expr"));
            assertEquals(target.get("interval"), annotation.get("step"));
        }
    }

    /** Otherwise the dashboard would be empty for series without a cluster label. */
    @ParameterizedTest
    @MethodSource("dashboards")
    void allClustersAreThoseWithoutALabelToo(Dashboard dashboard) {
        List<String> clusters = new ArrayList<>();
        for (JsonNode variable : json(dashboard).get("templating").get("list")) {
            if (variable.get("name").asString().equals("cluster")) {
                clusters.add(variable.get("allValue").asString() + " "
                        + variable.get("current").get("value").asString());
            }
        }
        assertEquals(List.of(".* $__all"), clusters);
    }

    @Test
    void linksLeadToDashboards() {
        Set<String> uids = new HashSet<>();
        Set<String> linked = new HashSet<>();
        for (Dashboard dashboard : dashboards()) {
            assertTrue(uids.add(dashboard.uid()), dashboard.uid());
            JsonNode json = json(dashboard);
            LINK.matcher(json.toString()).results().forEach(match -> linked.add(match.group(1)));
            assertEquals(json.get("tags"), json.get("links").get(0).get("tags"), "it is one of those that are linked");
        }
        assertEquals(Set.of("kubepods-node", "kubepods-pod"), linked);
        assertTrue(uids.containsAll(linked), () -> linked + " of " + uids);
    }

    private static JsonNode json(Dashboard dashboard) {
        return new ObjectMapper().readTree(GrafanaJson.of(dashboard));
    }
}
