package io.kubepods.lab.alerts;

import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.TestPod;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** A trouble in a cluster, which goes on for six hours. */
record Story(String title, Script script) {
    static final int MINUTES = 360;
    private static final int MINUTE = 60;
    private static final int HOUR = 3_600;

    /** Starts the pods, and returns what happens in each second. */
    interface Script {
        IntConsumer start(AlertCluster cluster);
    }

    static final List<Story> ALL = List.of(
            new Story("30 replicas, each delayed about every six minutes", Story::rareDelays),
            new Story("30 throttled replicas, with an autoscaler and a rollout", Story::autoscaler),
            new Story("30 replicas, each OOM-killed every two hours", cluster -> kills(cluster, 30, 2 * HOUR)),
            new Story(
                    "a CronJob that is killed in each run, every 30 minutes", cluster -> cronJob(cluster, 30 * MINUTE)),
            new Story("a pod that is killed every 45 minutes", cluster -> kills(cluster, 1, 45 * MINUTE)),
            new Story("one noisy pod with 40 neighbours", cluster -> noisyPod(cluster.nodes.getFirst(), 40)),
            new Story(
                    "one noisy server with 40 neighbours in ten namespaces",
                    cluster -> noisyServer(cluster.nodes.getFirst(), 40)),
            new Story("twelve killed runs of a task whose pods have no owner", Story::tasks),
            new Story("a node's OOM with ten victims", Story::nodeOom),
            new Story("38 backups and builds that use their whole limit", Story::batch),
            new Story("a rollout of 12 replicas that are all in an OOM loop, undone after an hour", Story::badRollout),
            new Story("a noisy Deployment on three nodes, busy for 20 minutes of each hour", Story::hourlyNoise),
            new Story("a CronJob that is killed in each run, every hour", cluster -> cronJob(cluster, HOUR)));

    private static IntConsumer rareDelays(AlertCluster cluster) {
        List<TestPod> pods = cluster.deploy("web", 30);
        return _ -> pods.stream()
                .filter(_ -> cluster.random.nextInt(6 * MINUTE) == 0)
                .forEach(pod -> pod.throttle(5));
    }

    /** The number of replicas changes every ten minutes. After three hours, a rollout replaces all of them within five minutes. */
    private static IntConsumer autoscaler(AlertCluster cluster) {
        List<TestPod> pods = cluster.deploy("web", 30);
        return second -> {
            if (second % (10 * MINUTE) == 0) {
                int wanted = 25 + cluster.random.nextInt(6);
                pods.addAll(cluster.deploy("web", Math.max(0, wanted - pods.size())));
                while (pods.size() > wanted) {
                    pods.remove(cluster.random.nextInt(pods.size())).delete();
                }
            }
            if (second >= 3 * HOUR && second < 3 * HOUR + 5 * MINUTE && second % 10 == 0) {
                pods.removeFirst().delete();
                pods.addAll(cluster.deploy("web", 1));
            }
            if (second % 20 == 0) {
                pods.forEach(pod -> pod.throttle(8));
            }
        };
    }

    static IntConsumer kills(AlertCluster cluster, int replicas, int interval) {
        List<TestPod> pods = cluster.deploy("web", replicas);
        int[] offsets = cluster.random.ints(replicas, 1, interval).toArray();
        return second -> IntStream.range(0, replicas)
                .filter(pod -> second % interval == offsets[pod])
                .forEach(pod -> pods.get(pod).oomKill());
    }

    /** Each run is on another node. The last failed pod stays, as by default. */
    static IntConsumer cronJob(AlertCluster cluster, int interval) {
        Deque<TestPod> runs = new ArrayDeque<>();
        return second -> {
            switch (second % interval) {
                case 0 -> runs.add(cluster.run("CronJob", "shop", "report"));
                case 2 * MINUTE -> runs.getLast().killProcess();
                case 2 * MINUTE + 1 -> {
                    runs.getLast().fail(137, "OOMKilled");
                    if (runs.size() > 1) {
                        runs.remove().delete();
                    }
                }
                default -> {}
            }
        };
    }

    /** The neighbours are workloads of ten namespaces. */
    static IntConsumer noisyPod(AlertNode node, int neighbours) {
        List<TestPod> servers = IntStream.range(0, neighbours)
                .mapToObj(i -> node.runUnlimited("Deployment", "team" + i % 10, "web" + i + "-0", 150))
                .toList();
        TestPod encoder = node.runUnlimited("Deployment", "media", "encoder-0", 1_000);
        return _ -> {
            node.addPressure("", "cpu.pressure", 950);
            servers.forEach(each -> each.main.run(100, 400));
            encoder.main.run(12_000, 300);
        };
    }

    /** Each neighbour uses five times its request. */
    static IntConsumer noisyServer(AlertNode node, int neighbours) {
        node.setSize("32", "64Gi");
        List<TestPod> servers = IntStream.range(0, neighbours)
                .mapToObj(i -> node.runUnlimited("Deployment", "team" + i % 10, "web" + i + "-0", 20)
                        .withPort())
                .toList();
        TestPod checkout =
                node.runUnlimited("Deployment", "pay", "checkout-0", 1_000).withPort();
        return _ -> {
            node.addPressure("", "cpu.pressure", 950);
            servers.forEach(each -> each.main.run(100, 400));
            checkout.main.run(28_000, 0);
        };
    }

    /** As with Airflow, each run is a pod with a new name. One starts every ten minutes. */
    private static IntConsumer tasks(AlertCluster cluster) {
        Deque<TestPod> runs = new ArrayDeque<>();
        return second -> {
            int sinceStart = second < 2 * HOUR ? second % (10 * MINUTE) : -1;
            switch (sinceStart) {
                case 0 -> runs.add(cluster.run("", "airflow", "load"));
                case 2 * MINUTE -> runs.getLast().killProcess();
                case 2 * MINUTE + 1 -> runs.getLast().fail(137, "OOMKilled");
                default -> {}
            }
        };
    }

    /** The victims are workloads of five namespaces, and are killed 20 s apart. */
    static IntConsumer nodeOom(AlertCluster cluster) {
        Iterator<TestPod> victims = IntStream.range(0, 10)
                .mapToObj(i -> cluster.nodes.getFirst().run("Deployment", "team" + i % 5, "web" + i + "-0"))
                .toList()
                .iterator();
        return second -> {
            if (second > MINUTE && second % 20 == 0 && victims.hasNext()) {
                victims.next().main.killForNode();
            }
        };
    }

    /** One starts every eight minutes, and runs for half an hour. They are pods of CronJobs, of Jobs, and without an owner. */
    static IntConsumer batch(AlertCluster cluster) {
        Map<Integer, TestPod> byEnd = new HashMap<>();
        return second -> {
            int run = second / (8 * MINUTE);
            if (second % (8 * MINUTE) == 0 && run < 38) {
                byEnd.put(
                        second + 30 * MINUTE,
                        cluster.run(List.of("CronJob", "Job", "").get(run % 3), "ci", "work" + run));
            }
            Optional.ofNullable(byEnd.remove(second)).ifPresent(TestPod::succeed);
            byEnd.values().forEach(pod -> pod.throttle(10));
        };
    }

    private static IntConsumer badRollout(AlertCluster cluster) {
        List<TestPod> pods = new ArrayList<>();
        return second -> {
            if (second < 12 * MINUTE && second % MINUTE == 0) {
                pods.addAll(cluster.deploy("web", 1));
            } else if (second < HOUR && second % (2 * MINUTE) == 30) {
                pods.forEach(TestPod::oomKill);
            } else if (second == HOUR) {
                pods.forEach(TestPod::delete);
            }
        };
    }

    private static IntConsumer hourlyNoise(AlertCluster cluster) {
        List<IntConsumer> nodes =
                cluster.nodes.stream().map(node -> noisyPod(node, 5)).toList();
        return second -> {
            if (second % HOUR < 20 * MINUTE) {
                nodes.forEach(node -> node.accept(second));
            }
        };
    }
}
