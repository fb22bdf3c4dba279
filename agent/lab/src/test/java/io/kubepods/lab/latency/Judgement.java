package io.kubepods.lab.latency;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.kubepods.PlainNode;
import io.kubepods.SimulatedNode;
import io.kubepods.agent.support.Fixtures;
import io.kubepods.diagnosis.Problem;
import io.kubepods.linux.kernel.KernelFile;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.report.OngoingProblem.Level;
import io.kubepods.sampler.NodeSampler;
import io.kubepods.sampler.Reports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What the real agent says after it has watched the counters of a run, repeated for eleven minutes.
 *
 * @param estimate the gauge; NaN without a series
 * @param hasWarned true if a warning was exported at any time
 * @param advisedMillis the recommended CPU limit
 */
record Judgement(Run run, double estimate, boolean hasWarned, List<Problem> problems, long advisedMillis) {
    private static final Duration STEP = Duration.ofMillis(100);
    private static final int STEPS = 6_600;
    private static final int STEPS_PER_SCRAPE = 300;
    private static final String POD = PlainNode.podPath(1);
    private static final String CONTAINER = PlainNode.containerPath(1, 1);

    boolean isWithinFactorOfTwo() {
        return estimate >= run.delay() / 2 && estimate <= 2 * run.delay();
    }

    boolean warns() {
        return problems.stream().anyMatch(each -> Level.of(each.severity()) != Level.INFO);
    }

    static Judgement of(Run run, Duration tick, Path directory) throws IOException {
        SimulatedNode node = node(run, Files.createTempDirectory(directory, "node"));
        try (NodeSampler sampler = node.samplerBuilder()
                .files(real -> (file, offset, into) -> {
                    String text = counters(run, file, (int) (node.clock.nanos() / STEP.toNanos()));
                    if (text == null) {
                        return real.read(file, offset, into);
                    }
                    System.arraycopy(text.getBytes(US_ASCII), 0, into, 0, text.length());
                    return text.length();
                })
                .build(Fixtures.pods(node.root))) {
            boolean hasWarned = watch(node, sampler, tick);
            return new Judgement(
                    run,
                    sampler.sample(model -> model.shownContainers().get(0).cpu().delaySeconds()),
                    hasWarned,
                    new Reports(sampler).node().containers().get(0).problems(),
                    advised(sampler, run));
        }
    }

    private static boolean watch(SimulatedNode node, NodeSampler sampler, Duration tick) {
        boolean hasWarned = false;
        long sampleAt = 0;
        for (int step = 0; step <= STEPS; step++) {
            node.clock.advance(STEP);
            if (step % tick.dividedBy(STEP) == 0) {
                sampler.tick();
            }
            if (node.clock.nanos() >= sampleAt) {
                sampleAt = node.clock.nanos() + sampler.samplePeriods();
            }
            if (step % STEPS_PER_SCRAPE == 0) {
                hasWarned |= sampler.sample(model -> new Reports(sampler).problems()).stream()
                        .anyMatch(each -> each.level() != Level.INFO);
            }
        }
        return hasWarned;
    }

    private static long advised(NodeSampler sampler, Run run) {
        return sampler.recentSample(Long.MAX_VALUE, NodeModel::recommendations).get(0).containers().stream()
                .flatMap(each -> Stream.concat(each.settings().stream(), each.podSettings().stream()))
                .filter(each -> each.name().equals("limits.cpu") && each.now() > 0)
                .mapToLong(each -> each.recommended())
                .max()
                .orElse(run.limitMillis());
    }

    private static SimulatedNode node(Run run, Path root) throws IOException {
        SimulatedNode node = SimulatedNode.withKubepods(root);
        node.add(PlainNode.uid(1), PlainNode.id(1));
        node.init(CONTAINER, 100, "server");
        String level = run.setup().level();
        String period = " " + run.setup().periodMicros() + "\n";
        node.write(POD, "cpu.max", (level.equals("container") ? "max" : run.quotaMicros()) + period);
        node.write(CONTAINER, "cpu.max", (level.equals("pod") ? "max" : run.quotaMicros()) + period);
        String resources = "\"resources\": {\"requests\": {\"cpu\": \"10m\"}, \"limits\": {\"cpu\": \""
                + run.limitMillis() + "m\"}},";
        // The files need not be those that a kubelet would write.
        String pod = """
                {"metadata": {"namespace": "shop", "name": "web", "uid": "%s", "annotations": {"kubepods-exporter/accept": "drift"}},
                 "spec": {%s "containers": [{%s "name": "server"}]},
                 "status": {"phase": "Running", "qosClass": "Burstable", "containerStatuses": [
                   {"name": "server", "containerID": "containerd://%s", "ready": true, "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}}]}}
                """.formatted(
                        PlainNode.uid(1),
                        level.equals("pod") ? resources : "",
                        level.equals("pod") ? "" : resources,
                        PlainNode.id(1));
        node.writePods(Stream.of(pod), Instant.EPOCH);
        return node;
    }

    /** Returns null for a file that was not recorded. */
    private static @Nullable String counters(Run run, KernelFile file, int step) {
        String path = file.toString();
        if (path.endsWith(CONTAINER + "/cpu.stat.local") && run.line().has("stalled_usec")) {
            return "throttled_usec " + repeated(run.line().get("stalled_usec"), step, "") + "\n";
        }
        JsonNode rows = path.endsWith(POD + "/cpu.stat") ? run.line().get("pod_counters") : null;
        rows = path.endsWith(CONTAINER + "/cpu.stat") ? run.line().get("counters") : rows;
        return rows == null
                ? null
                : PlainNode.cpuStat(
                        repeated(rows, step, "/0"),
                        repeated(rows, step, "/1"),
                        repeated(rows, step, "/2"),
                        repeated(rows, step, "/3"));
    }

    private static long repeated(JsonNode rows, int step, String column) {
        long ofWholeRun = rows.get(rows.size() - 1).at(column).asLong();
        return step / rows.size() * ofWholeRun
                + rows.get(step % rows.size()).at(column).asLong();
    }
}
