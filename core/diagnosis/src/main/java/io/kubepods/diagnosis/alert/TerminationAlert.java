package io.kubepods.diagnosis.alert;

import static java.util.Objects.requireNonNull;

import io.kubepods.diagnosis.problems.Alert;
import io.kubepods.diagnosis.problems.Trigger;
import io.kubepods.diagnosis.problems.checks.termination.LargestPart;
import io.kubepods.termination.Shortage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The alert about the terminations of one container, or about the OOM kills of the node. It counts each termination once, by its id.
 *
 * <pre>
 *  IDLE ── a termination ──▶ PENDING ── enough of them ──▶ UNSCRAPED ──── a scrape ────▶ FIRING ── pod deleted, or over ──▶ ENDING
 *   ▲                           │                                    ◀── a termination ──  │                                  │
 *   └──── none for twice the longest gap, and at least for ten minutes ────────────────────┴────────── after two minutes ─────┘
 *
 *  From any state to IDLE if the pod gets other limits or requests, or accepts the problem.
 *  The count then starts from zero. An OOM loop that has fired keeps its count, so that one more kill after a resize opens it again.
 * </pre>
 *
 * <p>While nothing scrapes the agent, it keeps an alert for up to an hour.
 */
final class TerminationAlert implements AlertMachine {
    /** The names are stored in the state file. */
    enum State {
        IDLE,
        PENDING,
        UNSCRAPED,
        FIRING,
        ENDING
    }

    /** The shortest time that an alert stays open after its first scrape, so that a second Prometheus sees it too. */
    private static final Duration GRACE = Duration.ofMinutes(2);

    /** The longest gap in scrapes that does not fire KubepodsAgentDown. The agent cannot detect it, because a scrape that times out looks normal. */
    private static final Duration LONGEST_SILENT_GAP = Duration.ofMinutes(10);

    /**
     * The pause between terminations after which an alert that is not open counts from zero. The warning about OOM
     * kills waits an hour instead, so that rare kills are one alert.
     */
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(30);

    private final TerminationTally tally;
    private AlertKey key;
    private String podUid = "";
    private State state = State.IDLE;
    private SpecLimits limits = SpecLimits.NONE;
    private Instant closesAt = Instant.EPOCH;

    /** True if the counted terminations have opened this alert. */
    private boolean hasFired;

    private ValueToSet toSet = ValueToSet.NONE;

    // Details of the newest termination. They are not saved, because the termination's record has them.
    private @Nullable LargestPart largestPart;
    private Shortage.@Nullable Use evicted;

    /** The labels from when the alert last opened. */
    private @Nullable AlertLabels labels;

    /** The termination that gives the alert its labels, if it may open now. */
    private Harm.@Nullable Terminated candidate;

    TerminationAlert(AlertKey key) {
        this(key, new TerminationTally());
    }

    private TerminationAlert(AlertKey key, TerminationTally tally) {
        this.key = key;
        this.tally = tally;
    }

    /** True if this alert has counted the termination, unless the termination has since got the name of another container. */
    boolean hasCounted(Harm.Terminated harm) {
        return tally.has(harm)
                && !areDifferent(
                        labels == null ? key.container() : labels.container(),
                        harm.labels().container());
    }

    /** Returns true if the alert or the termination lacks a container's name, and their limits do not differ. */
    boolean mayInclude(Harm.Terminated harm) {
        String limit = isOpen() ? series().labels().limit() : limits.text(/* isOfPod= */ false);
        return (key.container().isEmpty() || harm.labels().container().isEmpty())
                && !areDifferent(limit, harm.labels().limit());
    }

    /** True only if both labels are set and differ. */
    private static boolean areDifferent(String label, String other) {
        return !label.isEmpty() && !other.isEmpty() && !label.equals(other);
    }

    TerminationTally tally() {
        return tally;
    }

    /**
     * Takes the pod's uid from a termination, and the container's name if the alert has none. A name can arrive late, and a new pod can reuse an old
     * pod's name. Call for each termination before {@link #update}.
     */
    void updateIdentity(Harm.Terminated harm) {
        if (key.container().isEmpty()) {
            key = AlertKey.of(harm);
        }
        podUid = harm.podUid();
    }

    /**
     * Counts the new terminations, and moves the alert to its next state.
     *
     * @param harms the terminations, oldest first, including those that are already counted
     * @param since the time from which a termination can open the alert. Earlier ones only count
     */
    void update(List<Harm.Terminated> harms, PodStatus pod, Instant since, Instant now) {
        candidate = null;
        closesAt = closesAt.minus(tally.moveBefore(now));
        if (pod.isUnknown()) {
            closesAt = Recurrence.max(closesAt, now.plus(GRACE));
            return;
        }
        boolean isResized = pod.hasOtherLimits(limits) || (isOpen() && pod.hasOtherRequest(labels));
        boolean hasNoHarmsLeft = harms.isEmpty() && tally.hasRecords(); // all are accepted, cured or expired
        if (isResized || hasNoHarmsLeft) {
            closeForNewSpec(pod);
        }
        boolean isOngoing = !pod.isDeleted() && harms.stream().anyMatch(harm -> harm.severity() > 0);
        if (addTerminations(harms, pod, since, now)) {
            state = isOpen() ? State.UNSCRAPED : State.PENDING;
            closesAt = tally.goneAt();
        } else {
            advanceWithoutNewTermination(isOngoing, pod, now);
        }
        if (state == State.PENDING && !harms.isEmpty()) {
            chooseCandidate(harms, isOngoing, now);
        }
    }

    /** Counts the unseen terminations, and takes the details of all. Returns true if a new one can open the alert. */
    private boolean addTerminations(List<Harm.Terminated> harms, PodStatus pod, Instant since, Instant now) {
        boolean hasNews = false;
        for (Harm.Terminated harm : harms) {
            if (!harm.time().isAfter(now) && tally.markSeen(harm)) {
                count(harm, pod);
                hasNews |= !harm.time().isBefore(since);
            }
            if (labels != null && mayTakeValue(labels, harm)) {
                labels = labels.completedBy(harm.labels());
                toSet = toSet.update(harm.valueToSet());
            }
            largestPart = harm.largestPart();
            evicted = harm.evicted();
        }
        return hasNews;
    }

    /**
     * True if the alert may take this termination's recommended value. An alert that names no container and no value must not take the value of a
     * named container, because a user could set it on the wrong one.
     */
    private boolean mayTakeValue(AlertLabels opened, Harm.Terminated harm) {
        boolean lacksName =
                opened.container().isEmpty() && !harm.labels().container().isEmpty();
        return !opened.recommended().isEmpty() || !lacksName;
    }

    private void count(Harm.Terminated harm, PodStatus pod) {
        boolean isAtOtherLimit = isOpen()
                && !harm.limits().resource().isEmpty()
                && series().labels().cause().equals(harm.labels().cause())
                && areDifferent(series().labels().limit(), harm.labels().limit());
        Duration longestPause = key.alert() == Alert.OOM ? Recurrence.LONGEST_HOLD : LONGEST_PAUSE;
        if (isAtOtherLimit) {
            closeForNewSpec(pod);
        }
        if (!isOpen() && tally.times().until(harm.time()).compareTo(longestPause) > 0) {
            reset();
        }
        if (!isOpen()) {
            limits = harm.limits();
        }
        tally.add(harm);
    }

    /** Closes the alert and resets its count. An OOM loop that has fired keeps its count until its pod ends. */
    private void closeForNewSpec(PodStatus pod) {
        if (hasFired && key.alert() == Alert.OOM_LOOP && !pod.hasEnded()) {
            close();
        } else {
            reset();
        }
    }

    private void close() {
        state = State.IDLE;
        limits = SpecLimits.NONE;
    }

    private void reset() {
        close();
        hasFired = false;
        tally.resetCount();
    }

    private void advanceWithoutNewTermination(boolean isOngoing, PodStatus pod, Instant now) {
        if (state == State.FIRING && !isOngoing) {
            state = State.ENDING;
            closesAt = Recurrence.min(closesAt, endOfGrace(pod, now));
        } else if (state == State.ENDING && isOngoing) { // a new pod has the old pod's name and limits
            state = State.FIRING;
            closesAt = tally.goneAt();
        }
        boolean hasExpired = state == State.UNSCRAPED ? tally.isOld(now) : !closesAt.isAfter(now);
        if (hasExpired) {
            state = State.IDLE;
        }
    }

    /**
     * Returns the latest time at which an ending alert closes. The OOM or eviction alert of batch work outlasts a gap
     * in scrapes, because such a pod is often deleted at once, and no later pod may report the problem again.
     */
    private Instant endOfGrace(PodStatus pod, Instant now) {
        boolean isHeld = (key.alert() == Alert.OOM || key.alert() == Alert.EVICTED) && pod.mayBeBatch();
        return Recurrence.max(now.plus(GRACE), isHeld ? tally.times().last().plus(LONGEST_SILENT_GAP) : now);
    }

    /** Chooses the termination that may open the alert. If the trigger needs several terminations, there is a candidate only while they continue. */
    private void chooseCandidate(List<Harm.Terminated> harms, boolean isOngoing, Instant now) {
        Harm.Terminated newest = harms.getLast();
        Trigger trigger = newest.trigger();
        boolean goesOn = isOngoing && closesAt.isAfter(now) && newest.severity() >= trigger.leastSeverity();
        candidate = trigger.terminations() == 1 || goesOn ? preferNamed(newest, harms) : null;
    }

    /**
     * Returns the latest termination at the same limit that has the container name and value which the newest lacks;
     * otherwise the newest. While the API server is down, a restarted container has no name.
     */
    private static Harm.Terminated preferNamed(Harm.Terminated newest, List<Harm.Terminated> harms) {
        return harms.stream()
                .filter(each -> newest.labels().isNamedBy(each.labels()))
                .reduce(newest, (_, later) -> later);
    }

    /** Records a scrape. Returns true if it is the first scrape to see a termination. */
    boolean scraped(Instant now) {
        if (state != State.UNSCRAPED) {
            return false;
        }
        state = State.FIRING;
        closesAt = Recurrence.max(closesAt, now.plus(GRACE));
        return true;
    }

    /** True if this alert can be removed. It must stay while its terminations are still reported, or they would open a second alert. */
    boolean canBeForgotten(PodStatus pod, Instant now) {
        boolean isCounting = state == State.PENDING && !pod.hasEnded();
        return !isOpen() && (tally.isOld(now) || (!isCounting && !tally.hasRecords()));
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
        return state != State.IDLE && state != State.PENDING;
    }

    @Override
    public boolean isDue() {
        return state == State.PENDING && candidate != null && tally.meets(candidate.trigger());
    }

    @Override
    public int severity() {
        return candidate == null ? 0 : candidate.severity();
    }

    @Override
    public void open() {
        labels = requireNonNull(candidate).labels();
        toSet = candidate.valueToSet();
        state = State.UNSCRAPED;
        hasFired = true;
    }

    /** Returns true if the other alert of this pod says more. Terminations explain only their own container's. */
    @Override
    public boolean isExplainedBy(AlertMachine other) {
        return other.key().alert().explains(key.alert())
                && key.hasSamePod(other.key())
                && (other instanceof LastingAlert
                        || key.container().equals(other.key().container()));
    }

    /** Makes the alert idle until a new termination, because the other alert has reported the earlier ones. */
    @Override
    public void suppress() {
        state = State.IDLE;
    }

    @Override
    public OpenAlert series() {
        return new OpenAlert(requireNonNull(labels), tally.count(), toSet, largestPart, evicted);
    }

    @Override
    public @Nullable AlertStatus status() {
        Recurrence times = tally.times();
        if (isOpen()) {
            return new AlertStatus(
                    key.alert(),
                    requireNonNull(labels),
                    toSet,
                    true,
                    tally.count(),
                    times.last(),
                    times.lasted(),
                    null);
        }
        return candidate == null || state != State.PENDING
                ? null
                : new AlertStatus(
                        key.alert(),
                        candidate.labels(),
                        candidate.valueToSet(),
                        true,
                        tally.count(),
                        times.last(),
                        times.lasted(),
                        candidate.trigger());
    }

    @Override
    public void moveBy(Duration step) {
        tally.moveBy(step);
        closesAt = closesAt.plus(step);
    }

    @Override
    public SavedAlert save() {
        String detail = key.pod().isEmpty() ? key.detail() : key.container();
        Recurrence times = tally.times();
        return new SavedAlert(
                new SavedAlert.Key(key.alert().label(), key.namespace(), key.pod(), detail, true),
                podUid,
                limits,
                times.last(),
                state == State.IDLE ? Instant.EPOCH : closesAt,
                times.lasted().toSeconds(),
                times.longestGap().toSeconds(),
                tally.count(),
                isOpen() ? labels : null,
                tally.save(state.name()),
                isOpen() ? SavedAlert.valueIfChanged(series()) : null,
                null);
    }

    static TerminationAlert restore(SavedAlert saved, Alert alert) {
        SavedAlert.Key key = saved.key();
        TerminationAlert restored = new TerminationAlert(
                key.pod().isEmpty()
                        ? new AlertKey(alert, "", "", "", key.detail())
                        : new AlertKey(alert, key.namespace(), key.pod(), key.detail(), ""),
                TerminationTally.restore(saved));
        SavedAlert.Counted counted = saved.counted();
        String state = counted == null ? "" : counted.state();
        if (saved.labels() != null) {
            restored.state = state.equals(State.UNSCRAPED.name()) ? State.UNSCRAPED : State.FIRING;
        } else if (state.equals(State.PENDING.name())) {
            restored.state = State.PENDING;
        }
        restored.hasFired = restored.isOpen();
        restored.podUid = saved.podUid();
        restored.labels = saved.labels();
        restored.toSet = saved.currentValue();
        restored.limits = saved.limits();
        restored.closesAt = saved.closesAt();
        return restored;
    }
}
