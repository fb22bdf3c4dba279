package io.kubepods.agent.alert;

import io.kubepods.Diagnosed;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.TestPod;
import io.kubepods.agent.support.WorkloadAlerts;
import io.kubepods.plugin.advise.AdviseRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A user who reads only the firing alerts by workload, and makes the changes that they name. Each rollout lands on any of three nodes of eight cores. */
public final class ObedientUser implements AutoCloseable {
    public static final int SCRAPE_SECONDS = 30;

    /** The slowest alert opens a quarter of an hour after a start. */
    private static final int CALM_SECONDS = 18 * 60;

    public final List<AlertNode> nodes = new ArrayList<>();

    /** At each scrape. */
    public final List<List<WorkloadAlerts.Firing>> alerts = new ArrayList<>();

    final Need need;
    final List<Replica> replicas = new ArrayList<>();

    /** The first spec, and that after each change. */
    final List<Spec> specs = new ArrayList<>();

    final List<String> log = new ArrayList<>();
    int now;
    int changedAt;

    private final Random random;
    private final WorkloadAlerts rules = new WorkloadAlerts();
    private final String kind;
    private final boolean resizes;
    private @Nullable AdviseRun advice;
    private int created;
    private int readsAt = Integer.MAX_VALUE;

    record Replica(AlertNode node, TestPod pod, int startedAt) {}

    public ObedientUser(Path directory, long seed) throws IOException {
        random = new Random(new SplittableRandom(seed).nextLong());
        need = Need.random(random);
        kind = random.nextInt(3) == 0 ? "StatefulSet" : "Deployment";
        resizes = random.nextInt(4) == 0;
        specs.add(Spec.first(need, random.nextInt(3) == 0));
        log.add(need + " with " + spec() + " in a " + kind + (resizes ? ", resized in place" : ""));
        for (int i = 0; i < 3; i++) {
            AlertNode node = new AlertNode(directory.resolve("node-" + i), "verdicts", SCRAPE_SECONDS);
            node.setSize("8", "32Gi");
            nodes.add(node);
        }
    }

    /** The user also applies {@code advise} after each fix, before the rollout, and again at the end. */
    ObedientUser withAdvise(Path directory) {
        advice = new AdviseRun(directory);
        return this;
    }

    Spec spec() {
        return specs.getLast();
    }

    public void play() throws IOException {
        ObedienceJudge judge = new ObedienceJudge(this);
        pass();
        rollOut(1 + random.nextInt(2));
        while (now - changedAt < CALM_SECONDS || readsAt != Integer.MAX_VALUE) {
            replicas.forEach(each -> need.run(each.pod, spec(), now - each.startedAt));
            if (pass()) {
                judge.checkScrape(firing());
                recordAdvice();
                readsAt = wanted().equals(spec()) ? readsAt : Math.min(readsAt, now + 5 + random.nextInt(300));
            }
            if (now == readsAt) {
                obey(judge);
                judge.checkValue();
            }
        }
        judge.checkEnd(firing());
        applyAdvise(spec(), judge);
        judge.checkPrice();
    }

    private void recordAdvice() {
        if (advice != null) {
            advice.record(replicas.stream()
                    .flatMap(each -> Diagnosed.reports(each.node.agent.sampler()).advice().containers().stream()
                            .filter(container -> container.pod().equals(each.pod.name)))
                    .toList());
        }
    }

    private void applyAdvise(Spec inPods, ObedienceJudge judge) throws IOException {
        if (advice != null) {
            Spec patched = spec().with(advice.patched(spec().values(), "", inPods.values()));
            judge.checkAdvised(patched);
            specs.set(specs.size() - 1, patched);
        }
    }

    /** Returns true if the second has ended with a scrape. */
    private boolean pass() throws IOException {
        boolean isScraped = now++ % SCRAPE_SECONDS == 0;
        for (AlertNode node : nodes) {
            node.pass(1);
            if (isScraped) {
                rules.add(node.scrapes.getLast(), now);
            }
        }
        if (isScraped) {
            alerts.add(rules.firing());
        }
        return isScraped;
    }

    private List<WorkloadAlerts.Firing> firing() {
        return alerts.getLast();
    }

    /** Follows the alert with the highest value that asks for a change. */
    private Spec wanted() {
        return firing().stream()
                .sorted(Comparator.comparingDouble(WorkloadAlerts.Firing::value).reversed())
                .map(spec()::changedBy)
                .filter(each -> !each.equals(spec()))
                .findFirst()
                .orElse(spec());
    }

    private void obey(ObedienceJudge judge) throws IOException {
        readsAt = Integer.MAX_VALUE;
        Spec before = spec();
        if (wanted().equals(before)) {
            return;
        }
        specs.add(wanted());
        applyAdvise(before, judge);
        log.add(now + " s: sets " + spec());
        changedAt = now;
        if (resizes && spec().option().equals(before.option())) {
            replicas.forEach(each -> spec().resize(each.pod));
        } else {
            rollOut(replicas.size());
        }
    }

    private void rollOut(int count) {
        replicas.forEach(each -> each.pod.delete());
        replicas.clear();
        for (int i = 0; i < count; i++) {
            AlertNode node = nodes.get(random.nextInt(nodes.size()));
            TestPod pod = node.create(kind, "shop", "web-" + (kind.equals("StatefulSet") ? i : created++));
            spec().applyBeforeStart(pod);
            pod.startNow();
            if (need.kind() == Need.Kind.PROBE) {
                pod.addLivenessProbe();
            }
            log.add(now + " s: " + pod.name + " starts on node " + nodes.indexOf(node));
            replicas.add(new Replica(node, pod, now));
        }
    }

    @Override
    public void close() {
        nodes.forEach(AlertNode::close);
    }
}
