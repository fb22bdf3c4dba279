package io.kubepods.lab.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubepods.Repository;
import io.kubepods.agent.support.Rules;
import io.kubepods.dashboards.Dashboard;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The queries of our rules and dashboards, as Prometheus and Grafana would run them. Times are in seconds. */
final class ShippedQueries {
    static final long SCRAPE_INTERVAL = 15;
    static final String RULES = "rules";

    /** The default of kube-prometheus-stack. */
    private static final String EVALUATION_INTERVAL = "30s";

    private static final String INSTANT = "query?time=" + Fleet.NOW + "&stats=all&query=";

    private static final Pattern SELECTOR =
            Pattern.compile("([\\w:]+)(?:\\{[^}]*})?(?:\\[(\\w+)[:\\w]*])?(?: offset (\\w+))?");
    private static final Pattern SUBQUERY = Pattern.compile("\\)\\[(\\w+):");
    private static final Pattern LABEL_VALUES = Pattern.compile("label_values\\((.*), (\\w+)\\)");

    /**
     * @param part {@link #RULES}, or a dashboard
     * @param title a rule's group, a panel, or a variable
     * @param start the path up to the expression
     * @param expression still has the names of hidden variables
     * @param times how often a rule runs in a minute; 1 for a panel
     * @param regex finds the values of a hidden variable; "" for other requests
     */
    record Request(String part, String title, String start, String expression, double times, String regex) {
        String path(Map<String, String> hidden) {
            return "/api/v1/" + start + URLEncoder.encode(GrafanaVariables.fillIn(expression, hidden), UTF_8);
        }
    }

    private final List<Request> requests = new ArrayList<>();
    private final Map<String, Long> intervals = new HashMap<>();
    private final Map<String, Long> readOfAllNodes = new HashMap<>();
    private final Map<String, Long> readOfOneNode = new HashMap<>();

    private ShippedQueries() {}

    static ShippedQueries all() throws IOException {
        ShippedQueries queries = new ShippedQueries();
        Rules.groups(Rules.RECORDINGS).forEach(queries::addGroup);
        Rules.groups(Rules.WORKLOADS).forEach(queries::addGroup);
        for (Dashboard dashboard : Dashboard.all()) {
            queries.addDashboard(new ObjectMapper().readTree(Repository.path("dashboards/" + dashboard.file())));
        }
        return queries;
    }

    /** The variables and the open panels of the cluster's dashboard. */
    static ShippedQueries ofFirstScreen() throws IOException {
        JsonNode dashboard = new ObjectMapper().readTree(Repository.path("dashboards/kubepods-cluster.json"));
        dashboard.withArray("panels").removeIf(panel -> panel.has("panels"));
        ShippedQueries queries = new ShippedQueries();
        queries.intervals.putAll(all().intervals);
        queries.addDashboard(dashboard);
        queries.noteHistory("kubepods_pod_info", 0); // the benchmark counts the pods by it
        return queries;
    }

    List<Request> requests() {
        return requests;
    }

    boolean records(String metric) {
        return intervals.containsKey(metric);
    }

    /** The time between two samples of a metric. */
    long interval(String metric) {
        return intervals.getOrDefault(metric, SCRAPE_INTERVAL);
    }

    /** How far the queries look back; 0 if none reads the metric. */
    long history(String metric, boolean isOfSelectedNode) {
        return (isOfSelectedNode ? readOfOneNode : readOfAllNodes).getOrDefault(metric, 0L);
    }

    private void addGroup(JsonNode group) {
        long interval = seconds(group.path("interval").asString(EVALUATION_INTERVAL));
        for (JsonNode rule : group.path("rules")) {
            intervals.put(rule.path("record").asString(""), interval);
            // Counted, because Prometheus does not turn the result of a rule into JSON.
            String counted = "count(" + rule.path("expr").asString() + ")";
            add(new Request(RULES, group.path("name").asString(), INSTANT, counted, 60.0 / interval, ""), 0);
        }
    }

    private void addDashboard(JsonNode dashboard) {
        String part = dashboard.path("uid").asString();
        long range = seconds(dashboard.at("/time/from").asString().replace("now-", ""));
        String period = "?start=" + (Fleet.NOW - range) + "&end=" + Fleet.NOW;
        Map<String, String> variables = new HashMap<>(Map.of("__range", range + "s"));
        for (JsonNode variable : dashboard.at("/templating/list")) {
            String name = variable.path("name").asString();
            String query = GrafanaVariables.fillIn(variable.at("/query/query").asString(""), variables);
            Matcher labels = LABEL_VALUES.matcher(query);
            Matcher result = GrafanaVariables.QUERY_RESULT.matcher(query);
            boolean isHidden = variable.path("hide").asInt(0) == 2;
            if (labels.matches()) {
                String start = "label/" + labels.group(2) + "/values" + period + "&match%5B%5D=";
                add(new Request(part, name, start, labels.group(1), 1, ""), range);
            } else if (result.matches()) {
                String regex = isHidden ? variable.path("regex").asString() : "";
                add(new Request(part, name, INSTANT, result.group(1), 1, regex), 0);
            }
            if (!isHidden) {
                variables.put(name, variable.path("allValue").asString(Fleet.selected(name)));
            }
        }
        // Folded rows count too, although Grafana loads them only when they are opened.
        for (JsonNode panel : Stream.of("/panels", "/annotations/list")
                .flatMap(list -> dashboard.at(list).valueStream())
                .flatMap(each -> each.has("panels") ? each.path("panels").valueStream() : Stream.of(each))
                .toList()) {
            GrafanaIntervals grafana = GrafanaIntervals.of(panel, range, SCRAPE_INTERVAL);
            variables.putAll(grafana.variables());
            for (JsonNode target : panel.has("target") ? List.of(panel.path("target")) : panel.path("targets")) {
                String start = grafana.request(target, Fleet.NOW) + "&stats=all&query=";
                String expression = GrafanaVariables.fillIn(target.path("expr").asString(), variables);
                add(
                        new Request(part, panel.path("title").asString("marks"), start, expression, 1, ""),
                        target.path("instant").asBoolean(false) ? 0 : range);
            }
        }
    }

    private void add(Request request, long range) {
        requests.add(request);
        noteHistory(request.expression(), range);
    }

    private void noteHistory(String expression, long range) {
        long subquery = SUBQUERY.matcher(expression)
                .results()
                .mapToLong(match -> seconds(match.group(1)))
                .max()
                .orElse(0);
        Matcher selector = SELECTOR.matcher(expression);
        while (selector.find()) {
            long history = SCRAPE_INTERVAL + range + subquery + seconds(selector.group(2)) + seconds(selector.group(3));
            readOfOneNode.merge(selector.group(1), history, Math::max);
            if (Stream.of("node", "pod").map(Fleet::selected).noneMatch(selector.group()::contains)) {
                readOfAllNodes.merge(selector.group(1), history, Math::max);
            }
        }
    }

    static long seconds(@Nullable String duration) {
        if (duration == null) {
            return 0;
        }
        int end = duration.length() - 1;
        return Long.parseLong(duration, 0, end, 10)
                * List.of(1, 60, 3_600, 86_400).get("smhd".indexOf(duration.charAt(end)));
    }
}
