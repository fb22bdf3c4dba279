package io.kubepods.lab.prometheus;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Treats the variables of a dashboard as Grafana does. */
final class GrafanaVariables {
    static final Pattern QUERY_RESULT = Pattern.compile("query_result\\((.*)\\)");

    private static final Pattern NAME = Pattern.compile("\\$(\\w+)");

    private GrafanaVariables() {}

    /** Leaves unknown names as they are. */
    static String fillIn(String expression, Map<String, String> values) {
        return NAME.matcher(expression)
                .replaceAll(name -> Matcher.quoteReplacement(values.getOrDefault(name.group(1), name.group())));
    }

    /**
     * Returns the pattern that All stands for in a variable of {@code query_result}.
     *
     * @param regex the variable's setting, as /PATTERN/ or /PATTERN/g
     */
    static String all(String regex, JsonNode result) {
        Pattern pattern = Pattern.compile(regex.substring(1, regex.lastIndexOf('/')));
        Set<String> values = new TreeSet<>();
        for (JsonNode series : result) {
            StringBuilder line = new StringBuilder();
            series.path("metric").forEachEntry((name, value) -> line.append(name + "=" + value + ", "));
            pattern.matcher(line)
                    .results()
                    .limit(regex.endsWith("g") ? Long.MAX_VALUE : 1)
                    .forEach(match -> values.add(match.group(1)));
        }
        return "(" + String.join("|", values) + ")";
    }
}
