package io.kubepods.alert;

import io.kubepods.diagnosis.Alert;
import io.kubepods.diagnosis.Course;
import io.kubepods.diagnosis.Trigger;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A problem that may open an alert, as it is now.
 *
 * @param podUid "" for the node and the agent
 * @param limits the pod's limits that matter for the problem. A change ends the alert
 * @param times of its terminations in the last hour, the oldest first; empty for a problem that lasts
 */
public record Harm(
        Trigger trigger,
        AlertLabels labels,
        String podUid,
        int severity,
        Course course,
        SpecLimits limits,
        List<Instant> times) {

    /** Harms with equal keys are one alert. */
    public record Key(String alert, String namespace, String pod, String detail, boolean countsTerminations) {}

    /** A pod has one alert of a kind, even if the check that finds it changes. Terminations count for each container. */
    Key key() {
        String detail = "";
        if (trigger.countsTerminations()) {
            detail = podUid.isEmpty() ? labels.cause() : labels.container();
        } else if (trigger.alert() == Alert.PROBLEM || trigger.alert() == Alert.AGENT_IMPAIRED) {
            detail = labels.problem();
        }
        return new Key(labels.alert(), labels.namespace(), labels.pod(), detail, trigger.countsTerminations());
    }

    /** Keeps the labels of the more severe harm, and the terminations of both. */
    Harm merge(Harm other) {
        Harm worse = other.severity > severity ? other : this;
        List<Instant> all = Stream.concat(times.stream(), other.times.stream())
                .distinct()
                .sorted()
                .toList();
        return new Harm(worse.trigger, worse.labels, worse.podUid, worse.severity, worse.course, worse.limits, all);
    }
}
