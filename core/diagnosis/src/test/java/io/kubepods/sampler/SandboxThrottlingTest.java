package io.kubepods.sampler;

import static io.kubepods.PlainNode.containerPath;
import static io.kubepods.PlainNode.cpuStat;
import static io.kubepods.PlainNode.id;
import static io.kubepods.PlainNode.podPath;
import static io.kubepods.PlainNode.uid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.diagnosis.report.reporter.PodReporter;
import io.kubepods.model.kubelet.PodText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** gVisor and Kata run all containers in the sandbox's cgroup, which only the pod's quota limits. */
class SandboxThrottlingTest extends DiagnosedScenario {
    private static final String POD = podPath(1);
    private static final String SANDBOX = containerPath(1, 9);
    private static final String SPEC = "api cpu=/400m; log cpu=/100m";
    private static final List<String> AT_LIMIT = List.of("pod pod_throttled: always at the pod's CPU limit of 500m");

    private boolean hasLocalStat = true;

    private void start(String command, String spec) {
        node.cgroup(SANDBOX);
        node.init(SANDBOX, 7, command);
        node.write(POD, "cpu.max", "50000 100000\n");
        node.write(SANDBOX, "cpu.max", "max 100000\n");
        node.spec(uid(1), "shop-0", PodText.pod(spec), Map.of(id(1), "api", id(2), "log"));
    }

    /** Runs for a minute, with a scrape before each tick. The pod's quota stops the sandbox in this many of each second's ten periods. */
    private void run(int throttledPeriods) {
        for (long second = 0; second < 60; second += 2) {
            long usage = 1 + (throttledPeriods == 0 ? 100_000 : 500_000) * second;
            long stopped = 50_000L * throttledPeriods * second;
            node.write(POD, "cpu.stat", cpuStat(usage, 10 * second, throttledPeriods * second, stopped));
            node.write(SANDBOX, "cpu.stat", cpuStat(usage, 0, 0, 0));
            if (hasLocalStat) {
                node.write(POD, "cpu.stat.local", "throttled_usec " + stopped + "\n");
                node.write(SANDBOX, "cpu.stat.local", "throttled_usec " + stopped + "\n");
            }
            node.sample(model -> model);
            node.tick();
        }
    }

    private List<Problem> ofThrottling() {
        PodReport report = node.sample(model -> node.sampler.terminations(ends -> Diagnosed.reports(node.sampler)
                .withAlerts(all -> PodReporter.report(all, model.shownPods().getFirst(), null, ends), null)));
        return report.problems().stream()
                .filter(each -> each.id().contains("throttled"))
                .toList();
    }

    private List<String> throttling() {
        return ofThrottling().stream()
                .map(each ->
                        Objects.requireNonNullElse(each.container(), "pod") + " " + each.id() + ": " + each.title())
                .toList();
    }

    private boolean isCpuLimitShared() {
        return node.sample(
                model -> Objects.requireNonNull(model.findPod(uid(1))).isCpuLimitShared());
    }

    @ParameterizedTest
    @ValueSource(strings = {"exe", "gvisor_sentry", "containerd-shim", "virtiofsd"})
    void theWholePodHasOneProblem(String command) {
        start(command, SPEC);
        run(10);
        assertEquals(AT_LIMIT, throttling());
        assertEquals(Map.of(), node.shown());
        assertTrue(isCpuLimitShared());
    }

    @Test
    void anOldKernelHasTheSameProblem() {
        hasLocalStat = false;
        start("exe", SPEC);
        run(10);
        assertEquals(AT_LIMIT, throttling());
    }

    /** gVisor can create empty cgroups with the containers' limits, which then enforce nothing. */
    @Test
    void emptyCgroupsOfContainersChangeNothing() {
        start("exe", SPEC);
        for (int container = 1; container <= 2; container++) {
            String path = containerPath(1, container);
            node.cgroup(path);
            node.write(path, "cgroup.events", "populated 0\nfrozen 0\n");
            node.write(path, "cpu.stat", cpuStat(0, 0, 0, 0));
            node.write(path, "cpu.max", (container == 1 ? 40000 : 10000) + " 100000\n");
        }
        run(10);
        assertEquals(AT_LIMIT, throttling());
        assertEquals(Map.of(), node.shown());
    }

    @Test
    void aCalmSandboxHasNoProblem() {
        start("exe", SPEC);
        run(0);
        assertEquals(List.of(), throttling());
    }

    @Test
    void aPauseProcessSharesNoLimit() {
        start("pause", SPEC);
        run(10);
        assertEquals(List.of(), throttling());
        assertFalse(isCpuLimitShared());
    }

    @ParameterizedTest
    @CsvSource({
        "api cpu=/400m; log cpu=/100m, is the sum of the containers' limits.cpu",
        "api cpu=/150m; log cpu=/100m; overhead cpu=250m, is its overhead plus the sum of the containers' limits.cpu",
        "pod cpu=/500m; api; log, spec.resources.limits.cpu",
    })
    void theFixNamesAFieldOfTheSpec(String spec, String words) {
        start("exe", spec);
        run(10);
        Problem problem = ofThrottling().getFirst();
        assertTrue(problem.toString().contains(words), problem::toString);
    }

    @ParameterizedTest
    @CsvSource({"exe, ''", "containerd-shim, ''", "pause, api log"})
    void onlyContainersWithCgroupsHaveCountersOfKills(String command, String containers) {
        start(command, SPEC);
        run(0);
        node.ticks(60);
        assertEquals(
                containers,
                node.sampler.scrapedKills(kills -> kills.scrape(true)).stream()
                        .map(each -> each.key().container())
                        .sorted()
                        .collect(Collectors.joining(" ")));
    }
}
