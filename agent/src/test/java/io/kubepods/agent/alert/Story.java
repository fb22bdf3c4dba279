package io.kubepods.agent.alert;

import io.kubepods.PlainNode;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.TestContainer;
import io.kubepods.agent.support.TestPod;
import io.kubepods.model.kubelet.QuantityText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** An hour of random events on one node. It remembers what has really happened, for {@link StoryJudge}. */
final class Story {
    static final int STEP_SECONDS = 30;
    private static final int STEPS = 120;
    private static final int CALM_STEPS = 12;

    final AlertNode node;
    final List<Replica> replicas = new ArrayList<>();
    final List<Kill> kills = new ArrayList<>();
    final List<String> log = new ArrayList<>();

    private final Random random;

    /** Apart from the other events, so that a story is the same without the steps. */
    private final Random clockSteps;

    private int agentSeenAt;
    private final Map<Outage, Integer> outageEnds = new EnumMap<>(Outage.class);

    private enum Outage {
        AGENT,
        API,
        SCRAPER
    }

    /** The pods that have had one name. */
    static final class Replica {
        TestPod pod;
        boolean isAlive = true;
        boolean acceptsKills;
        int changedAt;

        /** The containers and limits that were throttled, such as "main 200m". */
        final Set<String> throttled = new HashSet<>();

        /** The number of steps between two troubles, by the container's name. */
        final Map<String, Integer> killGaps = new HashMap<>();

        final Map<String, Integer> delayGaps = new HashMap<>();

        Replica(TestPod pod) {
            this.pod = pod;
        }
    }

    static final class Kill {
        final Replica replica;
        final String container;
        final int mebibytes;
        final int second;
        final boolean wasWatched;
        boolean isCured;
        boolean hasAlerted;

        /** True if no agent ran between the kill and its cure. Without the kernel log, nothing then shows which limit was hit. */
        boolean isCureUnknown;

        Kill(Replica replica, TestContainer container, int second, boolean wasWatched) {
            this.wasWatched = wasWatched;
            this.replica = replica;
            this.container = container.name;
            mebibytes = container.mebibytes();
            this.second = second;
        }
    }

    Story(AlertNode node, long seed) {
        clockSteps = new Random(~seed);
        this.node = node;
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    void play() throws IOException {
        StoryJudge judge = new StoryJudge(this);
        for (int i = 0; i < 3; i++) {
            addPod();
        }
        PlainNode.upwards(PlainNode.BURSTABLE).forEach(node.node::writeEvents);
        node.pass(STEP_SECONDS + 1);
        for (int step = 0; step < STEPS + CALM_STEPS; step++) {
            // The kubelet needs some seconds between a kill and the next change of a pod.
            int pause = random.nextInt(STEP_SECONDS - 10);
            node.pass(5 + pause);
            agentSeenAt = node.agent.isRunning() ? node.second() : agentSeenAt;
            endOutages(step);
            if (step < STEPS) {
                change(step);
            }
            node.pass(5);
            if (step < STEPS) {
                causeTrouble(step);
            }
            sometimesStepClock();
            node.pass(STEP_SECONDS - 10 - pause);
            if (node.isScraped()) {
                judge.checkScrape();
            }
        }
        judge.checkEnd();
    }

    private void sometimesStepClock() {
        if (clockSteps.nextInt(60) == 0) {
            int minutes = List.of(1, 10, 60, 24 * 60).get(clockSteps.nextInt(4)) * (clockSteps.nextBoolean() ? 1 : -1);
            note("the clock steps by " + minutes + " min");
            node.stepClock(Duration.ofMinutes(minutes));
        }
    }

    boolean isApiUp() {
        return !outageEnds.containsKey(Outage.API);
    }

    void note(String event) {
        log.add(node.second() + " s: " + event);
    }

    private void addPod() {
        String name = "app" + replicas.size() + "-0";
        replicas.add(new Replica(
                switch (random.nextInt(4)) {
                    case 0 -> node.runJob("shop", name);
                    case 1 -> node.run("shop", name);
                    default -> node.runWithSidecar("shop", name);
                }));
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private List<Replica> living() {
        return replicas.stream().filter(each -> each.isAlive).toList();
    }

    private void change(int step) {
        Replica replica = any(living());
        TestContainer container = any(replica.pod.containers);
        int choice = random.nextInt(80);
        switch (choice) {
            case 0, 1, 2 -> replica.killGaps.put(container.name, any(List.of(1, 3, 10, 30)));
            case 3, 4, 5 -> replica.delayGaps.put(container.name, any(List.of(1, 4, 12)));
            case 6, 7 -> {
                replica.killGaps.remove(container.name);
                replica.delayGaps.remove(container.name);
            }
            case 8, 9, 10, 11 -> beginOutage(any(List.of(Outage.values())), step);
            case 12, 13, 14, 15, 16, 17 -> {
                if (isApiUp()) {
                    edit(replica, container);
                }
            }
            default -> {}
        }
    }

    private void edit(Replica replica, TestContainer container) {
        TestPod pod = replica.pod;
        String edit =
                any(List.of("memory", "memory", "memory", "cpu", "cpu", "rollout", "rollout", "accept", "delete"));
        note(pod.name + "/" + container.name + ": " + edit);
        switch (edit) {
            case "memory" -> container.resize(container.cpuMillis(), container.mebibytes() + 112);
            case "cpu" -> container.resize(container.cpuMillis() + 100, container.mebibytes());
            case "rollout" ->
                replica.pod = pod.replace(pod.main.cpuMillis(), pod.main.mebibytes() + any(List.of(0, 112)));
            case "accept" -> {
                pod.accept("oom_killed");
                replica.acceptsKills = true;
            }
            default -> {
                pod.delete();
                replica.isAlive = false;
                addPod();
            }
        }
        replica.changedAt = node.second();
        for (Kill kill : kills) {
            kill.isCureUnknown |= !kill.isCured && kill.replica == replica && kill.second > agentSeenAt;
            kill.isCured |= kill.replica == replica
                    && replica.pod.containers.stream()
                            .anyMatch(each -> each.name.equals(kill.container) && each.mebibytes() > kill.mebibytes);
        }
    }

    private void causeTrouble(int step) {
        for (Replica replica : living()) {
            for (TestContainer container : replica.pod.containers) {
                if (isDue(replica.delayGaps.get(container.name), step)) {
                    container.throttle(10);
                    replica.throttled.add(container.name + " " + QuantityText.milliCpu(container.cpuMillis()));
                }
                if (isDue(replica.killGaps.get(container.name), step) || random.nextInt(400) == 0) {
                    kill(replica, container);
                }
            }
        }
    }

    private static boolean isDue(@Nullable Integer gap, int step) {
        return gap != null && step % gap == 0;
    }

    private void kill(Replica replica, TestContainer container) {
        boolean survives = random.nextInt(4) == 0;
        note(replica.pod.name + "/" + container.name + (survives ? " loses a worker at " : " is killed at ")
                + container.mebibytes());
        kills.add(new Kill(replica, container, node.second(), node.agent.isRunning()));
        if (survives) {
            container.killProcess();
        } else {
            container.oomKill();
        }
    }

    private void beginOutage(Outage outage, int step) {
        int steps = 1 + random.nextInt(outage == Outage.AGENT ? 6 : 40);
        if (outageEnds.putIfAbsent(outage, Math.min(STEPS, step + steps)) == null) {
            setUp(outage, false);
        }
    }

    private void endOutages(int step) {
        for (Outage outage : Outage.values()) {
            if (outageEnds.remove(outage, step)) {
                setUp(outage, true);
            }
        }
    }

    private void setUp(Outage part, boolean isUp) {
        note(part + (isUp ? " is up" : " is down"));
        switch (part) {
            case API -> node.setApiUp(isUp);
            case SCRAPER -> node.setScraperUp(isUp);
            case AGENT -> {
                if (isUp) {
                    node.startAgent();
                } else if (random.nextBoolean()) {
                    node.agent.stop();
                } else {
                    node.agent.crash();
                }
            }
        }
    }
}
