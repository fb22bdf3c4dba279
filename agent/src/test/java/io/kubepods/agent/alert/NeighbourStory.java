package io.kubepods.agent.alert;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.agent.support.TestPod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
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
 * CPUs by its request, as the kernel does.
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
    private int changedAt;
    private int pods;

    private enum Neighbour {
        SERVER,
        WORKER,
        BUILDS,
        FULL_NODE
    }

    private static final class Workload {
        final String kind;
        final String name;
        final int demand;
        final boolean isServer;
        int request;
        int limit;
        double waiting;

        @Nullable
        TestPod pod;

        Workload(String kind, String name, int request, int demand, boolean isServer) {
            this.kind = kind;
            this.name = name;
            this.request = request;
            this.demand = demand;
            this.isServer = isServer;
        }

        int wanted() {
            return limit > 0 ? Math.min(limit, demand) : demand;
        }
    }

    NeighbourStory(AlertNode node, long seed) {
        this.node = node;
        random = new Random(new SplittableRandom(seed).nextLong());
        neighbour = Neighbour.values()[random.nextInt(Neighbour.values().length)];
        node.setSize("8", "32Gi");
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
        log.add(neighbour.toString());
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
            readAlerts();
        }
        boolean isFull = read.stream().anyMatch(each -> "node_full".equals(each.get("cause")));
        check(!read.isEmpty(), "the waits have had an alert", neighbour);
        check(isFull || neighbour != Neighbour.FULL_NODE, "a full node is reported", read);
        workloads.stream()
                .filter(each -> each.name.startsWith("web"))
                .forEach(each -> check(isFull || each.waiting < 0.25, "no server still waits", each.name));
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

    private void readAlerts() {
        List<Sample> scrape = node.scrapes.get(node.scrapes.size() - 1);
        for (Sample alert : Exposition.of(scrape, "kubepods_alert")) {
            if (alert.label("muted_by").isEmpty() && read.add(alert.labels())) {
                log.add(node.second() + " s: " + new TreeMap<>(alert.labels()).values());
                Exposition.of(scrape, "kubepods_alert_recommended_cores").stream()
                        .filter(gauge -> gauge.labels().equals(alert.labels()))
                        .forEach(this::obey);
            }
        }
    }

    /** Requests only rise and limits only fall, so no value can return. */
    private void obey(Sample gauge) {
        int value = (int) Math.round(1_000 * gauge.value());
        String name = gauge.label("workload").replace("*", "big");
        Workload workload = workloads.stream()
                .filter(each -> each.name.equals(name))
                .findAny()
                .orElseThrow();
        if (gauge.label("setting").equals("limits.cpu")) {
            check(!workload.isServer, "a server gets no limit", gauge);
            check(workload.limit == 0 || value < workload.limit, "a limit only falls", gauge);
            workload.limit = value;
        } else {
            check(value > workload.request, "a request only rises", gauge);
            workload.request = value;
        }
        changedAt = node.second();
        rollOut(workload);
    }
}
