package io.kubepods.lab.latency;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.kubepods.Diagnosed;
import io.kubepods.PlainNode;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.diagnosis.alert.AlertLabels;
import io.kubepods.diagnosis.alert.OpenAlert;
import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.tracking.OngoingProblem.Level;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.measure.throttling.ContainerCpu;
import io.kubepods.sampler.NodeSampler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What the real agent says after it has watched the counters of a run, repeated for 15 minutes. It watches rare bursts for two hours.
 *
 * @param estimate the gauge of the delay by a limit; NaN without a series
 * @param contentionEstimate the gauge of the delay by other work
 * @param delayedShare the rate of the delayed time
 * @param hasWarned true if a warning was exported at any time
 * @param advisedMillis the recommended CPU limit; the request in a run with a neighbour
 * @param alerts those that have opened and are not muted, by their name and workload
 */
record Judgement(
        Run run,
        double estimate,
        double contentionEstimate,
        double delayedShare,
        boolean hasWarned,
        List<Problem> problems,
        long advisedMillis,
        Map<String, AlertLabels> alerts) {
    private static final Duration STEP = Duration.ofMillis(100);
    private static final int STEPS = 9_000;
    private static final int STEPS_PER_SCRAPE = 300;
    private static final String PORT = "\"ports\": [{\"containerPort\": 80}],";
    private static final String POD = PlainNode.podPath(1);
    private static final String CONTAINER = PlainNode.containerPath(1, 1);
    private static final String NEIGHBOUR = PlainNode.containerPath(2, 2);

    boolean isWithinFactorOfTwo() {
        double seconds = run.hasNeighbour() ? contentionEstimate : estimate;
        return seconds >= run.delay() / 2 && seconds <= 2 * run.delay();
    }

    boolean isShareWithinFactorOfTwo() {
        return delayedShare >= run.delayedShare() / 2 && delayedShare <= 2 * run.delayedShare();
    }

    boolean warns() {
        return problems.stream().anyMatch(each -> Level.of(each.severity()) != Level.INFO);
    }

    boolean hasAlert() {
        return !alerts.isEmpty();
    }

    /** True if it has alerts, and they blame only what has caused the delay: the neighbour, or else the limit. */
    boolean hasRightCause() {
        return hasAlert()
                && alerts.values().stream()
                        .allMatch(each -> each.alert().equals(Alert.THROTTLED.label()) != run.hasNeighbour());
    }

    /** True if an alert or a problem asks for a higher limit. */
    boolean blamesLimit() {
        return alerts.values().stream().anyMatch(each -> each.alert().equals(Alert.THROTTLED.label()))
                || problems.stream()
                        .flatMap(each -> each.raise().stream())
                        .anyMatch(each -> each.setting().equals("limits.cpu"));
    }

    /** Returns the alert that asks the workload to change this setting. */
    Optional<AlertLabels> asking(String workload, String setting) {
        return alerts.values().stream()
                .filter(each -> each.workload().name().equals(workload)
                        && each.setting().equals(setting))
                .findFirst();
    }

    static Judgement of(Run run, Duration tick, Path directory) throws IOException {
        SimulatedNode node = node(run, Files.createTempDirectory(directory, "node"));

        // A row has the counters at the end of its 100 ms. Ticks get the rows of whole seconds, at which the pressure
        // was read.
        long start = run.hasPressure() ? node.clock.nanos() - 8 * STEP.toNanos() : 0;
        try (NodeSampler sampler = node.samplerBuilder()
                .files(real -> (file, offset, into) -> {
                    String text = counters(run, file, (int) ((node.clock.nanos() - start) / STEP.toNanos()));
                    if (text == null) {
                        return real.read(file, offset, into);
                    }
                    System.arraycopy(text.getBytes(US_ASCII), 0, into, 0, text.length());
                    return text.length();
                })
                .build(Fixtures.pods(node.root))) {
            Map<String, AlertLabels> alerts = new TreeMap<>();
            int steps = run.everySeconds() > 0 ? 8 * STEPS : STEPS;
            boolean hasWarned = watch(node, sampler, tick, steps, alerts);
            ContainerCpu cpu = sampler.sample(model -> Objects.requireNonNull(model.findPod(PlainNode.uid(1)))
                    .containers()
                    .getFirst()
                    .cpu());
            List<Problem> problems = Diagnosed.reports(sampler).node().containers().stream()
                    .filter(each -> each.pod().equals("web"))
                    .flatMap(each -> each.problems().stream())
                    .toList();
            return new Judgement(
                    run,
                    cpu.delaySeconds(),
                    cpu.contentionDelay().seconds(),
                    cpu.delayedTime().seconds() / STEP.multipliedBy(steps).toSeconds(),
                    hasWarned,
                    problems,
                    advised(sampler, run),
                    alerts);
        }
    }

    private static boolean watch(
            SimulatedNode node, NodeSampler sampler, Duration tick, int steps, Map<String, AlertLabels> alerts) {
        boolean hasWarned = false;
        long sampleAt = 0;
        for (int step = 0; step <= steps; step++) {
            node.clock.advance(STEP);
            if (step % tick.dividedBy(STEP) == 0) {
                sampler.tick();
            }
            if (node.clock.nanos() >= sampleAt) {
                sampleAt = node.clock.nanos() + sampler.samplePeriods();
            }
            if (step % STEPS_PER_SCRAPE == 0) {
                hasWarned |= sampler.sample(_ -> Diagnosed.reports(sampler).problems()).stream()
                        .anyMatch(each -> each.pod().equals("web") && each.level() != Level.INFO);
                sampler.sample(_ -> Diagnosed.reports(sampler).alerts()).stream()
                        .map(OpenAlert::labels)
                        .filter(each -> each.mutedBy() == null)
                        .forEach(each -> alerts.putIfAbsent(
                                each.alert() + " " + each.workload().name(), each));
            }
        }
        return hasWarned;
    }

    private static long advised(NodeSampler sampler, Run run) {
        return Diagnosed.of(sampler).advisor().recommendations().stream()
                .filter(each -> each.pod().equals("web"))
                .flatMap(each -> each.containers().stream())
                .flatMap(each -> Stream.concat(each.settings().stream(), each.podSettings().stream()))
                .filter(each ->
                        each.name().equals(run.hasNeighbour() ? "requests.cpu" : "limits.cpu") && each.inSpec() > 0)
                .mapToLong(each -> each.recommended())
                .max()
                .orElse(run.limitMillis());
    }

    private static SimulatedNode node(Run run, Path root) throws IOException {
        SimulatedNode node = Diagnosed.nodeWithKubepods(root);
        node.add(PlainNode.uid(1), PlainNode.id(1));
        node.init(CONTAINER, 100, "server");
        String level = run.setup().level();
        String period = " " + run.setup().periodMicros() + "\n";
        node.write(
                POD,
                "cpu.max",
                (level.equals("container") || run.quotaMicros() < 0 ? "max" : run.quotaMicros()) + period);
        node.write(
                CONTAINER,
                "cpu.max",
                (level.equals("pod") || run.quotaMicros() < 0 ? "max" : run.quotaMicros()) + period);
        node.write(CONTAINER, "cpu.max.burst", run.line().path("burst_usec").asLong(0) + "\n");
        String limits = run.quotaMicros() < 0 ? "" : ", \"limits\": {\"cpu\": \"" + run.limitMillis() + "m\"}";
        String resources = "\"resources\": {\"requests\": {\"cpu\": \"" + run.requestMillis() + "m\"}" + limits + "},";
        List<String> pods = new ArrayList<>();
        pods.add(level.equals("pod") ? pod(1, "web", resources, PORT) : pod(1, "web", "", PORT + resources));
        if (run.hasNeighbour()) {
            node.add(PlainNode.uid(2), PlainNode.id(2));
            node.init(NEIGHBOUR, 200, "batch");
            String request = "\"resources\": {\"requests\": {\"cpu\": \"" + run.neighbourRequestMillis() + "m\"}},";
            pods.add(pod(2, "batch", "", run.servingRequestMillis() > 0 ? PORT + request : request));
            pods.add("""
                    {"kind": "Node", "metadata": {"name": "oak"}, "status": {"allocatable": {"cpu": "%d", "memory": "64Gi"}}}""".formatted(run.setup().cpus()));
        }
        node.writePods(pods.stream(), Instant.EPOCH);
        return node;
    }

    /** The files need not be those that a kubelet would write, so the pod accepts drift. */
    private static String pod(int number, String name, String podResources, String resources) {
        return """
                {"metadata": {"namespace": "shop", "name": "%s", "uid": "%s", "annotations": {"kubepods-exporter/accept": "drift"}},
                 "spec": {%s "containers": [{%s "name": "server"}]},
                 "status": {"phase": "Running", "qosClass": "Burstable", "containerStatuses": [
                   {"name": "server", "containerID": "containerd://%s", "ready": true, "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}}]}}
                """.formatted(name, PlainNode.uid(number), podResources, resources, PlainNode.id(number));
    }

    /** Returns null for a file that was not recorded. */
    private static @Nullable String counters(Run run, KernelFile file, int step) {
        String path = file.toString();
        if (path.endsWith(CONTAINER + "/cpu.stat.local") && run.line().has("stalled_usec")) {
            return "throttled_usec " + run.repeated(run.line().get("stalled_usec"), step, "") + "\n";
        }
        if (run.hasPressure()) {
            if (path.endsWith("/cgroup/cpu.pressure")) {
                return pressure(run.repeated(run.line().get("node_some_usec"), step, ""), 0);
            } else if (path.endsWith(CONTAINER + "/cpu.pressure")) {
                JsonNode counters = run.line().get("counters");
                return pressure(run.repeated(counters, step, "/4"), run.repeated(counters, step, "/5"));
            } else if (path.endsWith(NEIGHBOUR + "/cpu.pressure")) {
                JsonNode own = run.line().get("neighbour_pressure");
                return own == null
                        ? pressure(0, 0)
                        : pressure(run.repeated(own, step, "/0"), run.repeated(own, step, "/1"));
            } else if (path.endsWith(NEIGHBOUR + "/cpu.stat")) {
                return PlainNode.cpuStat(run.repeated(run.line().get("neighbour_usage_usec"), step, ""), 0, 0, 0);
            }
        }
        JsonNode rows = path.endsWith(POD + "/cpu.stat") ? run.line().get("pod_counters") : null;
        rows = path.endsWith(CONTAINER + "/cpu.stat") ? run.line().get("counters") : rows;
        return rows == null
                ? null
                : PlainNode.cpuStat(
                        run.repeated(rows, step, "/0"),
                        run.repeated(rows, step, "/1"),
                        run.repeated(rows, step, "/2"),
                        run.repeated(rows, step, "/3"));
    }

    private static String pressure(long some, long full) {
        String averages = " avg10=0.00 avg60=0.00 avg300=0.00 total=";
        return "some" + averages + some + "\nfull" + averages + full + "\n";
    }
}
