package io.kubepods.lab.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares the alerts about real OOM kills with the kernel's log. {@code agent/lab/scenarios/kills/guest.sh} has the steps.
 *
 * <p>docs/benchmarks.md has the main results. The benchmark also follows the advice. Two more pods needed 160Mi, and began with a limit of 32Mi. We
 * applied each alert's fix: to one pod by a resize, and to the other by replacing it. For each pod, the first alert recommended 136Mi. The second
 * recommended 272Mi, which was enough. Each alert was gone within two scrapes after the limit was raised.
 */
class OomKillsBenchmark {
    private static final Pattern KILL =
            Pattern.compile("task_memcg=\\S*-pod([0-9a-f_]{36})\\.slice/cri-containerd-(\\w+)");

    /**
     * The new agent has no state file and no kernel log. The cgroups of deleted and failed pods are gone, and their status may only say Error. The status
     * of an init container that has succeeded has no earlier exit, so the kill in its pod's counter has no time.
     */
    private static final String NO_TRACE = "standard-upgrade-(deleted|job|files|init)";

    private final List<String> faults = new ArrayList<>();

    /** By level and phase: the kills, those that a status shows, those whose alert names the container, and those whose alert names the pod. */
    private final Map<String, int[]> rates = new LinkedHashMap<>();

    /** The highest value of each series. */
    private final Map<Sample, Double> series = new HashMap<>();

    /** The scrapes that had the alert about an unknown pod. */
    private final List<Instant> unknownPodAlerts = new ArrayList<>();

    @Test
    @Timeout(value = 50, unit = TimeUnit.MINUTES)
    void eachKillAlertsOnce() throws IOException, InterruptedException {
        NodeLab lab = new NodeLab("kills");
        lab.run("cluster", Map.of("IMAGES", lab.packageProduct(), "TIMEOUT", "2700"));
        judge(lab.out);
    }

    void judge(Path out) throws IOException {
        for (String line : Files.readAllLines(out.resolve("scrapes"))) {
            String sample = line.substring(line.indexOf(' ') + 1);
            String name = sample.substring(0, sample.indexOf('{'));
            if (sample.contains("alert=\"oom_in_unknown_pod\"")) {
                unknownPodAlerts.add(Instant.ofEpochSecond(Long.parseLong(line.substring(0, line.indexOf(' ')))));
            }
            String type = name.endsWith("_total") ? " counter" : " gauge";
            Exposition.parse(String.join("\n", "# HELP " + name + " any", "# TYPE " + name + type, sample, ""))
                    .forEach(each -> series.merge(new Sample(each.name(), each.labels(), 0), each.value(), Math::max));
        }
        Map<String, Set<String>> killed = new HashMap<>();
        KILL.matcher(Files.readString(out.resolve("kernel")))
                .results()
                .forEach(kill -> killed.computeIfAbsent(kill.group(1).replace('_', '-'), _ -> new HashSet<>())
                        .add(kill.group(2)));
        Set<String> names = new HashSet<>(List.of("full-raised", "standard-raised"));
        for (String name : names) {
            judgeRaises(name, out);
        }
        for (String line : Files.readAllLines(out.resolve("pods"))) {
            JsonNode pod = JsonMapper.shared().readTree(line);
            names.add(pod.at("/metadata/name").asString());
            judge(
                    pod,
                    killed.getOrDefault(pod.at("/metadata/uid").asString(), Set.of())
                            .size());
        }
        alerts().filter(each -> !each.label("pod").isEmpty() && !names.contains(each.label("pod")))
                .forEach(each -> faults.add("Wrong pod: " + each));

        System.out.println(
                "level and phase: kills, shown by a status, alerts that name the container, kills in alerts that name the pod");
        rates.forEach((phase, counts) -> System.out.println(phase + ": " + Arrays.toString(counts)));
        alerts().filter(each -> each.label("pod").isEmpty())
                .forEach(each -> System.out.println(each.labels() + " " + series.get(each)));
        assertTrue(rates.values().stream().mapToInt(counts -> counts[0]).sum() >= 60);
        assertEquals("", String.join("\n", faults));
    }

    /** Each limit that is too low has one alert, which recommends the next limit, and ends when that is set. */
    private void judgeRaises(String pod, Path out) throws IOException {
        List<String[]> raises = Files.readAllLines(out.resolve("raises")).stream()
                .map(line -> line.split(" ", -1))
                .filter(each -> each[0].equals(pod))
                .toList();
        List<String> scrapes = Files.readAllLines(out.resolve("scrapes"));
        List<String> expected = new ArrayList<>();
        for (int i = 1; i < raises.size(); i++) {
            String limit = raises.get(i - 1)[1];
            expected.add(limit + " to " + raises.get(i)[1]);
            long lastSeen = scrapes.stream()
                    .filter(line -> line.contains("pod=\"" + pod + "\"") && line.contains("limit=\"" + limit + "\""))
                    .mapToLong(line -> Long.parseLong(line.substring(0, line.indexOf(' '))))
                    .max()
                    .orElseThrow();
            long seconds = lastSeen - Long.parseLong(raises.get(i)[2]);
            System.out.println(pod + ": the alert at " + limit + " was last seen " + seconds + " s after the raise to "
                    + raises.get(i)[1]);
            if (seconds > 120) {
                faults.add(pod + " kept its alert at " + limit + " for " + seconds + " s");
            }
        }
        List<String> found = alerts().filter(each ->
                        each.label("pod").equals(pod) && each.label("alert").equals("oom"))
                .map(each -> each.label("limit") + " to " + AlertNode.toSet(highest(), each))
                .toList();
        if (found.size() != 2 || !found.containsAll(expected)) {
            faults.add(pod + " had the alerts " + found + " instead of " + expected);
        }
    }

    private List<Sample> highest() {
        return series.entrySet().stream()
                .map(each -> new Sample(each.getKey().name(), each.getKey().labels(), each.getValue()))
                .toList();
    }

    private Stream<Sample> alerts() {
        return series.keySet().stream()
                .filter(each -> each.name().equals("kubepods_alert")
                        && each.label("alert").contains("oom"));
    }

    private void judge(JsonNode pod, int kills) {
        String name = pod.at("/metadata/name").asString();
        List<Sample> alerts =
                alerts().filter(each -> each.label("pod").equals(name)).toList();
        double counted = series.entrySet().stream()
                .filter(each -> each.getKey().name().endsWith("_total")
                        && each.getKey().label("pod").equals(name))
                .mapToDouble(Map.Entry::getValue)
                .sum();
        if (counted > kills || alerts.stream().mapToDouble(series::get).sum() > kills) {
            faults.add(name + " had " + kills + " kills, but " + counted + " were counted, with the alerts " + alerts);
        }
        alerts.stream()
                .filter(each -> !isRight(each, pod))
                .forEach(each -> faults.add("Wrong container or limit: " + each));
        assertTrue(kills > 0, () -> name + " has no kill in the kernel's log");
        boolean isDeleted = name.endsWith("-deleted");
        if (alerts.stream().mapToDouble(series::get).sum() < kills
                && !name.matches(NO_TRACE)
                && !(isDeleted && alertsOnTheNode(name, pod))) {
            faults.add(name + " had " + kills + " kills, but only the alerts " + alerts);
        }
        int[] counts =
                rates.computeIfAbsent(name.replaceFirst("-\\w+$", "").replace("later", "running"), _ -> new int[4]);
        counts[0] += kills;
        counts[1] +=
                isDeleted ? 0 : Collections.frequency(pod.path("status").findValuesAsString("reason"), "OOMKilled");
        counts[2] += (int) alerts.stream()
                .filter(each -> !each.label("container").isEmpty())
                .count();
        counts[3] += (int) alerts.stream().mapToDouble(series::get).sum();
    }

    /** A pod that is deleted while no agent runs has no name. */
    private boolean alertsOnTheNode(String name, JsonNode pod) {
        Instant created = Instant.parse(pod.at("/metadata/creationTimestamp").asString());
        return name.matches(".*-(upgrade|sigkill)-.*")
                && unknownPodAlerts.stream().anyMatch(created::isBefore);
    }

    /** A missing label is not wrong. */
    private static boolean isRight(Sample alert, JsonNode pod) {
        String container = alert.label("container");
        JsonNode own = Stream.of("/spec/containers", "/spec/initContainers")
                .flatMap(list -> pod.at(list).valueStream())
                .filter(each -> each.path("name").asString().equals(container))
                .findFirst()
                .orElse(pod.path("spec"));
        // The cgroup of a pod with one container has that container's limit.
        JsonNode containers = pod.at("/spec/containers");
        if (container.isEmpty()
                && containers.size() == 1
                && pod.at("/spec/initContainers").isEmpty()) {
            own = containers.get(0);
        }
        String limit = own.at("/resources/limits/memory")
                .asString(pod.at("/spec/resources/limits/memory").asString(""));
        return (container.isEmpty() || container.startsWith("victim"))
                && List.of("", limit).contains(alert.label("limit"));
    }
}
