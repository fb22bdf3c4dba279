package io.kubepods.plugin.check.workload;

import static io.kubepods.diagnosis.problems.HumanUnits.ago;
import static io.kubepods.diagnosis.problems.HumanUnits.count;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.diagnosis.problems.checks.NotReady;
import io.kubepods.diagnosis.problems.checks.NotRunning;
import io.kubepods.diagnosis.problems.checks.termination.Failed;
import io.kubepods.diagnosis.problems.checks.termination.Killed;
import io.kubepods.diagnosis.tracking.OngoingProblem;
import io.kubepods.plugin.command.DeployedFix;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Deployer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether the newest revision is why pods fail, and adds what it has changed to their problems. */
public final class RolloutVerdict {
    /** The age up to which a rollout is a likely cause, if no old pod is left to compare with. */
    private static final Duration RECENT = Duration.ofDays(1);

    /** A revision has worked if a pod was ready at this age, and has not restarted this often. */
    private static final Duration LONG_RUN = Duration.ofMinutes(15);

    private static final Duration MIN_RECOVERY_TIME = Duration.ofSeconds(30);
    private static final Duration SLOW_START = Duration.ofMinutes(5);

    private final Rollout rollout;
    private final Revision current;
    private final Instant now;

    /** The worst problem of each pod that fails, by the pod's name. */
    private final Map<String, Problem> failures = new HashMap<>();

    /** The failing pods of the current revision, by name. */
    private final Map<String, ApiPod> failingCurrentPods = new LinkedHashMap<>();

    private final Optional<Revision> lastHealthy;
    /** The older revision that the current one is compared with, and that an undo returns to. */
    private final Optional<Revision> baseline;

    /**
     * The field {@code rollout} of the JSON.
     *
     * @param revision the one that fails
     * @param healthyRevision the newest one whose pods are healthy; null if there is none
     */
    public record Summary(long revision, @Nullable Long healthyRevision, String sentence) {}

    private RolloutVerdict(Rollout rollout, Revision current, Function<ApiPod, List<Problem>> problems, Instant now) {
        this.rollout = rollout;
        this.current = current;
        this.now = now;
        for (ApiPod pod : rollout.activePods()) {
            problems.apply(pod).stream()
                    .filter(each -> isFailure(each, pod) && !mayBeStarting(each, pod) && !hasRecovered(each, pod))
                    .findFirst()
                    .ifPresent(worst -> failures.put(pod.parsed().name(), worst));
        }
        failingPods(current).forEach(pod -> failingCurrentPods.put(pod.parsed().name(), pod));
        lastHealthy = older().filter(each -> healthyPods(each) > 0 && !isFailing(each))
                .findFirst();
        baseline = findBaseline();
    }

    /** Returns the verdict if the newest revision fails and there is an older one to compare it with. */
    public static Optional<RolloutVerdict> of(Rollout rollout, Function<ApiPod, List<Problem>> problems, Instant now) {
        return rollout.current()
                .map(current -> new RolloutVerdict(rollout, current, problems, now))
                .filter(verdict -> verdict.isFailing(verdict.current))
                .filter(verdict -> verdict.failsEverywhere() || verdict.baseline.isPresent());
    }

    /**
     * Returns true if the problem counts against the pod's revision. A critical one counts even for a ready pod,
     * because a crash loop has ready moments. An earlier pod of this name may have had another revision.
     */
    private static boolean isFailure(Problem problem, ApiPod pod) {
        boolean isCritical = OngoingProblem.Level.of(problem.severity()) == OngoingProblem.Level.CRITICAL;
        boolean keepsItDown = problem.time() != null
                || problem.id().equals(NotReady.ID)
                || problem.id().equals(NotRunning.NOT_STARTED);
        boolean isOwn = problem.time() == null || !problem.time().isBefore(pod.created());
        return problem.fixedBy().equals(Problem.OWNER)
                && isOwn
                && !problem.cause().is(Cause.Kind.SERVICE)
                && (isCritical || (keepsItDown && !pod.isReady()));
    }

    /** Returns true if a crashed container runs steadily again. A program may crash until its database is ready. */
    private static boolean hasRecovered(Problem problem, ApiPod pod) {
        String container = String.valueOf(problem.container());
        Duration twiceAsLong = ApiPod.lastRun(pod.statusOf(container)).multipliedBy(2);
        return problem.id().equals(Failed.ID)
                && pod.isReady()
                && pod.isOlder(pod.runningSince(container), Collections.max(List.of(MIN_RECOVERY_TIME, twiceAsLong)));
    }

    /** Returns true for a young unready pod, if there is no old pod that shows how long a start takes. */
    private boolean mayBeStarting(Problem problem, ApiPod pod) {
        return problem.id().equals(NotReady.ID)
                && !pod.isOlder(pod.created(), SLOW_START)
                && rollout.oldPods().isEmpty();
    }

    private List<ApiPod> failingPods(Revision revision) {
        return rollout.podsOf(revision).stream()
                .filter(pod -> failures.containsKey(pod.parsed().name()))
                .toList();
    }

    private long healthyPods(Revision revision) {
        return rollout.podsOf(revision).stream()
                .filter(pod ->
                        pod.isReady() && !failures.containsKey(pod.parsed().name()))
                .count();
    }

    private boolean isFailing(Revision revision) {
        return failingPods(revision).size() > healthyPods(revision);
    }

    private Stream<Revision> older() {
        return rollout.revisions().stream().skip(1);
    }

    private boolean failsEverywhere() {
        return lastHealthy.isEmpty() && older().anyMatch(this::isFailing);
    }

    /**
     * Returns the last healthy revision, or else the previous one if it has no pods left. Without a readiness probe, or
     * with the strategy Recreate, a bad rollout replaces all old pods. The previous revision counts only while the
     * rollout is {@link #RECENT}, and no new pod has worked for {@link #LONG_RUN}.
     */
    private Optional<Revision> findBaseline() {
        boolean mayBeCause = !failsEverywhere()
                && current.created().plus(RECENT).isAfter(now)
                && rollout.podsOf(current).stream().noneMatch(RolloutVerdict::hasRunLong);
        return lastHealthy.or(() -> older().findFirst()
                .filter(each -> mayBeCause && rollout.podsOf(each).isEmpty()));
    }

    private static boolean hasRunLong(ApiPod pod) {
        Instant readyUntil = pod.isReady()
                ? pod.now()
                : Api.time(Api.condition(pod.json(), "Ready", "False"), "lastTransitionTime", pod.created());
        long restartsOfLoop = Duration.between(pod.created(), pod.now()).dividedBy(LONG_RUN);
        boolean isLooping = pod.statuses().stream()
                .anyMatch(each -> each.path("restartCount").asInt(0) >= restartsOfLoop);
        return !isLooping && readyUntil.isAfter(pod.created().plus(LONG_RUN));
    }

    public Summary summary() {
        return new Summary(
                current.number(), lastHealthy.map(Revision::number).orElse(null), rollout + ": " + sentence());
    }

    private String sentence() {
        Revision baseline = this.baseline.orElse(null);
        if (baseline == null) {
            List<String> numbers = rollout.revisions().stream()
                    .filter(this::isFailing)
                    .map(each -> String.valueOf(each.number()))
                    .toList();
            return "all revisions with pods are failing (" + HumanUnits.listed(numbers)
                    + "), so the last rollout is not the "
                    + (failures.values().stream().map(Problem::id).distinct().count() == 1 ? "cause" : "only cause");
        }
        if (lastHealthy.isEmpty()) {
            return current + " is failing. It was created " + ago(current.created(), now) + ", and " + baseline
                    + " has no pods left";
        }
        return current + " is failing, " + baseline + " is healthy (" + healthyPods(baseline) + " of "
                + count(rollout.activePods().size(), "pod") + ")";
    }

    /** Adds the rollout's changes, and how to undo them, to the worst problem of a pod of the failing revision. */
    public Problem addTo(Problem problem, String pod) {
        Revision baseline = this.baseline.orElse(null);
        if (baseline == null || !problem.equals(failures.get(pod)) || !failingCurrentPods.containsKey(pod)) {
            return problem;
        }
        List<String> changes = TemplateChanges.between(baseline.template(), current.template(), problem.container());
        Problem.Builder result = problem.toBuilder().changed(changes);
        if (changes.stream().allMatch(each -> each.startsWith("annotation "))) {
            String what = changes.equals(List.of(TemplateChanges.RESTART))
                    ? "The rollout was only a restart, so"
                    : "Only annotations have changed. If they just trigger a rollout, as a checksum does,";
            result.evidence(what
                    + " going back will not help. A ConfigMap, a Secret or the image behind its tag may have changed.");
        } else if (canUndo(problem, changes) && !wasAbandoned(baseline)) {
            addUndo(result, baseline);
        }
        return result.build();
    }

    /** Returns true if an undo is a good fix. A problem of the whole pod, such as no room, can hit old pods too. */
    private boolean canUndo(Problem problem, List<String> changes) {
        boolean mayFollowFromChange = problem.container() != null
                || changes.stream()
                        .anyMatch(Pattern.compile(
                                        "requests\\.|limits\\.|^(volume|node|affinity|toleration|topology|runtimeClass)")
                                .asPredicate());
        // The last revision may have had an even lower limit.
        boolean hasSaferFix = lastHealthy.isEmpty()
                && (problem.resource() != null
                        || problem.id().equals(Killed.ID)
                        || problem.cause().is(Cause.Kind.HEAP_EXHAUSTED)
                        || !problem.edits().isEmpty());
        return mayFollowFromChange
                && !hasSaferFix
                && !problem.hasAction()
                && !rollout.isPaused()
                && !rollout.workload().hasOwner();
    }

    /** Returns true if a rollback has left the baseline. A rollback reuses an old revision's object and its age. */
    private boolean wasAbandoned(Revision baseline) {
        return lastHealthy.isEmpty() && current.created().isBefore(baseline.created());
    }

    private void addUndo(Problem.Builder problem, Revision baseline) {
        Step.Undo undo = new Step.Undo(rollout.workload().ref(), baseline.number(), lastHealthy.isPresent());
        Optional<Deployer> deployer = rollout.workload().deployer();
        Step back = deployer.map(each -> DeployedFix.revert(undo, each)).orElse(undo);
        deployer.flatMap(DeployedFix::history).ifPresent(problem::lookup);
        if (undo.isHealthy()) {
            problem.firstStep(back);
        } else {
            problem.then(back);
        }
        if (rollout.workload().keepsUnreadyPods()) {
            deployer.ifPresent(
                    _ -> problem.then("After going back, delete the pod, because its controller does not replace it:"));
            failingCurrentPods.values().forEach(pod -> problem.then(new Step.Delete("", pod.ref())));
        }
    }
}
