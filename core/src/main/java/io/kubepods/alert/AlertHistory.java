package io.kubepods.alert;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.Acceptance;
import io.kubepods.diagnosis.Alert;
import io.kubepods.diagnosis.EndProblems;
import io.kubepods.diagnosis.Trigger;
import io.kubepods.model.kubelet.Pod;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Follows one harm over time. Its alert opens when it has lasted or recurred, and closes when it has stayed away for twice its longest gap. */
final class AlertHistory {
    static final Duration LONGEST_HOLD = Duration.ofHours(1);

    /** A problem near its threshold comes and goes. */
    private static final Duration LEAST_HOLD = Duration.ofMinutes(3);

    /** The time in which an alert must be scraped, after its pod is deleted or its terminations no longer count. */
    private static final Duration GRACE = Duration.ofMinutes(2);

    /** After a longer pause, a problem that has not opened its alert starts again from zero. */
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(15);

    private static final Duration LONGEST_PAUSE_OF_TERMINATIONS = Duration.ofMinutes(30);

    /** Nothing is known about a longer time between two scrapes. */
    private static final Duration LONGEST_STEP = Duration.ofMinutes(5);

    Harm.Key key;
    final Alert alert;
    private String podUid = "";
    private SpecLimits limits = SpecLimits.NONE;

    /** When the harm was last seen, or the time of its latest termination. */
    private Instant last = Instant.EPOCH;

    private Instant closesAt = Instant.EPOCH;
    private Duration lasted = Duration.ZERO;
    private Duration longestGap = Duration.ZERO;
    private double value;

    /** Null unless the alert is open. */
    private @Nullable AlertLabels labels;

    /** The harm of the latest update. */
    private @Nullable Harm harm;

    private @Nullable Instant goneSince;
    private boolean isInherited;

    AlertHistory(Harm.Key key, Alert alert) {
        this.key = key;
        this.alert = alert;
    }

    /**
     * @param found null if the harm is absent now
     * @param isPodDeleted true only if that is certain
     */
    void update(@Nullable Harm found, boolean isPodDeleted, Instant now) {
        if (last.isAfter(now)) { // the clock was set back
            closesAt = closesAt.minus(Duration.between(now, last));
            last = now;
        }
        if (found != null && key.countsTerminations()) {
            found.times().stream()
                    .filter(time -> time.isAfter(last) && !time.isAfter(now))
                    .forEach(this::count);
        } else if (found != null && !isPodDeleted) {
            prolong(found, now);
        }
        boolean isGone = isPodDeleted || (found == null && key.countsTerminations());
        goneSince = isGone ? requireNonNullElse(goneSince, now) : null;
        if (goneSince != null && !goneSince.plus(GRACE).isAfter(now)) {
            closesAt = Instant.EPOCH;
        }
        if (!closesAt.isAfter(now) && labels != null) {
            close();
        }
        // Only the first termination is still news after its pod is deleted.
        harm = found == null || (isPodDeleted && found.trigger().terminations() != 1) ? null : found;
    }

    /** Takes the harm's key if this alert is open, and has already counted one of the harm's terminations. */
    boolean continueAs(Harm named) {
        long counted =
                named.times().stream().filter(time -> !time.isAfter(last)).count();
        if (labels == null || counted == 0) {
            return false;
        }
        key = named.key();
        value = counted;
        return true;
    }

    private void count(Instant time) {
        Duration gap = Duration.between(last, time);
        if (labels == null && gap.compareTo(LONGEST_PAUSE_OF_TERMINATIONS) > 0) {
            value = 0;
            lasted = Duration.ZERO;
            longestGap = Duration.ZERO;
        } else {
            lasted = lasted.plus(gap);
            longestGap = max(longestGap, gap);
        }
        value++;
        last = time;
        goneSince = null;
        closesAt = time.plus(hold(EndProblems.JUST_NOW));
    }

    private void prolong(Harm found, Instant now) {
        Duration step = Duration.between(last, now);
        if (harm != null) {
            lasted = lasted.plus(min(step, LONGEST_STEP));
        } else if (!isInherited && !last.equals(Instant.EPOCH)) {
            longestGap = max(longestGap, step);
        }
        if (labels == null) {
            limits = found.limits();
        }
        value = requireNonNullElse(found.course().seconds(), 1.0);
        last = now;
        closesAt = now.plus(hold(LEAST_HOLD));
        isInherited = false;
    }

    private Duration hold(Duration least) {
        return min(LONGEST_HOLD, max(least, longestGap.multipliedBy(2)));
    }

    private static Duration min(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    private static Duration max(Duration a, Duration b) {
        return a.compareTo(b) > 0 ? a : b;
    }

    /** A termination after this opens the alert again, and counts with the earlier ones. */
    private void close() {
        labels = null;
        if (!key.countsTerminations()) {
            lasted = Duration.ZERO;
        }
    }

    void closeIfOlderThan(Instant time) {
        if (last.isBefore(time)) {
            closesAt = Instant.EPOCH;
        }
    }

    boolean isDue(Instant now) {
        if (labels != null || harm == null || !closesAt.isAfter(now)) {
            return false;
        }
        Trigger trigger = harm.trigger();
        return harm.severity() >= trigger.leastSeverity()
                && value >= trigger.terminations()
                && requireNonNullElse(harm.course().lasted(), lasted).compareTo(trigger.duration()) >= 0;
    }

    /** Call only if it {@link #isDue}. */
    void open() {
        labels = requireNonNull(harm).labels();
    }

    /** Returns null unless the alert is open. */
    @Nullable
    OpenAlert series() {
        return labels == null ? null : new OpenAlert(labels, value);
    }

    boolean isOpen() {
        return labels != null;
    }

    /** The pod that has the harm now may have replaced one with the same name. */
    String podUid(@Nullable Harm found) {
        podUid = found == null ? podUid : found.podUid();
        return podUid;
    }

    /** True if the pod has ended, has other limits, or accepts the problem. Terminations are over when they have no problem. */
    boolean isOver(Pod pod) {
        return !key.countsTerminations()
                && (pod.info().hasEnded()
                        || limits.differFrom(pod.info().spec())
                        || (labels != null && Acceptance.isAccepted(labels.problem(), pod.accepted())));
    }

    /** Terminations are remembered as long as they are harms, so that they open no second alert. */
    boolean canBeForgotten(Instant now) {
        if (labels != null) {
            return false;
        }
        return key.countsTerminations()
                ? last.plus(LONGEST_HOLD).isBefore(now)
                : goneSince != null || last.plus(LONGEST_PAUSE).isBefore(now);
    }

    SavedAlert save() {
        return new SavedAlert(
                key, podUid, limits, last, closesAt, lasted.toSeconds(), longestGap.toSeconds(), value, labels);
    }

    /** An open alert about a problem that lasts stays open until the new agent has had the time to find the problem. */
    static AlertHistory restore(SavedAlert saved, Alert alert, Instant now) {
        AlertHistory history = new AlertHistory(saved.key(), alert);
        history.podUid = saved.podUid();
        history.limits = saved.limits();
        history.last = saved.last();
        history.closesAt = saved.closesAt();
        history.lasted = Duration.ofSeconds(saved.lastedSeconds());
        history.longestGap = Duration.ofSeconds(saved.longestGapSeconds());
        history.value = saved.value();
        history.labels = saved.labels();
        history.isInherited = true;
        boolean isRecent = saved.closesAt().plus(LONGEST_PAUSE).isAfter(now);
        if (saved.labels() != null && !saved.key().countsTerminations() && isRecent) {
            history.closesAt = now.plus(alert.rediscovery());
        }
        return history;
    }
}
