package io.kubepods.agent.contract;

import io.kubepods.agent.metrics.Profile;
import io.kubepods.agent.metrics.exposition.Family;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The table of docs/reference/metrics.md. Metrics that mean the same for a container, a pod and a slice share a row. */
final class MetricsTable {
    private MetricsTable() {}

    static String of(Stream<Family<?>> families) {
        Map<String, List<Family<?>>> rows =
                families.collect(Collectors.groupingBy(MetricsTable::meaning, LinkedHashMap::new, Collectors.toList()));
        StringBuilder table = new StringBuilder("| name | type | profile | what |\n| --- | --- | --- | --- |\n");
        String labelsAbove = "";
        String helpAbove = "";
        for (List<Family<?>> row : rows.values()) {
            Family<?> first = row.getFirst();
            String labels = labels(first);
            table.append("| %s | %s | %s | %s%s |\n"
                    .formatted(
                            row.stream().map(each -> "`" + each.name() + "`").collect(Collectors.joining(", ")),
                            first.type().name().toLowerCase(Locale.ROOT),
                            profiles(row),
                            withoutRepeatedEnd(first.help(), helpAbove),
                            labels.isEmpty() ? "" : " Labels: " + withoutRepeatedStart(labels, labelsAbove) + "."));
            labelsAbove = labels;
            helpAbove = first.help();
        }
        return table.toString();
    }

    /** Returns the smallest profile for each name, or just one if all have the same. */
    private static String profiles(List<Family<?>> row) {
        List<String> profiles = row.stream().map(MetricsTable::smallestProfile).toList();
        return Set.copyOf(profiles).size() == 1 ? profiles.getFirst() : String.join(", ", profiles);
    }

    private static String smallestProfile(Family<?> family) {
        return Stream.of("essential", "lean")
                .filter(name -> Profile.of(name, List.of()).has(family.name()))
                .findFirst()
                .orElse("full");
    }

    private static String withoutRepeatedStart(String labels, String above) {
        if (labels.equals(above)) {
            return "as above";
        }
        String start = above + ", `";
        return labels.startsWith(start) ? labels.replace(start, "as above, plus `") : labels;
    }

    private static String withoutRepeatedEnd(String help, String above) {
        String rest = afterFirstSentence(help);
        return !rest.isEmpty() && rest.equals(afterFirstSentence(above))
                ? help.replace(rest, "Otherwise as above.")
                : help;
    }

    private static String afterFirstSentence(String help) {
        int end = help.indexOf(". ");
        return end < 0 ? "" : help.substring(end + 2);
    }

    /** The text above the table says how the OOM counts differ. */
    private static String meaning(Family<?> family) {
        String help = family.name().contains("_oom_") ? "" : family.help();
        return (family.name() + help).replaceAll("container|pod(_unattributed)?|slice", "") + labels(family);
    }

    private static String labels(Family<?> family) {
        if (family.labels().isEmpty()) {
            return family.texts().stream().map(text -> "`" + text.label() + "`").collect(Collectors.joining(", "));
        }
        return IntStream.range(0, family.labels().size())
                .mapToObj(i -> "`" + family.labels().get(i) + "`="
                        + family.points().stream()
                                .map(point -> point.labelValues().get(i))
                                .distinct()
                                .collect(Collectors.joining(", ")))
                .collect(Collectors.joining("; "));
    }
}
