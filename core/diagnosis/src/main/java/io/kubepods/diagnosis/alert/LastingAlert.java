package io.kubepods.diagnosis.alert;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.ProblemHistory;
import io.kubepods.measure.throttling.Delay;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The alert about a problem that lasts, such as throttling.
 *
 * <pre>
 *  PAUSED ◀──── absent ──── PENDING ── has lasted ──▶ FIRING ──── absent ────▶ HOLDING
 *   │  ▲  ───── present ──▶                                  ◀─── present ────    │
 *   │  └─────────────────── absent for twice its longest gap ─────────────────────┘
 *   ▼
 *  OVER: after a pause of 15 minutes. From any state if the pod ends, gets other limits or requests, or accepts the problem.
 * </pre>
 */
final class LastingAlert implements AlertMachine {
    enum State {
        PENDING,
        PAUSED,
        FIRING,
        HOLDING,
        OVER
    }

    /** The shortest time that an alert outlasts its problem. A problem near its threshold comes and goes. */
    private static final Duration MIN_HOLD = Duration.ofMinutes(3);

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(15);

    /** At most this much of the time between two scrapes counts as time with the problem. */
    private static final Duration MAX_COUNTED_INTERVAL = Duration.ofMinutes(5);

    private final AlertKey key;
    private final String podUid;
    private State state = State.PAUSED;
    private SpecLimits limits = SpecLimits.NONE;
    private Recurrence times;
    private Instant closesAt;
    private double value;
    private boolean isRare;

    private ValueToSet toSet = ValueToSet.NONE;

    /** The labels from when the alert last opened. */
    private @Nullable AlertLabels labels;

    /** The latest state of the problem; null if this agent has not seen it yet. */
    private Harm.@Nullable Lasting harm;

    LastingAlert(AlertKey key, String podUid, Instant now) {
        this.key = key;
        this.podUid = podUid;
        times = Recurrence.first(now);
        closesAt = now;
    }

    /** Moves the alert to its next state. {@code found} is null if the problem is absent now. */
    void update(Harm.@Nullable Lasting found, PodStatus pod, Instant now) {
        if (times.last().isAfter(now)) { // the clock was set back
            closesAt = closesAt.plus(times.until(now));
            times = times.notAfter(now);
        }
        if (pod.hasEnded()
                || pod.hasOtherLimits(limits)
                || (labels != null && isAcceptedOrRequestChanged(labels, pod))) {
            state = State.OVER;
        } else if (pod.isUnknown()) {
            if (!isOpen()) {
                state = State.PAUSED;
            }
        } else if (found != null && (found.history().mayOpenAlert() || isOpen())) {
            onPresent(found, now);
        } else {
            onAbsent(now);
        }
    }

    private boolean isAcceptedOrRequestChanged(AlertLabels opened, PodStatus pod) {
        return pod.accepts(opened.problem()) || pod.hasOtherRequest(opened);
    }

    private void onPresent(Harm.Lasting found, Instant now) {
        Duration sinceLast = harm == null ? Duration.ZERO : times.until(now);
        boolean wasPresent = state == State.PENDING || state == State.FIRING;
        times = wasPresent
                ? times.next(now, Recurrence.min(sinceLast, MAX_COUNTED_INTERVAL), /* gap= */ Duration.ZERO)
                : times.next(now, /* moreLasted= */ Duration.ZERO, sinceLast);
        state = isOpen() ? State.FIRING : State.PENDING;
        if (!isOpen()) {
            limits = found.limits();
        }
        harm = found;
        boolean isMuted = isOpen() && series().labels().mutedBy() != null;
        if (isMuted && found.history().mayOpenAlert() && found.labels().mutedBy() == null) {
            open(); // again, with labels that are not muted
        }
        labels = labels == null ? null : labels.completedBy(found.labels());
        toSet = toSet.update(found.valueToSet());
        value = requireNonNullElse(found.history().value(), 1.0);
        isRare = found.history().isRare();
        closesAt = times.goneAt(MIN_HOLD);
    }

    private void onAbsent(Instant now) {
        if (isOpen() && closesAt.isAfter(now)) {
            state = State.HOLDING;
            if (key.alert() == Alert.MEMORY_GROWS) {
                value = 0; // a forecast ends with its growth
            }
            return;
        }
        if (isOpen()) {
            times = new Recurrence(times.last(), Duration.ZERO, times.longestGap());
        }
        state = times.until(now).compareTo(LONGEST_PAUSE) > 0 ? State.OVER : State.PAUSED;
    }

    State state() {
        return state;
    }

    String podUid() {
        return podUid;
    }

    @Override
    public AlertKey key() {
        return key;
    }

    @Override
    public boolean isOpen() {
        return state == State.FIRING || state == State.HOLDING;
    }

    @Override
    public boolean isDue() {
        boolean mayBeOver = key.alert().joinsVictims() && history().quietFor().toMinutes() > 1;
        return state == State.PENDING
                && !mayBeOver
                && lasted().compareTo(requireNonNull(harm).trigger().duration()) >= 0;
    }

    private ProblemHistory history() {
        return harm == null ? ProblemHistory.UNKNOWN : harm.history();
    }

    /**
     * Returns the time that counts towards the trigger. A crowded node's alert counts only the time since this alert
     * began, because the pods may have waited for another culprit before.
     */
    private Duration lasted() {
        Duration ofCheck = requireNonNullElse(history().lasted(), times.lasted());
        return key.alert().joinsVictims() ? Recurrence.min(ofCheck, times.lasted()) : ofCheck;
    }

    @Override
    public int severity() {
        return harm == null ? 0 : harm.severity();
    }

    @Override
    public void open() {
        labels = requireNonNull(harm).labels();
        toSet = harm.valueToSet();
        state = State.FIRING;
    }

    /** Returns true if the other alert of this pod says more, or is the same alert and fires for any container. */
    @Override
    public boolean isExplainedBy(AlertMachine other) {
        if (!key.hasSamePod(other.key())) {
            return false;
        }
        return other.key().alert().explains(key.alert())
                || (other instanceof LastingAlert sibling
                        && sibling.state == State.FIRING
                        && sibling.key.ofPod().equals(key.ofPod()));
    }

    /** Does nothing: this alert stays pending, and opens if its problem outlasts the other alert. */
    @Override
    public void suppress() {}

    @Override
    public OpenAlert series() {
        return new OpenAlert(requireNonNull(labels), value, toSet, null, null);
    }

    @Override
    public @Nullable AlertStatus status() {
        Instant last = times.last().minus(history().quietFor());
        if (isOpen()) {
            return new AlertStatus(key.alert(), requireNonNull(labels), toSet, false, value, last, lasted(), null);
        }
        return harm == null || state != State.PENDING
                ? null
                : new AlertStatus(
                        key.alert(), harm.labels(), harm.valueToSet(), false, value, last, lasted(), harm.trigger());
    }

    @Override
    public void moveBy(Duration step) {
        times = times.movedBy(step);
        closesAt = closesAt.plus(step);
    }

    @Override
    public SavedAlert save() {
        return new SavedAlert(
                new SavedAlert.Key(key.alert().label(), key.namespace(), key.pod(), key.detail(), false),
                podUid,
                limits,
                times.last(),
                closesAt,
                times.lasted().toSeconds(),
                times.longestGap().toSeconds(),
                value,
                isOpen() ? labels : null,
                null,
                isOpen() ? SavedAlert.valueIfChanged(series()) : null,
                isRare ? true : null);
    }

    /**
     * Restores an alert from the state file. Measurements are not saved, so an open alert stays open until the new
     * agent has had the time to find the problem again.
     */
    static LastingAlert restore(SavedAlert saved, Alert alert, Instant now) {
        AlertLabels labels = saved.labels();
        String container = labels == null ? saved.limits().container() : labels.container();
        AlertKey key = new AlertKey(
                alert,
                saved.key().namespace(),
                saved.key().pod(),
                container,
                saved.key().detail());
        LastingAlert restored = new LastingAlert(key, saved.podUid(), now);
        restored.state = labels == null ? State.PAUSED : State.HOLDING;
        restored.labels = labels;
        restored.limits = saved.limits();
        restored.times = saved.recurrence();
        restored.value = saved.value();
        restored.toSet = saved.currentValue();
        boolean isRecent = saved.closesAt().plus(LONGEST_PAUSE).isAfter(now);
        restored.isRare = saved.isRare() != null;
        Duration rediscovery = Duration.ofMinutes(restored.isRare ? Delay.RARE_MINUTES : Delay.MINUTES);
        restored.closesAt = isRecent ? now.plus(rediscovery) : saved.closesAt();
        return restored;
    }
}
