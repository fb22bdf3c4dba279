package io.kubepods.agent.alert;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.agent.kubernetes.pods.PodEvents.PodEvent;
import io.kubepods.agent.support.AlertNode;
import io.kubepods.agent.support.PlacesOfValue;
import io.kubepods.agent.support.WorkloadAlerts.Firing;
import io.kubepods.diagnosis.problems.Edit;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.model.kubelet.QuantityText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares the values that an {@link ObedientUser} reads with each other, and with the program's need. */
final class ObedienceJudge {
    private static final int GRACE_SECONDS = 120;

    private final ObedientUser user;
    private final String setting;

    /** When a page last showed each value. */
    private final Map<String, Integer> shownAt = new HashMap<>();

    private final Map<AlertNode, Integer> readEvents = new HashMap<>();
    private Set<String> lastIds = Set.of();

    ObedienceJudge(ObedientUser user) {
        this.user = user;
        setting = user.need.isOfMemory() ? "limits.memory" : "limits.cpu";
    }

    private void check(boolean holds, String rule, Object subject) {
        assertTrue(holds, () -> "At " + user.now + " s: " + rule + ": " + subject + "\n" + String.join("\n", user.log));
    }

    private boolean isCured() {
        return user.need.isMetBy(user.spec());
    }

    private String text(double amount) {
        if (Double.isInfinite(amount)) {
            return "+Inf";
        }
        return user.need.isOfMemory() ? QuantityText.bytes((long) amount << 20) : QuantityText.milliCpu((long) amount);
    }

    void checkScrape(List<Firing> alerts) {
        user.replicas.forEach(this::checkPage);
        user.nodes.forEach(this::checkEvents);
        boolean isSettled = user.now - user.changedAt > GRACE_SECONDS;
        for (Firing alert : alerts) {
            String option = alert.label("also_option");
            check(alert.value() > 0 && alert.label("option").isEmpty(), "an alert leads with a value", alert);
            check(alert.label("setting").equals(setting), "it names the field", alert);
            check(alert.label("leak").isEmpty(), "no program has a leak", alert);
            boolean isNews = isNews(alert);
            check(
                    !isNews || !isSettled || (wasShown(text(alert.value())) && (option.isEmpty() || wasShown(option))),
                    "a page has the alert's value",
                    List.of(alert, shownAt));
            if (!lastIds.contains(alert.id())) {
                user.log.add(user.now + " s: fires " + alert);
                check(!isCured() || !isNews, "a cured workload is not asked for more", alert);
                // An older alert of another kind, or about a CPU limit, may still fire. The shipped routes leave out
                // its fix.
                check(
                        !isSettled
                                || alerts.stream()
                                        .filter(each -> each.equals(alert) || isReplacedBy(each, alert))
                                        .allMatch(each ->
                                                isNews(each) || each.alert().equals("oom_loop")),
                        "no new message asks for a value that was tried",
                        alerts);
            }
        }
        lastIds = alerts.stream().map(Firing::id).collect(Collectors.toSet());
    }

    private boolean isNews(Firing alert) {
        return Double.isInfinite(alert.value()) || !user.spec().changedBy(alert).equals(user.spec());
    }

    private static boolean isReplacedBy(Firing older, Firing alert) {
        return older.alert().equals(alert.alert()) && !older.isOfCpu();
    }

    private boolean wasShown(String value) {
        return user.now - shownAt.getOrDefault(value, -GRACE_SECONDS - 1) <= GRACE_SECONDS;
    }

    private void checkPage(ObedientUser.Replica replica) {
        PodReport page = replica.node().report(replica.pod().name);
        if (page.problems().stream().anyMatch(each -> each.fix().contains("add replicas"))) {
            shownAt.put("+Inf", user.now);
        }
        List<Edit> edits =
                page.problems().stream().flatMap(each -> each.edits().stream()).toList();
        page.problems().stream()
                .flatMap(each -> each.addedOption().stream())
                .forEach(each -> shownAt.put(each.to(), user.now));
        if (!edits.isEmpty()) {
            Set<String> values = PlacesOfValue.onPage(page, "main", setting);
            check(values.size() == 1, "a page has one value", values);
            shownAt.put(values.iterator().next(), user.now);
        }
    }

    private void checkEvents(AlertNode node) {
        List<PodEvent> all = node.agent.events;
        for (PodEvent event : all.subList(readEvents.getOrDefault(node, 0), all.size())) {
            Matcher value = Pattern.compile(setting + " from \\w+ to (\\w+)").matcher(event.message());
            check(
                    user.now - user.changedAt <= GRACE_SECONDS || (value.find() && wasShown(value.group(1))),
                    "an Event has the page's value",
                    event);
        }
        readEvents.put(node, all.size());
    }

    /** The documented minimums are a step of 100Mi, one core, and whole cores. */
    void checkValue() {
        Need need = user.need;
        check(
                user.spec().isGuaranteed() == user.specs.getFirst().isGuaranteed(),
                "the pod keeps its class",
                user.specs);
        if (need.kind() == Need.Kind.ENDLESS) {
            check(user.spec().limit() <= 6_000, "a worker leaves a quarter of the node", user.specs);
            return;
        }
        check(user.specs.size() <= 3, "the second fix cures", user.specs);
        double most = 2.5 * need.amount();
        check(
                user.spec().limit()
                        <= (need.isOfMemory() ? Math.max(most, need.amount() + 108) : 1_000 * Math.ceil(most / 1_000)),
                "no value is above 2.5 times the need",
                user.specs);
    }

    void checkAdvised(Spec patched) {
        Spec fixed = user.spec();
        boolean keepsFix = patched.limit() >= fixed.limit()
                && patched.request() >= fixed.request()
                && patched.isGuaranteed() == fixed.isGuaranteed();
        check(keepsFix, "advise does not undo a fix", List.of(fixed, patched));
    }

    /** All replicas have one spec, so this holds for the sum on each node too. */
    void checkPrice() {
        Spec first = user.specs.getFirst();
        Spec last = user.spec();
        boolean isChosen = first.request() == first.limit() || last.request() == first.request();
        check(isChosen || last.request() <= 1.5 * user.need.amount(), "a request stays near the need", user.specs);
    }

    void checkEnd(List<Firing> alerts) {
        boolean asksForReplicas = alerts.stream().anyMatch(each -> Double.isInfinite(each.value()));
        check(
                asksForReplicas == (user.need.kind() == Need.Kind.ENDLESS),
                "only an endless worker needs replicas",
                alerts);
        check(asksForReplicas || user.specs.size() > 1, "the trouble has had an alert", user.need);
        // Bursts are cured when their delay is short, which can be just below their size.
        boolean hasBursts =
                Set.of(Need.Kind.CPU_IN_BURSTS, Need.Kind.TOO_MANY_THREADS).contains(user.need.kind());
        check(asksForReplicas || isCured() || hasBursts || isKillFree(), "it is cured", user.specs);
    }

    /** Peaks that stay just below the limit do no harm. */
    private boolean isKillFree() {
        return user.need.isOfMemory()
                && user.need.option().isEmpty()
                && user.spec().limit() >= user.need.used();
    }
}
