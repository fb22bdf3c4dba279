package io.kubepods.agent.support;

import static io.kubepods.agent.support.Exposition.check;

import io.kubepods.agent.support.Exposition.Sample;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A strict parser of OpenMetrics 1.0 text. A family has TYPE, UNIT and HELP at most once and before its samples, which are together. Its
 * name ends with the unit, and samples have the suffixes of the type. Exemplars are short and only at allowed places. Samples have no
 * timestamps. {@code # EOF} is the last line. The type info is refused, because the agent must not use it.
 */
public final class OpenMetrics {
    private static final Pattern META = Pattern.compile("# (TYPE|UNIT|HELP) ([a-zA-Z_:][a-zA-Z0-9_:]*) (.+)");
    private static final Pattern HELP = Pattern.compile("(?:[^\\\\\"]|\\\\[\\\\n\"])+");
    private static final String NUMBER = "(NaN|[+-]Inf|-?[0-9]+(?:\\.[0-9]+)?(?:[eE][+-]?[0-9]+)?)";
    private static final String LABELS = "\\{((?:[a-zA-Z_][a-zA-Z0-9_]*=\"(?:[^\\\\\"\n]|\\\\[\\\\\"n])*\",?)*)}";
    private static final Pattern SAMPLE = Pattern.compile("([a-zA-Z_:][a-zA-Z0-9_:]*)(?:" + LABELS + ")? " + NUMBER
            + "( # " + LABELS + " " + NUMBER + "(?: ([0-9]+(?:\\.[0-9]+)?))?)?");
    private static final Map<String, Set<String>> SUFFIXES = Map.of(
            "counter", Set.of("_total", "_created"),
            "gauge", Set.of(""),
            "unknown", Set.of(""),
            "histogram", Set.of("_bucket", "_count", "_sum", "_created"),
            "summary", Set.of("", "_count", "_sum", "_created"));
    private static final int EXEMPLAR_CHARACTERS = 128;

    private final List<Sample> samples = new ArrayList<>();
    private final Map<String, Map<String, String>> exemplars = new TreeMap<>();
    private final Set<String> families = new HashSet<>();
    private final Set<String> said = new HashSet<>();
    private final Set<String> series = new HashSet<>();
    private String family = "";
    private String type = "unknown";
    private boolean hasSamples;
    private boolean isOver;

    private OpenMetrics() {}

    /** @throws IllegalArgumentException with the first invalid line */
    public static OpenMetrics parse(String text) {
        check(text.endsWith("\n"), "the last line does not end");
        OpenMetrics exposition = new OpenMetrics();
        for (String line : text.substring(0, text.length() - 1).split("\n", -1)) {
            exposition.line(line);
        }
        check(exposition.isOver, "there is no # EOF");
        return exposition;
    }

    /** All samples, including creation times. */
    public List<Sample> samples() {
        return List.copyOf(samples);
    }

    /** The labels of the exemplars, by sample. */
    public Map<String, Map<String, String>> exemplars() {
        return exemplars;
    }

    private void line(String line) {
        check(!isOver, "after # EOF: " + line);
        if (line.equals("# EOF")) {
            isOver = true;
        } else if (line.startsWith("#")) {
            meta(line);
        } else {
            sample(line);
        }
    }

    private void meta(String line) {
        Matcher matcher = META.matcher(line);
        check(matcher.matches(), line);
        if (!matcher.group(2).equals(family)) {
            family = matcher.group(2);
            check(families.add(family), "a family in two places: " + line);
            type = "unknown";
            hasSamples = false;
            said.clear();
        }
        check(!hasSamples && said.add(matcher.group(1)), "too late or twice: " + line);
        switch (matcher.group(1)) {
            case "TYPE" -> {
                type = matcher.group(3);
                check(SUFFIXES.containsKey(type), line);
                check(!family.endsWith("_total") && (!family.endsWith("_info") || type.equals("gauge")), line);
            }
            case "UNIT" -> check(family.endsWith("_" + matcher.group(3)), line);
            default -> check(HELP.matcher(matcher.group(3)).matches(), line);
        }
    }

    private void sample(String line) {
        Matcher matcher = SAMPLE.matcher(line);
        check(matcher.matches(), line);
        String name = matcher.group(1);
        String suffix = name.startsWith(family) ? name.substring(family.length()) : "?";
        check(!family.isEmpty() && SUFFIXES.getOrDefault(type, Set.of()).contains(suffix), "of no family: " + line);
        Map<String, String> labels = Exposition.labels(Objects.toString(matcher.group(2), ""), line);
        check(series.add(name + labels), "a duplicate: " + line);
        double value = number(matcher.group(3));
        check(!name.endsWith("_info") || value == 1, line);
        check(!suffix.equals("_total") || value >= 0, line);
        samples.add(new Sample(name, labels, value));
        hasSamples = true;
        if (matcher.group(4) != null) {
            check(suffix.equals("_total") || suffix.equals("_bucket"), "an exemplar where none may be: " + line);
            Map<String, String> exemplar = Exposition.labels(Objects.toString(matcher.group(5), ""), line);
            int characters = exemplar.entrySet().stream()
                    .mapToInt(
                            entry -> entry.getKey().length() + entry.getValue().length())
                    .sum();
            check(characters <= EXEMPLAR_CHARACTERS, "an exemplar that is too long: " + line);
            exemplars.put(name + labels, exemplar);
        }
    }

    private static double number(String text) {
        return Double.parseDouble(text.replace("Inf", "Infinity"));
    }
}
