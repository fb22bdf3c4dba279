package io.kubepods.lab.prometheus;

import static io.kubepods.lab.prometheus.RecordedDemo.BEGIN;
import static io.kubepods.lab.prometheus.RecordedDemo.END;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.GoldenFile;
import io.kubepods.Repository;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.Rules;
import io.kubepods.dashboards.Dashboard;
import io.kubepods.lab.Lab;
import io.kubepods.report.AdviceReport;
import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Draws the dashboards for the demo with Grafana's own packages, and measures them in a browser. The pictures go to target/dashboards.
 * Those of the manual must still show the same text.
 * {@code -Dgolden.update} retakes them.
 */
@ResourceLock("the browser's page")
class GrafanaLiveTest {
    private static final Path DASHBOARDS = Repository.path("dashboards");
    private static final Path PAGE = DASHBOARDS.resolve("src/test/grafana/pictures");
    private static final Path PICTURES = Path.of("target/dashboards");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int WIDTH = 1_600;
    /** A window of 1,512 pixels, without Grafana's menu. */
    private static final int LAPTOP = 1_212;

    private static final String PROBLEM = "kubepods_container_problem";
    private static final String DIAGNOSING = "kubepods_node_problems";
    private static final String LEAKING = "checkout-59d7c8f6b4-r6wpl";

    private static final String AUTH = "auth-7c6b5d8f94-h7wxm";
    private static final long FIRST_SCRAPE = BEGIN + 11 * 60;
    private static final Pattern CHANGE =
            Pattern.compile("(limits|requests)\\.\\w+ to \\d+(m|Mi)(, and \\S+ to \\d+Mi)?");

    private static RunningPrometheus prometheus;
    private static Browser browser;
    private static RecordedDemo.Last last;

    /** @param firstScreen the rows of tables, and the texts of other panels */
    private record Seen(List<String> faults, List<String> firstScreen, int height) {
        boolean has(String... texts) {
            return firstScreen.stream()
                    .map(line -> line.toLowerCase(Locale.ROOT))
                    .anyMatch(line -> Stream.of(texts).allMatch(text -> line.contains(text.toLowerCase(Locale.ROOT))));
        }

        void assertHas(String... texts) {
            assertTrue(has(texts), () -> List.of(texts) + " is not in\n" + String.join("\n", firstScreen));
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path site = directory.resolve("site");
        run("npm", "install", "--no-save", "--prefer-offline");
        run("node", "build.js", site.toString());
        prometheus = new RunningPrometheus(directory, "{}", RemoteWrite.FLAG, "--web.user-assets=" + site);
        prometheus.await("1", "vector(1)");
        last = RecordedDemo.write(directory.resolve("demo"), prometheus);
        browser = new Browser(directory.resolve("profile"));
        browser.open(prometheus.url() + "/user/page.html");
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Lab.check(new ProcessBuilder(command).directory(PAGE.toFile()));
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
        if (prometheus != null) {
            prometheus.close();
        }
    }

    @Test
    void drawsEveryDashboard() throws Exception {
        Files.createDirectories(PICTURES);
        List<String> faults = new ArrayList<>();
        for (Dashboard dashboard : Dashboard.all()) {
            String uid = dashboard.uid();
            Seen first = drawOnLaptop(
                    uid.equals("kubepods-cluster") ? tour() : json(uid), view(END, "web", "suggest-5d8c7b9f46-q4tzn"));
            picture(first, uid, LAPTOP);
            faults.addAll(first.faults);
            assertFalse(first.has("No data"), first::toString);
            Seen whole = draw(json(uid), view(END, "shop", LEAKING).put("unfolded", true));
            picture(whole, uid + "-unfolded", WIDTH);
            faults.addAll(whole.faults);
        }
        assertEquals(List.of(), faults);
        assertEquals(
                List.of(),
                browser.complaints().stream()
                        .filter(each -> each.contains("exceptionThrown"))
                        .toList());
    }

    /** With the namespaces of the demo's first pods, and of their neighbour. */
    private static ObjectNode tour() {
        return (ObjectNode) JSON.readTree(json("kubepods-cluster").toString().replace("$namespace", "web|ml"));
    }

    @Test
    void theClusterBeginsWithTheAlerts() throws Exception {
        Seen seen = drawOnLaptop(tour(), view(END, "", ""));
        seen.assertHas("suggest | ThrottledTooLong", " ms | 200m | 800m for limits.cpu");
        seen.assertHas("indexer | NodeCpuContention", "m for limits.cpu");
        seen.assertHas("basket | Oom", "256Mi | 512Mi for limits.memory. Look for a leak.");
        seen.assertHas("Open alerts: 3");
        seen.assertHas("Delayed containers: 2");
        seen.assertHas("OOM kills in the time range: 2");
        seen.assertHas("Agents that report: 1");
        assertFalse(seen.has("| auth |") || seen.has("unknown |") || seen.has("…"), seen::toString);
        ObjectNode healthy =
                (ObjectNode) JSON.readTree(json("kubepods-cluster").toString().replace("$namespace", "payments"));
        Seen calm = draw(healthy, view(END, "", ""));
        Stream.of("none | No alert is open.", "Open alerts: 0", "Delayed containers: 0")
                .forEach(calm::assertHas);
        Seen later = draw(tour(), view(END + 7_200, "", ""));
        later.assertHas("unknown", "No data");
        later.assertHas("Open alerts: Unknown");
    }

    @Test
    void aPodBeginsWithTheFixOfItsAlert() throws Exception {
        Seen suggest = drawOnLaptop(json("kubepods-pod"), view(END, "web", "suggest-5d8c7b9f46-q4tzn"));
        assertEquals(
                "warning | suggest | suggest | ThrottledTooLong | 200m | Raise limits.cpu to 800m, or remove the limit.",
                suggest.firstScreen.get(0));
        assertFalse(suggest.has("basket"), suggest::toString);
        drawOnLaptop(json("kubepods-pod"), view(END, "web", AUTH)).assertHas("none | No alert is open.");
    }

    /** Expands the rules' templates with a real Prometheus, and opens each link with Grafana's code for variables. */
    @Test
    void eachLinkOfAnAlertLeadsToItsFix(@TempDir Path directory) throws Exception {
        Set<String> compared = new TreeSet<>();
        for (JsonNode alert : FiringDemo.alerts(directory, Rules.withDashboards(""))) {
            String[] link = alert.at("/annotations/dashboard_url").asString().split("\\?", -1);
            ObjectNode dashboard = json(link[0].substring("/d/".length()));
            JsonNode values = open(dashboard, link[1]).path("values");
            String namespace = values.path("namespace").asString();
            String workload = values.path("workload").asString();
            assertEquals(alert.at("/labels/workload").asString(), workload);
            assertEquals("$__all", values.path("pod").asString());

            String description = alert.at("/annotations/description").asString();
            Matcher change = CHANGE.matcher(description);
            if (change.find()) {
                ObjectNode selected =
                        (ObjectNode) JSON.readTree(dashboard.toString().replace("$workload", workload));
                String pods = String.join("|", podsOf(namespace, workload, FIRST_SCRAPE));
                Seen seen = drawOnLaptop(selected, view(FIRST_SCRAPE, namespace, pods));
                // The culprit's limit follows its random use.
                seen.assertHas(workload + " | ", workload.equals("indexer") ? "set limits.cpu to 1" : change.group());
                compared.add(workload);
            }
        }
        assertTrue(
                compared.containsAll(List.of("suggest", "basket", "indexer", "catalog-db", "thumbnails")),
                compared::toString);
    }

    /** What All stands for in the variable pod. */
    private static List<String> podsOf(String namespace, String workload, long time) throws Exception {
        String query = json("kubepods-pod")
                .at("/templating/list/4/query/query")
                .asString()
                .replace("query_result", "")
                .replace("$namespace", namespace)
                .replace("$workload", workload)
                .replace("$__range", "1h")
                .replace("$cluster", ".*");
        return RecordedWeek.query(prometheus, "query?time=" + time, query).findValuesAsString("pod");
    }

    @Test
    void noTableAsksToRaiseAHarmlessLimit() throws Exception {
        String ofWeb = json("kubepods-requests").toString().replace("$namespace", "web");
        Seen seen = draw((ObjectNode) JSON.readTree(ofWeb), view(END, "", ""));
        seen.assertHas("suggest-5d8c7b9f46-q4tzn", "200m");
        assertFalse(seen.has(AUTH), seen::toString);
    }

    @Test
    void theLabelsOfAnAlertCompleteItsFix() throws Exception {
        long time = END + 20_000;
        List<Sample> samples = new ArrayList<>(List.of(
                alert("kubepods_alert", "go", 1, "limits.cpu", "option", "GOMAXPROCS=2"),
                alert("kubepods_alert", "huge", 1, "limits.memory", "no_room", "true"),
                alert("kubepods_alert", "equal", 1, "limits.cpu", "also", "requests.cpu"),
                alert("kubepods_alert_recommended_cores", "equal", 0.4, "limits.cpu", "also", "requests.cpu")));
        samples.addAll(without(name -> !name.matches("kubepods_(agent|node)_.*")));
        RecordedDemo.writeScrape(samples, time, prometheus);

        draw(json("kubepods-pod"), view(time, "shop", "go")).assertHas("| Set GOMAXPROCS=2.");
        draw(json("kubepods-pod"), view(time, "shop", "huge")).assertHas("Use larger nodes");
        draw(json("kubepods-pod"), view(time, "shop", "equal"))
                .assertHas("| Raise limits.cpu and requests.cpu to 400m.");
        Seen cluster = drawOnLaptop(json("kubepods-cluster"), view(time, "", ""));
        Stream.of("| GOMAXPROCS=2", "| Use larger nodes", "| 400m for limits.cpu and requests.cpu")
                .forEach(cluster::assertHas);
    }

    private static Sample alert(String metric, String name, double value, String setting, String label, String text) {
        return sample(
                metric, name, value, Map.of("alert", "problem", "workload", name, "setting", setting, label, text));
    }

    @Test
    void aDashboardOpensWithTheDefaultDataSource() throws Exception {
        for (Dashboard dashboard : Dashboard.all()) {
            assertEquals(
                    "default",
                    open(json(dashboard.uid()), "").at("/values/datasource").asString());
        }
        ObjectNode without = json("kubepods-cluster");
        without.withObject("/templating/list/0").remove("current");
        assertEquals("first-by-name", open(without, "").at("/values/datasource").asString());
    }

    /** The node's dashboard takes one node, and the pod's one namespace. Grafana would keep a value "All" from the address. */
    @Test
    void linksPassOnOnlyTheDataSourceAndTheCluster() throws Exception {
        String chosen = "var-datasource=first-by-name&var-cluster=b";
        for (Dashboard from : Dashboard.all()) {
            JsonNode links = open(json(from.uid()), chosen + "&var-node=$__all&var-namespace=$__all")
                    .path("links");
            assertEquals(
                    Dashboard.all().stream()
                            .map(to -> "/d/" + to.uid() + "?" + chosen)
                            .toList(),
                    links.valueStream().map(JsonNode::asString).toList());
            assertEquals(
                    List.of("false"),
                    json(from.uid()).path("links").findValuesAsString("includeVars").stream()
                            .distinct()
                            .toList());
        }
        assertEquals("a", open(json("kubepods-node"), chosen).at("/values/node").asString());
        assertEquals(
                "a", open(json("kubepods-pod"), chosen).at("/values/namespace").asString());
        assertEquals(
                "$__all",
                open(json("kubepods-node"), "var-node=$__all")
                        .at("/values/node")
                        .asString());
    }

    private static JsonNode open(ObjectNode dashboard, String parameters) throws Exception {
        browser.evaluate("openDashboard(" + dashboard + ", '" + parameters + "')");
        browser.until("window.opened != null");
        JsonNode opened = JSON.readTree(browser.evaluate("JSON.stringify(window.opened)"));
        assertFalse(opened.has("error"), opened::toString);
        return opened;
    }

    @Test
    void tablesHaveRoomForLongNamesAndACluster() throws Exception {
        List<String> faults = new ArrayList<>();
        for (Dashboard dashboard : Dashboard.all()) {
            faults.addAll(draw(json(dashboard.uid()), crowded()).faults);
            faults.addAll(drawOnLaptop(json(dashboard.uid()), crowded().put("unfolded", false)).faults);
        }
        assertEquals(List.of(), faults);
    }

    @Test
    void findsFaults() throws Exception {
        assertEquals(List.of("Table: cuts the column Pod"), faultsAfter("\"value\":390", "\"value\":300"));
        assertEquals(List.of("Table: hides columns"), faultsAfter("\"value\":390", "\"value\":1200"));
        for (String part : List.of("topk", "organize", "custom.width")) {
            List<String> faults = faultsAfter(part, "no_" + part);
            assertTrue(faults.toString().startsWith("[Table: cannot be drawn"), part + ": " + faults);
        }
    }

    private static List<String> faultsAfter(String text, String replacement) throws Exception {
        ObjectNode dashboard = json("kubepods-requests");
        ObjectNode table = ((ObjectNode) dashboard.at("/panels/5")).put("title", "Table");
        dashboard.putArray("panels").add(JSON.readTree(table.toString().replace(text, replacement)));
        return draw(dashboard, crowded()).faults;
    }

    /** Looks at each problem of the demo in the last scrape that has it. */
    @Test
    void theFirstScreensNameEachWorkloadAndItsProblems() throws Exception {
        String lastSeen = "max by (namespace, pod, container, problem) (max_over_time(timestamp(%s)[%ds:15s]))"
                .formatted(PROBLEM, END - BEGIN);
        Set<String> kinds = new TreeSet<>();
        for (JsonNode series : RecordedWeek.query(prometheus, "query?time=" + END, lastSeen)) {
            long time = Long.parseLong(series.at("/value/1").asString());
            String pod = series.at("/metric/pod").asString();
            String kind = series.at("/metric/problem").asString();
            kinds.add(kind);
            // The problems of all namespaces together need scrolling.
            String namespace = series.at("/metric/namespace").asString();
            String list = problemList("kubepods-cluster").toString().replace("$namespace", namespace);
            draw((ObjectNode) JSON.readTree(list), view(time, "", ""))
                    .assertHas("| " + workload(pod) + " | " + kind.replace('_', ' '));

            Seen seen = draw(problemList("kubepods-pod"), view(time, namespace, pod));
            seen.assertHas(series.at("/metric/container").asString(""), "| " + kind.replace('_', ' '));
            assertFalse(seen.has("…"), seen::toString);
        }
        List<String> some = List.of("oom_killed", "memory_grows", "evicted", "throttled_in_bursts", "cpu_contention");
        assertTrue(kinds.containsAll(some), kinds::toString);
    }

    @Test
    void theClusterShowsTheWorstFirstAndWhatToDo() throws Exception {
        Seen seen = draw(problemList("kubepods-cluster"), view(END, "", ""));
        String first = seen.firstScreen.get(0);
        assertTrue(
                first.matches("critical . web . basket . OOM killed . – . 1 . 2 . \\d+ minutes . Look for a leak.*"),
                first);
        seen.assertHas("pricing", "Probe failed (suspected)");
        assertFalse(seen.has("gateway"), "a healthy pod");
        assertFalse(seen.has("…"), seen::toString);
    }

    @Test
    void theClusterShowsTheDelayBesideItsProblem() throws Exception {
        // Among all problems, the row is below the first screen.
        String ofOnePod =
                problemList("kubepods-cluster").toString().replace(PROBLEM + "{", PROBLEM + "{pod=~'search-.*', ");
        draw((ObjectNode) JSON.readTree(ofOnePod), view(END, "", "")).assertHas("search", "Throttled", " s |");
    }

    @Test
    void eachNewLimitIsThatOfAdviseOrLeftOut() throws Exception {
        Seen seen = draw(json("kubepods-workloads"), view(END, "", ""));

        List<String> advised = new ArrayList<>();
        for (AdviceReport.Container each : last.advice().containers()) {
            each.settings().stream()
                    .filter(limit -> limit.setting().startsWith("limits")
                            && each.podSettings().isEmpty())
                    .map(limit -> String.join(
                            " | ",
                            each.namespace(),
                            workload(each.pod()),
                            each.container(),
                            limit.now(),
                            limit.recommended()))
                    .forEach(row -> advised.add(row.replaceAll(" (\\d+)(?= |$)", " $1000m")));
        }
        List<String> shown = seen.firstScreen.stream()
                .filter(row -> row.contains(" | ") && !row.contains("| – |"))
                .map(row -> row.substring(0, row.lastIndexOf(" | ")))
                .toList();
        assertTrue(shown.size() > 3 && advised.containsAll(shown), () -> shown + "\nis not in\n" + advised);
        seen.assertHas("256Mi | 512Mi | Look for a leak first. kubectl kubepods advise Deployment/basket -n web");
        seen.assertHas("invoices | render | 400m | – | Check the pod's limit.");
        seen.assertHas("Memory to free: None yet");
    }

    @Test
    void anOomKillNamesItsLimit() throws Exception {
        draw(problemList("kubepods-pod"), view(END, "shop", LEAKING))
                .assertHas("OOM killed | The container hit its own memory limit of 256Mi.");
    }

    @Test
    void replicasShareARowAndCanBeSelectedTogether() throws Exception {
        long time = END + 300;
        List<Sample> samples = new ArrayList<>();
        for (String pod : List.of("web-0", "web-1", "stray")) {
            samples.add(sample(PROBLEM, pod, 1, Map.of("problem", "oom_killed", "severity", "critical")));
            samples.add(sample("kubepods_container_terminations_total", pod, 20, Map.of("cause", "oom")));
        }
        samples.add(sample("kubepods_pod_info", "web-0", 1, Map.of("workload", "web")));
        samples.add(sample("kubepods_pod_terminated_info", "web-1", 1, Map.of("workload", "web")));
        RecordedDemo.writeScrape(samples, time, prometheus);

        Seen seen = draw(problemList("kubepods-cluster"), view(time, "", ""));
        seen.assertHas("web | OOM killed | 2 | 40 |");
        seen.assertHas("stray | OOM killed | 1 | 20 |");
        assertEquals(Set.of("web-0", "web-1"), Set.copyOf(podsOf(".*", "web", time)));
    }

    private static Sample sample(String metric, String pod, double value, Map<String, String> more) {
        Map<String, String> labels = new HashMap<>(more);
        labels.putAll(Map.of("namespace", "shop", "pod", pod));
        return new Sample(metric, labels, value);
    }

    private static String workload(String pod) {
        return pod.replaceFirst("-(\\d+|\\w+-\\w{5})$", "");
    }

    @Test
    void onlyADiagnosisWithoutProblemsLooksFine() throws Exception {
        long healthy = END + 600;
        long released = healthy + 600;
        long down = released + 60;
        long gone = down + 1_200;
        RecordedDemo.writeScrape(without(name -> name.equals(PROBLEM)), healthy, prometheus);
        RecordedDemo.writeScrape(without(Set.of(PROBLEM, DIAGNOSING)::contains), released, prometheus);
        RecordedDemo.writeScrape(List.of(new Sample("up", Map.of(), 0)), down, prometheus);

        for (String uid : List.of("kubepods-cluster", "kubepods-node", "kubepods-pod")) {
            assertProblemList(uid, healthy, "No problem found");
            assertProblemList(uid, released, "Not diagnosed");
            assertProblemList(uid, down, uid.endsWith("pod") ? "No data" : "Agent down");
            assertProblemList(uid, gone, "No data");
        }
        assertProblemList("kubepods-agent", released, "Exports no problems");
        assertProblemList("kubepods-agent", down, "Does not answer");
        draw(problemList("kubepods-pod"), view(healthy, "shop", LEAKING)).assertHas("over", "OOM killed");
    }

    private static void assertProblemList(String uid, long time, String text) throws Exception {
        draw(problemList(uid), view(time, "payments", "gateway-78f5c6d8b4-9mzkc"))
                .assertHas(text);
    }

    private static List<Sample> without(Predicate<String> name) {
        return last.scrape().stream()
                .filter(sample -> !name.test(sample.name()))
                .toList();
    }

    private static ObjectNode json(String uid) {
        return (ObjectNode) JSON.readTree(DASHBOARDS.resolve(uid + ".json"));
    }

    /** The list of problems, at the top. The other panels would only take time. */
    private static ObjectNode problemList(String uid) {
        ObjectNode dashboard = json(uid);
        JsonNode first = dashboard.findParents("targets").stream()
                .filter(panel -> panel.path("title").asString().startsWith("What is wrong"))
                .findFirst()
                .orElseThrow();
        first.withObject("/gridPos").put("y", 0);
        dashboard.putArray("panels").add(first);
        return dashboard;
    }

    /** The namespace and the pod count only where a dashboard has no choice "All". */
    private static ObjectNode view(long end, String namespace, String pod) {
        ObjectNode view =
                JSON.createObjectNode().put("from", end - (END - BEGIN)).put("to", end);
        view.putObject("variables")
                .put("node", "node-1")
                .put("namespace", namespace)
                .put("pod", pod);
        return view;
    }

    private static ObjectNode crowded() {
        return view(END, "shop", LEAKING).put("unfolded", true).put("crowded", true);
    }

    private static Seen draw(ObjectNode dashboard, ObjectNode view) throws Exception {
        return draw(dashboard, view, WIDTH);
    }

    private static Seen drawOnLaptop(ObjectNode dashboard, ObjectNode view) throws Exception {
        return draw(dashboard, view, LAPTOP);
    }

    private static Seen draw(ObjectNode dashboard, ObjectNode view, int width) throws Exception {
        browser.show(width, 900, true);
        for (JsonNode variable : dashboard.at("/templating/list")) {
            if (variable.has("allValue")) {
                view.withObject("variables").set(variable.path("name").asString(), variable.get("allValue"));
            }
        }
        browser.evaluate("draw(" + dashboard + ", " + view + ")");
        browser.until("window.seen != null");
        return JSON.readValue(browser.evaluate("JSON.stringify(window.seen)"), Seen.class);
    }

    private static void picture(Seen seen, String name, int width) throws Exception {
        Path picture = PICTURES.resolve(name + ".png");
        browser.show(width, seen.height, true);
        browser.screenshot(picture);
        Path documented = DASHBOARDS.resolve("screenshots").resolve(picture.getFileName());
        if (!Files.exists(documented)) {
            return;
        }
        // The culprit's limit depends on the order in which the file system lists the cgroups.
        String text = String.join("\n", seen.firstScreen).replaceAll("1\\d00m for", "1…00m for");
        GoldenFile.check(documented.resolveSibling(name + ".txt"), text + "\n");
        if (GoldenFile.UPDATE) {
            ImageIO.write(withPalette(ImageIO.read(picture.toFile())), "png", documented.toFile());
        }
    }

    /** Keeps the most frequent colours, which halves the file. */
    private static BufferedImage withPalette(BufferedImage image) {
        int width = image.getWidth();
        int[] pixels = image.getRGB(0, 0, width, image.getHeight(), null, 0, width);
        Map<Integer, List<Integer>> similar =
                IntStream.of(pixels).boxed().collect(Collectors.groupingBy(rgb -> rgb & 0xf8f8f8));
        int[] palette = similar.values().stream()
                .sorted(Comparator.comparingInt(colors -> -colors.size()))
                .limit(200)
                .mapToInt(colors -> colors.get(colors.size() / 2))
                .toArray();
        IndexColorModel model = new IndexColorModel(8, palette.length, palette, 0, false, -1, DataBuffer.TYPE_BYTE);
        BufferedImage small = new BufferedImage(width, image.getHeight(), BufferedImage.TYPE_BYTE_INDEXED, model);
        small.setRGB(0, 0, width, image.getHeight(), pixels, 0, width);
        return small;
    }
}
