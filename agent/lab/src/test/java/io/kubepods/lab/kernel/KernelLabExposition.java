package io.kubepods.lab.kernel;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A strict parser of the text format: no timestamps and no duplicate series. Each family has a type, which is {@code counter} if and only
 * if the name ends with {@code _total}.
 */
final class KernelLabExposition {
    private static final Pattern TYPE = Pattern.compile("# TYPE (\\S+) (\\S+)");
    private static final Pattern SAMPLE = Pattern.compile("([a-zA-Z_:][\\w:]*)(?:\\{(.*)})? (\\S+)");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"((?:[^\"\\\\]|\\\\.)*)\"(,|$)");

    /** The tests know a series by its pod. WorkloadLabelsTest checks these labels. */
    private static final Set<String> WORKLOAD = Set.of("workload", "workload_kind");

    /** Values by {@link #series}. */
    private final Map<String, Double> values = new TreeMap<>();

    private final List<String> complaints = new ArrayList<>();

    private KernelLabExposition() {}

    static KernelLabExposition parse(String text) {
        KernelLabExposition exposition = new KernelLabExposition();
        Map<String, String> types = new TreeMap<>();
        text.lines().forEach(line -> {
            Matcher type = TYPE.matcher(line);
            if (type.matches()) {
                types.put(type.group(1), type.group(2));
            } else if (!line.startsWith("# HELP ")) {
                exposition.sample(line, types);
            }
        });
        return exposition;
    }

    /** Formats {@code name{label="value",…}} with sorted labels. */
    static String series(String name, Map<String, String> labels) {
        return name
                + new TreeMap<>(labels)
                        .entrySet().stream()
                                .map(label -> label.getKey() + "=\"" + label.getValue() + "\"")
                                .collect(Collectors.joining(",", "{", "}"));
    }

    Map<String, Double> values() {
        return values;
    }

    List<String> complaints() {
        return complaints;
    }

    private void sample(String line, Map<String, String> types) {
        Matcher matcher = SAMPLE.matcher(line);
        if (!matcher.matches()) {
            complaints.add("is no sample: " + line);
            return;
        }
        String name = matcher.group(1);
        Map<String, String> labels = new TreeMap<>();
        Matcher label = LABEL.matcher(matcher.group(2) == null ? "" : matcher.group(2));
        while (label.find()) {
            labels.put(label.group(1), label.group(2));
        }
        labels.keySet().removeAll(WORKLOAD);
        if (values.put(series(name, labels), Double.valueOf(matcher.group(3).replace("Inf", "Infinity"))) != null) {
            complaints.add("comes twice: " + line);
        }
        if (name.startsWith("kubepods_")) {
            type(name, types, line);
        }
    }

    private void type(String name, Map<String, String> types, String line) {
        String type = types.get(name);
        if (type == null) {
            type = types.getOrDefault(name.replaceFirst("_(bucket|sum|count|max)$", ""), "none");
        }
        if (type.equals("none") || type.equals("untyped") || name.endsWith("_total") != type.equals("counter")) {
            complaints.add("has the type " + type + ": " + line);
        }
    }
}
