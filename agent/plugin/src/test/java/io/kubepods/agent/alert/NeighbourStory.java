package io.kubepods.agent.alert;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.Diagnosed;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.TestPod;
import io.kubepods.diagnosis.report.AdviceReport;
import io.kubepods.plugin.advise.AdviseRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Servers share a node of eight cores with a random neighbour, and every owner does what its alert says. The node gives each pod a share of the
 * CPUs by its request, as the kernel does. The owners may also apply {@code advise} after each fix, and again at the end.
 */
final class NeighbourStory {
    private static final int CAPACITY = 8_000;
    private static final int CALM_MINUTES = 28;

    private final AlertNode node;
    private final Random random;
    private final Neighbour neighbour;
    private final List<Workload> workloads = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final Set<Map<String, String>> read = new HashSet<>();
    private final Map<Workload, AdviseRun> advice = new HashMap<>();
    private int changedAt;
    private int pods;

    private enum Neighbour {
        SERVER,
        WORKER,
        BUILDS,
        FULL_NODE,
        /** Four servers request half of their use, and have their bursts in turn. */
        BURSTS
    }

    private static final class Workload {
        final String kind;
        final String name;
        final int demand;
        final boolean isServer;
        final int firstRequest;
        int request;
        int fixes;
        int inBurst;
        int limit;
        double waiting;

        @Nullable
        TestPod pod;

        Workload(String kind, String name, int request, int demand, boolean isServer) {
            this.kind = kind;
            this.name = name;
            this.request = request;
            firstRequest = request;
            this.demand = demand;
            this.isServer = isServer;
        }

        int wanted() {
            return limit > 0 ? Math.min(limit, demand) : demand + inBurst;
        }

        Map<String, Long> values() {
            return Map.of("requests.cpu", (long) request, "limits.cpu", (long) limit);
        }
    }

    NeighbourStory(AlertNode node, long seed) {
        this.node = node;
        random = new Random(new SplittableRandom(seed).nextLong());
        neighbour = Neighbour.values()[random.nextInt(Neighbour.values().length)];
        node.setSize("8", "32Gi");
        log.add(neighbour.toString());
        if (neighbour == Neighbour.BURSTS) {
            for (int i = 0; i < 4; i++) {
                int demand = 1_500 + random.nextInt(200);
                workloads.add(new Workload("Deployment", "web" + i, demand / 2, demand, true));
            }
            return;
        }
        int servers = neighbour == Neighbour.FULL_NODE ? 5 : 1 + random.nextInt(3);
        for (int i = 0; i < servers; i++) {
            workloads.add(
                    neighbour == Neighbour.FULL_NODE
                            ? new Workload("Deployment", "web" + i, 1_580, 2_400 + random.nextInt(400), true)
                            : new Workload(
                                    "Deployment", "web" + i, 20 + random.nextInt(40), 600 + random.nextInt(400), true));
        }
        if (neighbour != Neighbour.FULL_NODE) {
            String kind = neighbour == Neighbour.BUILDS ? "" : "Deployment";
            workloads.add(
                    new Workload(kind, "big", 1_000 + random.nextInt(1_000), 8_000, neighbour == Neighbour.SERVER));
        }
    }

    NeighbourStory withAdvise(Path directory) {
        workloads.forEach(each -> advice.put(each, new AdviseRun(directory)));
        return this;
    }

    private void check(boolean holds, String rule, Object subject) {
        assertTrue(holds, () -> "At " + node.second() + " s: " + rule + ": " + subject + "\n" + String.join("\n", log));
    }

    void play() throws IOException {
        node.pass(1);
        workloads.forEach(this::rollOut);
        while (node.second() - changedAt < 60 * CALM_MINUTES) {
            check(node.second() < 3 * 3_600, "the advice comes to an end", neighbour);
            node.repeat(60, 1, this::shareCpus);
            workloads.stream()
                    .filter(each -> each.kind.isEmpty() && random.nextInt(4) == 0)
                    .forEach(this::rollOut);
            recordAdvice();
            readAlerts();
        }
        for (Workload each : workloads) {
            applyAdvise(each, each.values());
        }
        checkPrice();
        boolean isFull = read.stream().anyMatch(each -> "node_full".equals(each.get("cause")));
        check(!read.isEmpty(), "the waits have had an alert", neighbour);
        workloads.forEach(each -> check(each.fixes <= 2, "no workload needs a third fix", each.name));
        check(
                isFull || (neighbour != Neighbour.FULL_NODE && neighbour != Neighbour.BURSTS),
                "a full node is reported",
                read);
        workloads.stream()
                .filter(each -> each.name.startsWith("web"))
                .forEach(each -> check(isFull || each.waiting < 0.25, "no server still waits", each.name));
    }

    /** Only an alert checks that a request fits this node. With the one from {@code advise}, a pod may go to another node. */
    private void checkPrice() {
        List<Workload> raised = workloads.stream()
                .filter(each -> each.request > each.firstRequest)
                .toList();
        int requested = raised.stream().mapToInt(each -> each.request).sum();
        check(
                requested <= 1.5 * raised.stream().mapToInt(each -> each.demand).sum(),
                "requests stay near the need",
                requested);
        int all = workloads.stream().mapToInt(each -> each.request).sum();
        check(all <= CAPACITY || !advice.isEmpty(), "the requests fit the node", all);
    }

    private void recordAdvice() {
        if (!advice.isEmpty()) {
            List<AdviceReport.Container> all =
                    Diagnosed.reports(node.agent.sampler()).advice().containers();
            advice.forEach((workload, run) -> run.record(all.stream()
                    .filter(each -> each.pod().equals(requireNonNull(workload.pod).name))
                    .toList()));
        }
    }

    private void applyAdvise(Workload workload, Map<String, Long> inPods) throws IOException {
        AdviseRun run = advice.get(workload);
        if (run == null || workload.fixes == 0) {
            return;
        }
        Map<String, Long> patched = run.patched(workload.values(), workload.limit > 0 ? "throttled" : "", inPods);
        int request = Math.toIntExact(requireNonNull(patched.get("requests.cpu")));
        boolean keepsFix = workload.limit > 0
                ? request == workload.request && requireNonNull(patched.get("limits.cpu")) == workload.limit
                : request >= workload.request;
        check(keepsFix, "advise does not undo a fix", List.of(workload.values(), patched));
        workload.request = request;
    }

    private void rollOut(Workload workload) {
        if (workload.pod != null) {
            workload.pod.delete();
        }
        TestPod pod =
                node.create(workload.kind, "shop", workload.name + "-" + pods++).withLimits(workload.limit, 0);
        pod.main.request(workload.request);
        if (workload.limit > 0) {
            pod.accept("throttled");
        }
        workload.pod = (workload.isServer ? pod.withPort() : pod).startNow();
    }

    /** A pod that needs less than its share leaves the rest to the others. */
    private void shareCpus() {
        for (int i = 0; i < workloads.size() && neighbour == Neighbour.BURSTS; i++) {
            workloads.get(i).inBurst = node.second() % 20 == 5 * i ? 4_000 : 0;
        }
        double left = CAPACITY;
        double weights = workloads.stream().mapToDouble(each -> each.request).sum();
        List<Workload> modestFirst = workloads.stream()
                .sorted(Comparator.comparingDouble(each -> (double) each.wanted() / each.request))
                .toList();
        for (Workload each : modestFirst) {
            double used = Math.min(each.wanted(), left * each.request / weights);
            left -= used;
            weights -= each.request;
            each.waiting = 1 - used / each.wanted();
            requireNonNull(each.pod).main.run(Math.round(used), Math.round(1_000 * each.waiting));
        }
        node.addPressure("", "cpu.pressure", left < 1 ? 950 : 0);
    }

    private void readAlerts() throws IOException {
        List<Sample> scrape = node.scrapes.getLast();
        for (Sample alert : Exposition.of(scrape, "kubepods_alert")) {
            if (alert.label("muted_by").isEmpty() && read.add(alert.labels())) {
                log.add(node.second() + " s: " + new TreeMap<>(alert.labels()).values());
                for (Sample gauge : Exposition.of(scrape, "kubepods_alert_recommended_cores")) {
                    if (gauge.labels().equals(alert.labels())) {
                        obey(gauge);
                    }
                }
            }
        }
    }

    /** Requests only rise and limits only fall, so no value can return. */
    private void obey(Sample gauge) throws IOException {
        int value = (int) Math.round(1_000 * gauge.value());
        String name = gauge.label("workload").replace("*", "big");
        Workload workload = workloads.stream()
                .filter(each -> each.name.equals(name))
                .findAny()
                .orElseThrow();
        Map<String, Long> inPods = workload.values();
        if (gauge.label("setting").equals("limits.cpu")) {
            check(!workload.isServer, "a server gets no limit", gauge);
            check(workload.limit == 0 || value < workload.limit, "a limit only falls", gauge);
            workload.limit = value;
        } else {
            check(value > workload.request, "a request only rises", gauge);
            workload.request = value;
        }
        workload.fixes++;
        applyAdvise(workload, inPods);
        changedAt = node.second();
        rollOut(workload);
    }
}
