package io.kubepods.lab.alerts;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.support.Rules;
import io.kubepods.lab.alerts.FiringAlerts.Firing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the messages for each {@link Story}, until its alerts have resolved. A real Alertmanager gets the alerts 300 times as fast as they
 * happened, and its waiting times are as much shorter. All stories run together, each as a cluster of its own.
 *
 * <p>The counts for six hours with kube-prometheus-stack's route. If our own route gives another count, that count is in brackets. The rules were not
 * tuned on the last three cases.
 *
 * <ul>
 *   <li>a pod that is killed every 45 minutes: 4
 *   <li>one noisy server with 40 neighbours in ten namespaces: 20 (30)
 *   <li>38 healthy backups and builds that use their whole CPU limit: 0
 *   <li>a rollout of 12 replicas that are all in an OOM loop, undone after an hour: 3 (4)
 *   <li>a noisy Deployment on three nodes, busy for 20 minutes of each hour: 12
 *   <li>a CronJob that is killed in each run, every hour: 12
 * </ul>
 *
 * <p>Seven other cases send two messages each. One has 30 throttled replicas, and another a node's OOM with ten victims. All cases together send 65
 * messages.
 */
class MessagesBenchmark {
    private static final int MINUTES_AFTER = 100;
    private static final Duration SCRAPE = Duration.ofMillis(100);

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void countMessages() throws Exception {
        List<Firing> all = new ArrayList<>();
        for (Story story : Story.ALL) {
            all.addAll(play(story));
        }
        try (RunningAlertmanager stack =
                        alertmanager(RunningAlertmanager.STACK.replace("[namespace", "[cluster, namespace"));
                RunningAlertmanager ours = alertmanager(RunningAlertmanager.shippedRoute())) {
            deliver(all, List.of(stack, ours));
            System.out.println("| trouble | the stack's route | our route |");
            for (Story story : Story.ALL) {
                System.out.printf(
                        "| %s | %d | %d |%n", story.title(), count(stack, story.title()), count(ours, story.title()));
            }
            assertTrue(Story.ALL.stream().anyMatch(story -> count(stack, story.title()) > 0));
        }
    }

    private List<Firing> play(Story story) throws IOException, InterruptedException {
        Path own = Files.createTempDirectory(directory, "story");
        try (AlertCluster cluster = new AlertCluster(own)) {
            cluster.pass(1); // so that the agents see the pods start
            cluster.pass(Story.MINUTES, story.script().start(cluster));
            cluster.pass(MINUTES_AFTER);
            try (FiringAlerts alerts =
                    new FiringAlerts(own, cluster.nodes, (node, _) -> Map.of("instance", "node-" + node))) {
                List<Firing> found = alerts.of(Rules.WORKLOADS);
                found.forEach(each -> each.labels().put("cluster", story.title()));
                return found;
            }
        }
    }

    /** Both routes wait 30 s for a group, 5 minutes between its messages, and 12 hours before they repeat one. */
    private RunningAlertmanager alertmanager(String route) throws IOException {
        return new RunningAlertmanager(Files.createTempDirectory(directory, "route"), route, "100ms", "1s", "144s");
    }

    private static void deliver(List<Firing> all, List<RunningAlertmanager> routes) throws IOException {
        long start = System.nanoTime();
        for (int scrape = 0; scrape < 2 * (Story.MINUTES + MINUTES_AFTER + 10); scrape++) {
            for (RunningAlertmanager route : routes) {
                route.post(at(scrape, all, Firing::from), at(scrape, all, Firing::to));
            }
            LockSupport.parkNanos(start + (scrape + 1) * SCRAPE.toNanos() - System.nanoTime());
        }
    }

    private static List<Map<String, String>> at(int scrape, List<Firing> all, ToIntFunction<Firing> time) {
        return all.stream()
                .filter(each -> time.applyAsInt(each) == scrape)
                .map(Firing::labels)
                .toList();
    }

    private static long count(RunningAlertmanager route, String cluster) {
        return route.messages.stream()
                .filter(each -> each.at("/groupLabels/cluster").asString().equals(cluster))
                .count();
    }
}
