package io.kubepods.agent.support;

import io.kubepods.agent.support.Exposition.Sample;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    /** @param value in millicores or MiB; 0 if there is none, and infinite for "add replicas" */
    public record Firing(String alert, String limit, String setting, double value) {
        /** Equal while it is the same alert. */
        public String id() {
            return alert + " " + limit + " " + setting;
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
        Set<String> endedLoops = pods(all, "oom_loop");
        endedLoops.removeAll(pods(recent, "oom|oom_loop"));
        List<Sample> warnings = all.stream()
                .filter(each -> !each.label("alert").startsWith("oom") || !endedLoops.contains(podAndLimit(each)))
                .toList();
        List<Sample> loops = recent.stream()
                .filter(each -> each.label("alert").equals("oom_loop"))
                .toList();
        return Stream.concat(
                        join(warnings, all, alert -> alert.equals("oom_loop") ? "oom" : alert),
                        join(loops, loops, alert -> alert))
                .sorted(Comparator.comparing(Firing::id))
                .toList();
    }

    private List<Sample> within(int seconds) {
        return last.values().stream()
                .filter(each -> now - each.second <= seconds)
                .map(Seen::sample)
                .toList();
    }

    private static Set<String> pods(List<Sample> samples, String alerts) {
        return samples.stream()
                .filter(each -> each.label("alert").matches(alerts))
                .map(WorkloadAlerts::podAndLimit)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static String podAndLimit(Sample sample) {
        return sample.label("pod") + " " + sample.label("limit");
    }

    /** @param others the series that show whether a limit is an old one */
    private static Stream<Firing> join(List<Sample> samples, List<Sample> others, UnaryOperator<String> name) {
        Map<String, Firing> highest = new HashMap<>();
        for (Sample each : samples) {
            String alert = name.apply(each.label("alert"));
            Firing firing = new Firing(
                    alert, each.label("limit"), alert.equals("pod_down") ? "" : each.label("setting"), value(each));
            highest.merge(firing.id(), firing, BinaryOperator.maxBy(Comparator.comparingDouble(Firing::value)));
        }
        return highest.values().stream().filter(firing -> !isOld(firing, others));
    }

    private static boolean isOld(Firing firing, List<Sample> all) {
        Map<String, Double> byLimit = all.stream()
                .filter(each -> each.label("setting").equals(firing.setting)
                        && !each.label("limit").isEmpty()
                        && value(each) > 0)
                .collect(Collectors.toMap(each -> each.label("limit"), WorkloadAlerts::value, Math::max));
        Double own = byLimit.get(firing.limit);
        return own != null && own < Collections.max(byLimit.values());
    }

    private static double value(Sample sample) {
        return switch (sample.name()) {
            case "kubepods_alert_recommended_cores" -> Math.rint(1_000 * sample.value());
            case "kubepods_alert_recommended_bytes" -> Math.ceil(sample.value() / (1 << 20));
            default -> 0;
        };
    }
}
