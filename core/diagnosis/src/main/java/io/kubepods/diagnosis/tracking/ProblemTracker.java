package io.kubepods.diagnosis.tracking;

import io.kubepods.diagnosis.alert.Harm;
import io.kubepods.diagnosis.alert.OpenAlerts;
import io.kubepods.diagnosis.alert.PodHarms;
import io.kubepods.diagnosis.problems.Bug;
import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.TerminationProblems;
import io.kubepods.diagnosis.tracking.OngoingProblem.Level;
import io.kubepods.linux.cgroup.CgroupName;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import io.kubepods.model.FairShare;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Workload;
import io.kubepods.termination.Termination;
import io.kubepods.termination.TerminationCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the problems of all pods between scrapes, and their harms: what may open an alert. The pods take turns, so that
 * each is diagnosed at least once a minute. A pod with a new status or a new termination does not wait for its turn.
 */
public final class ProblemTracker {
    public static final int MAX_PROBLEMS = 1_000;

    private static final long ROUND_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MIN_PODS_AT_ONCE = 24;

    /** A problem keeps its series and its level for this long, because one near its threshold comes and goes. */
    private static final long HELD_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final Duration SHOWN_WITHOUT_CGROUP = Duration.ofHours(1);

    private static final FairShare<OngoingProblem> FAIR =
            FairShare.byNamespace(OngoingProblem::namespace).thenBy(OngoingProblem::pod);

    private final Function<String, @Nullable Pod> pods;
    private final Consumer<PodState> beforeDiagnosis;

    /** What is kept of each pod between updates, by the pod's uid. */
    private Map<String, Tracked> tracked = new HashMap<>();

    private List<OngoingProblem> problems = List.of();
    private Set<OngoingProblem> leftOut = Set.of();
    private long dropped;
    private long updatedAt;
    private long turns;

    private record Key(String container, String id, Level level) {}

    private record Found(Problem problem, long at) {}

    /** A pod to diagnose. Its {@code state} is null if it has no cgroup. */
    private record Subject(
            String uid,
            String namespace,
            String name,
            Workload workload,
            @Nullable PodState state,
            Tracked tracked) {}

    private static final class Tracked {
        final Map<Key, Found> held = new HashMap<>(0);
        List<OngoingProblem> problems = List.of();
        List<Harm> harms = List.of();

        long turn; // the number of the pod's last diagnosis; 0 if one is due at once

        @Nullable
        Pod version;

        int terminationsHash;

        /** Drops the held problems that were found without the container's name, its spec or the current annotation. */
        void forgetOutdated(@Nullable Pod next) {
            if (next != null && (version == null || !next.accepted().equals(version.accepted()))) {
                held.clear();
            } else if (next != null && !held.isEmpty()) {
                next.containers().keySet().stream()
                        .map(CgroupName::shortId)
                        .forEach(id -> held.keySet().removeIf(key -> key.container.equals(id)));
            }
        }
    }

    /** Creates a tracker. {@code pods} finds a pod by uid, and {@code beforeDiagnosis} reads files for checks. */
    public ProblemTracker(Function<String, @Nullable Pod> pods, Consumer<PodState> beforeDiagnosis) {
        this.pods = pods;
        this.beforeDiagnosis = beforeDiagnosis;
    }

    /** The number of problems that were left out, because there were too many. */
    public long dropped() {
        return dropped;
    }

    /** Diagnoses the due pods, and returns all problems: the same list until one changes. Call after a sample. */
    public List<OngoingProblem> update(NodeDiagnosis node, long now) {
        Instant time = node.now();
        List<Subject> subjects = subjects(node.model(), node.ends(), time);
        Map<String, Integer> hashesByPodName = new HashMap<>();
        node.ends().forEach(termination -> hashesByPodName.merge(termination.pod(), hash(termination), Integer::sum));
        double shareOfRound = Math.min(1, (double) (now - updatedAt) / ROUND_NANOS);
        int turnsLeft = Math.max(MIN_PODS_AT_ONCE, (int) Math.ceil(shareOfRound * subjects.size()));
        updatedAt = now;
        subjects.sort(Comparator.comparingLong(each -> each.tracked.turn));
        List<OngoingProblem> all = new ArrayList<>();
        boolean hasChanged = false;
        Map<String, Tracked> next = new HashMap<>(2 * subjects.size());
        for (Subject subject : subjects) {
            Tracked pod = subject.tracked;
            PodState state = subject.state;
            Pod version = state == null ? pods.apply(subject.uid) : state.fromApi();
            int terminationsHash = hashesByPodName.getOrDefault(subject.name, 0);
            boolean hasNews = pod.terminationsHash != terminationsHash || !Objects.equals(pod.version, version);
            if (turnsLeft-- > 0 || pod.turn == 0 || hasNews) {
                pod.forgetOutdated(version);
                pod.turn = ++turns;
                pod.version = version;
                pod.terminationsHash = terminationsHash;
                hasChanged |= refresh(subject, node, now);
            }
            next.put(subject.uid, pod);
            all.addAll(pod.problems);
        }
        // Replaced last, so that an update that fails halfway loses no pod's harms.
        tracked = next;
        boolean hasLostPods = all.size() != problems.size() + leftOut.size();
        return hasChanged || hasLostPods ? bounded(all) : problems;
    }

    /** Diagnoses one pod, and returns true if its problems have changed. */
    private boolean refresh(Subject subject, NodeDiagnosis node, long now) {
        // A check that throws keeps its last result, so that its alerts stay open.
        Tracked pod = subject.tracked;
        List<OngoingProblem> before = pod.problems;
        try {
            List<Problem> diagnosed = diagnose(subject, node, node.now());
            List<Harm> harms = findHarms(subject, diagnosed, node, node.now());
            List<OngoingProblem> found = ongoing(subject, diagnosed, now);
            Set<String> failed = node.failedChecks(subject.uid);
            if (!failed.isEmpty()) {
                harms = LastVerdicts.addHarms(harms, pod.harms, failed::contains);
                found = LastVerdicts.addProblems(found, before, failed::contains);
            }
            pod.harms = harms;
            pod.problems = found.equals(before) ? before : found;
            return !found.equals(before);
        } catch (RuntimeException | Error e) {
            node.fail(Bug.caught("all problems", e));
            pod.harms = LastVerdicts.addHarms(List.of(), pod.harms, _ -> true);
            return false;
        }
    }

    /** Makes the next {@link #update} diagnose these pods, whatever their turn. Returns false if there is none. */
    public boolean invalidate(Predicate<Pod> isOutdated) {
        List<Tracked> outdated = tracked.values().stream()
                .filter(each -> each.version != null && isOutdated.test(each.version))
                .toList();
        outdated.forEach(each -> each.turn = 0);
        return !outdated.isEmpty();
    }

    /** Like {@link #invalidate}, but also for pods that the API has not named. After a step of the clock, the times in all harms are outdated. */
    public void invalidateAll() {
        tracked.values().forEach(each -> each.turn = 0);
    }

    /** Returns the harms of the last {@link #update}. */
    public List<Harm> harms() {
        return tracked.values().stream().flatMap(pod -> pod.harms.stream()).toList();
    }

    /** Returns the pod's harms. If the API has not named the pod yet, as after a restart, its terminations do. */
    private List<Harm> findHarms(Subject subject, List<Problem> problems, NodeDiagnosis node, Instant time) {
        // Without the names, the pod's alerts would count as cured.
        Optional<Termination> named = subject.namespace.isEmpty()
                ? node.ends().stream()
                        .filter(termination -> termination.podUid().equals(subject.uid))
                        .findFirst()
                : Optional.empty();
        PodHarms harms = new PodHarms(
                subject.uid,
                named.map(Termination::namespace).orElse(subject.namespace),
                named.map(Termination::pod).orElse(subject.name),
                pods.apply(subject.uid),
                node.model().node().memory().seenByKubelet(),
                time);
        return node.harms(harms, problems);
    }

    /** Returns a hash of those parts of a termination that matter for a problem or an alert. */
    private static int hash(Termination end) {
        return Objects.hash(end.id(), end.kill(), end.container(), end.accepted(), end.isOver(), end.isLimitRaised());
    }

    /** Returns the exported pods, and those without a cgroup that have terminated lately. Each name occurs once. */
    private List<Subject> subjects(NodeModel model, List<Termination> terminations, Instant time) {
        Map<String, Termination> lastTerminations = new LinkedHashMap<>();
        terminations.forEach(last -> lastTerminations.putIfAbsent(last.podUid(), last));
        Set<List<String>> names = new HashSet<>();
        List<Subject> subjects = new ArrayList<>();
        for (PodState pod : model.shownPods()) {
            lastTerminations.remove(pod.uid());
            names.add(List.of(pod.namespace(), pod.name()));
            subjects.add(subject(pod.uid(), pod.namespace(), pod.name(), pod.workload(), pod));
        }
        for (Termination last : lastTerminations.values()) {
            if (!last.pod().isEmpty()
                    && OpenAlerts.isRecent(last.time(), time)
                    && names.add(List.of(last.namespace(), last.pod()))) {
                subjects.add(subject(last.podUid(), last.namespace(), last.pod(), last.workloadOrNone(), null));
            }
        }
        return subjects;
    }

    private Subject subject(String uid, String namespace, String name, Workload workload, @Nullable PodState state) {
        Tracked known = tracked.get(uid);
        return new Subject(uid, namespace, name, workload, state, known == null ? new Tracked() : known);
    }

    /**
     * True while a termination is a problem of a pod without a cgroup. That lasts an hour, because an evicted pod can stay in the API for weeks. It lasts
     * ten minutes for a deleted pod, which a rollout may have cured, and for a failed pod of a Job, which may have succeeded on another node.
     */
    private boolean isRecent(Termination termination, Instant time) {
        Pod pod = pods.apply(termination.podUid());
        boolean isDeleted = pod == null || pod.lifecycle().isDeleted();
        boolean mayBeRetried = pod != null && pod.isOfJob() && termination.cause() == TerminationCause.ERROR;
        Duration shownFor = isDeleted || mayBeRetried ? TerminationProblems.JUST_NOW : SHOWN_WITHOUT_CGROUP;
        return termination.time().isAfter(time.minus(shownFor));
    }

    private List<Problem> diagnose(Subject subject, NodeDiagnosis node, Instant time) {
        PodState state = subject.state;
        if (state == null) {
            subject.tracked.held.clear();
            boolean isRecent =
                    node.ends().stream().anyMatch(each -> each.podUid().equals(subject.uid) && isRecent(each, time));
            return isRecent
                    ? node.withoutValues(subject.uid, subject.namespace, subject.name)
                            .problems()
                    : List.of();
        }
        beforeDiagnosis.accept(state);
        return node.withoutValues(state).problems();
    }

    /** Returns the worst of each found or held problem. Terminations are not held, because they do not come and go. */
    private static List<OngoingProblem> ongoing(Subject subject, List<Problem> found, long now) {
        Map<Key, Found> held = subject.tracked.held;
        PodState state = subject.state;
        held.values()
                .removeIf(each -> now - each.at >= HELD_NANOS
                        || (state != null && state.cpu().hasNewLimitSince(each.at)));
        if (found.isEmpty() && held.isEmpty()) {
            return List.of();
        }
        found.stream()
                .filter(each -> each.time() == null)
                .forEach(each -> held.put(key(each), new Found(withoutText(each), now)));
        List<Problem> all = Stream.concat(
                        found.stream().filter(each -> each.time() != null),
                        held.values().stream().map(Found::problem))
                .toList();
        Map<List<String>, OngoingProblem> worst = new HashMap<>();
        for (Problem problem : Diagnosis.ordered(all, List.of()).problems()) {
            Key key = key(problem);
            worst.putIfAbsent(
                    List.of(key.container, key.id),
                    new OngoingProblem(
                            subject.namespace,
                            subject.name,
                            subject.workload,
                            key.container,
                            key.id,
                            key.level,
                            Diagnosis.isSuspected(problem)));
        }
        return List.copyOf(worst.values());
    }

    /** Drops the sentences, which the metric does not need. They would stay in the heap for minutes. */
    private static Problem withoutText(Problem problem) {
        return Problem.titled("")
                .id(problem.id())
                .severity(problem.severity())
                .container(problem.container(), null)
                .suspicion(problem.hasSuspicion() ? "" : null)
                .build();
    }

    private static Key key(Problem problem) {
        return new Key(Objects.requireNonNullElse(problem.container(), ""), problem.id(), Level.of(problem.severity()));
    }

    /** Keeps at most {@link #MAX_PROBLEMS}. Sorts first, so that each scrape drops the same: a pod's mildest. */
    private List<OngoingProblem> bounded(List<OngoingProblem> all) {
        all.sort(Comparator.comparing(OngoingProblem::level)
                .reversed()
                .thenComparing(OngoingProblem::namespace)
                .thenComparing(OngoingProblem::pod)
                .thenComparing(OngoingProblem::container)
                .thenComparing(OngoingProblem::id));
        Set<OngoingProblem> before = leftOut;
        leftOut = Set.copyOf(FAIR.trim(all, MAX_PROBLEMS, each -> each.level() != Level.INFO));
        dropped += leftOut.stream().filter(each -> !before.contains(each)).count();
        if (!all.equals(problems)) {
            problems = List.copyOf(all);
        }
        return problems;
    }
}
