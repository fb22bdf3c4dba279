package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Quantity;
import io.kubepods.agent.alert.Story.Kill;
import io.kubepods.agent.alert.Story.Replica;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.Exposition;
import io.kubepods.agent.support.Exposition.Sample;
import io.kubepods.model.kubelet.QuantityText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Compares the alerts of each scrape with what has happened in a {@link Story}. */
final class StoryJudge {
    private static final int GRACE_SECONDS = 120;

    private final Story story;
    private final AlertNode node;

    /** How often each alert of a pod has opened. */
    private final Map<String, Integer> openings = new HashMap<>();

    /** The last time at which each series was scraped. */
    private final Map<Map<String, String>, Integer> lastSeen = new HashMap<>();

    /** Those of explain at this scrape, by pod. */
    private final Map<String, String> answers = new HashMap<>();

    private int lastScrape;

    StoryJudge(Story story) {
        this.story = story;
        node = story.node;
    }

    private void check(boolean holds, String rule, Object subject) {
        assertTrue(
                holds,
                () -> "At " + node.second() + " s: " + rule + ": " + subject + "\n" + String.join("\n", story.log));
    }

    void checkScrape() {
        answers.clear();
        for (Sample alert : Exposition.of(node.scrapes.getLast(), "kubepods_alert")) {
            Integer seenAt = lastSeen.put(alert.labels(), node.second());
            boolean opens = seenAt == null || seenAt < lastScrape;
            if (opens) {
                story.note("opens " + new TreeMap<>(alert.labels()).values());
            }
            if (alert.label("alert").contains("oom")) {
                checkKills(alert, opens, seenAt);
            }
            story.replicas.stream()
                    .filter(each -> each.isAlive && each.pod.name.equals(alert.label("pod")))
                    .filter(each -> node.second() - each.changedAt > GRACE_SECONDS)
                    .forEach(each -> checkLiving(alert, each, opens));
        }
        lastScrape = node.second();
    }

    private void checkKills(Sample alert, boolean opens, @Nullable Integer seenAt) {
        List<Kill> kills =
                story.kills.stream().filter(kill -> isAbout(alert, kill)).toList();
        check(!kills.isEmpty(), "an alert needs a kill", alert);
        kills.forEach(kill -> kill.hasAlerted = true);
        if (opens) {
            // The agent may count a kill a minute after it has happened.
            check(
                    seenAt == null || kills.stream().anyMatch(kill -> kill.second > seenAt - 60),
                    "only a new kill opens an alert again",
                    alert);
            long ofPod = story.kills.stream()
                    .filter(kill -> matches(alert.label("pod"), kill.replica.pod.name))
                    .count();
            check(
                    openings.merge(alert.label("alert") + alert.label("pod"), 1, Integer::sum) <= ofPod,
                    "a pod has no more alerts than kills",
                    alert);
        }
    }

    /** A missing label is not wrong. Only a kill without an agent can be in an unknown pod. */
    private static boolean isAbout(Sample alert, Kill kill) {
        return (alert.label("pod").isEmpty()
                        ? !kill.wasWatched
                        : alert.label("pod").equals(kill.replica.pod.name))
                && matches(alert.label("container"), kill.container)
                && matches(alert.label("limit"), memory(kill.mebibytes));
    }

    private static boolean matches(String label, String value) {
        return label.isEmpty() || label.equals(value);
    }

    private static String memory(long mebibytes) {
        return QuantityText.bytes(mebibytes << 20);
    }

    private void checkLiving(Sample alert, Replica replica, boolean opens) {
        boolean isThrottled = alert.label("alert").equals("throttled");
        check(isThrottled || alert.label("alert").startsWith("oom"), "the story has no other trouble", alert);
        List<String> limits = replica.pod.containers.stream()
                .filter(each -> matches(alert.label("container"), each.name))
                .map(each -> isThrottled ? QuantityText.milliCpu(each.cpuMillis()) : memory(each.mebibytes()))
                .toList();
        check(
                limits.stream().anyMatch(each -> matches(alert.label("limit"), each)),
                "it has a container's current limit",
                alert);
        if (isThrottled) {
            check(
                    replica.throttled.contains(alert.label("container") + " " + alert.label("limit")),
                    "that container was throttled",
                    alert);
        } else {
            check(!replica.acceptsKills, "accepted kills have no alert", alert);
            check(
                    story.kills.stream()
                            .anyMatch(kill -> isAbout(alert, kill) && (!kill.isCured || kill.isCureUnknown)),
                    "a cured pod has no alert",
                    alert);
        }
        String recommended = AlertNode.toSet(node.scrapes.getLast(), alert);
        check(
                recommended.isEmpty()
                        || limits.stream()
                                .allMatch(each -> new Quantity(recommended).compareTo(new Quantity(each)) > 0),
                "a raise is above the limit",
                alert);
        if (story.isApiUp()) {
            String answer = answers.computeIfAbsent(replica.pod.name, node::explain);
            check(!answer.contains("No problem found"), "explain does not deny it", alert);
            boolean hasJustOpened = opens && node.second() - lastScrape == Story.STEP_SECONDS;
            check(
                    !hasJustOpened || recommended.isEmpty() || answer.contains(" to " + recommended),
                    "explain has the same value",
                    List.of(alert, answer));
        }
    }

    void checkEnd() {
        for (Kill kill : story.kills) {
            check(
                    kill.hasAlerted || kill.isCured || kill.replica.acceptsKills,
                    "each kill has had an alert",
                    kill.replica.pod.name + " at " + kill.second + " s");
        }
    }
}
