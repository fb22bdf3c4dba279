package io.kubepods.agent.support;

import io.kubepods.agent.support.Exposition.Sample;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The firing alerts of workloads.rules.yaml for one container, without a Prometheus. {@code PrometheusObedientUserLiveTest} compares them with the
 * real rules.
 */
public final class WorkloadAlerts {
    private static final int SHORT_SECONDS = 5 * 60;
    private static final int LONG_SECONDS = 30 * 60;

    /** The labels that say what to change, besides the limit. */
    public static final List<String> OF_FIX =
            List.of("setting", "also", "to_old_limit", "option", "also_option", "no_room", "leak");

    /**
     * @param fix the labels of {@link #OF_FIX}
     * @param value in millicores or MiB; 0 if there is none, and infinite for "add replicas"
     */
    public record Firing(String alert, String limit, Map<String, String> fix, double value) {
        public static Firing of(String alert, Map<String, String> labels, double value) {
            Map<String, String> fix = new TreeMap<>(labels);
            fix.keySet().retainAll(OF_FIX);
            return new Firing(alert, labels.getOrDefault("limit", ""), fix, value);
        }

        /** Equal while it is the same alert. */
        public String id() {
            return alert + " " + limit + " " + fix;
        }

        public boolean isOfCpu() {
            return label("setting").endsWith("cpu");
        }

        public String label(String name) {
            return fix.getOrDefault(name, "");
        }
    }

    private record Seen(Sample sample, int second) {}

    /** The last sample of each series, by its name and labels. */
    private final Map<List<?>, Seen> last = new HashMap<>();

    private int now;

    public void add(List<Sample> scrape, int second) {
        now = second;
        scrape.stream()
                .filter(each -> each.name().startsWith("kubepods_alert"))
                .forEach(each -> last.put(List.of(each.name(), each.labels()), new Seen(each, second)));
    }

    public List<Firing> firing() {
        List<Sample> recent = within(SHORT_SECONDS);
        List<Sample> all = within(LONG_SECONDS);
        Set<String> endedLoops = limits(all, "oom_loop");
        endedLoops.removeAll(limits(recent, "oom|oom_loop"));
        Stream<Firing> warnings = highest(all, alert -> alert.equals("oom_loop") ? "oom" : alert)
                .filter(each -> !each.alert.equals("oom") || !endedLoops.contains(each.limit));
        List<Sample> loops = recent.stream()
                .filter(each -> each.label("alert").equals("oom_loop"))
                .toList();
        return Stream.concat(warnings, highest(loops, alert -> alert))
                .sorted(Comparator.comparing(Firing::id))
                .toList();
    }

    private List<Sample> within(int seconds) {
        return last.values().stream()
                .filter(each -> now - each.second < seconds)
                .map(Seen::sample)
                .toList();
    }

    private static Set<String> limits(List<Sample> samples, String alerts) {
        return samples.stream()
                .filter(each -> each.label("alert").matches(alerts))
                .map(each -> each.label("limit"))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Joins the replicas and the memory limits, as max and topk do. */
    private static Stream<Firing> highest(List<Sample> samples, UnaryOperator<String> name) {
        return samples.stream()
                .map(each -> Firing.of(name.apply(each.label("alert")), each.labels(), value(each)))
                .collect(Collectors.toMap(
                        each -> each.isOfCpu() ? each.id() : each.alert + withoutAlso(each.fix),
                        each -> each,
                        BinaryOperator.maxBy(Comparator.comparingDouble(Firing::value))))
                .values()
                .stream();
    }

    private static Map<String, String> withoutAlso(Map<String, String> fix) {
        Map<String, String> rest = new TreeMap<>(fix);
        rest.remove("also");
        return rest;
    }

    private static double value(Sample sample) {
        return switch (sample.name()) {
            case "kubepods_alert_recommended_cores" -> Math.rint(1_000 * sample.value());
            case "kubepods_alert_recommended_bytes" -> Math.ceil(sample.value() / (1 << 20));
            default -> 0;
        };
    }
}
