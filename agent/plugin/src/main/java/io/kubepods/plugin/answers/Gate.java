package io.kubepods.plugin.answers;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.diagnosis.problems.HumanUnits.count;
import static io.kubepods.plugin.objects.ApiPod.lastRun;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.model.kubelet.Unready;
import io.kubepods.plugin.check.WorkloadProblems;
import io.kubepods.plugin.check.probe.Probe;
import io.kubepods.plugin.check.workload.Revision;
import io.kubepods.plugin.check.workload.Rollout;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.judge.Judge;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The state of a rollout for {@code explain --wait}. The verdicts say what is wrong, and the gate decides when that is final. The components are fields of the JSON.
 *
 * <p>After a crash, the gate watches the container for longer before it passes. The gate also waits for two runs of a liveness probe.
 *
 * <p>Crashes do not count while another new pod in the namespace is starting, for up to ten minutes. In a new workload's first five minutes, crashes and
 * missing Secrets do not fail the gate. OOM kills and failed pulls always count. Missing agents do not change the gate's exit code. The gate keeps
 * waiting for a pod that is not ready or has no node yet.
 *
 * <p>The gate fails if:
 *
 * <ul>
 *   <li>a new container has crashed three times. Two crashes are enough if the second was an OOM kill, or if the container is still down 45 s later
 *   <li>an image, a Secret or a ConfigMap has been unavailable for 45 s, or the API server has refused a Deployment's pods for that long
 *   <li>the rollout has passed its progress deadline, or another revision has replaced it
 *   <li>a new pod waits for a volume that an old pod still uses
 * </ul>
 */
public record Gate(State state, String reason) {
    private static final Duration MIN_RUN = Duration.ofSeconds(30);

    /** Without a readiness probe, a container is ready before it crashes. A busy kubelet can report that 20 s late. */
    private static final Duration MIN_RUN_WITHOUT_PROBE = Duration.ofMinutes(1);

    /** The longest time that the gate waits for two runs of a liveness probe, after any startup probe. */
    private static final Duration LONGEST_WATCH = Duration.ofMinutes(3);

    /** The count from which Events may be missing. A kubelet sends 25 per pod; the gate lists only those of probes. */
    private static final int MANY_EVENTS = 15;

    /** A run of this length ends the kubelet's back-off. */
    private static final Duration LONG_RUN = Duration.ofMinutes(10);

    /** A program that waits for its database often fails twice. So the third instance has this long after the second crash to get further. */
    private static final Duration THIRD_TRY = Duration.ofSeconds(45);

    /** How long an error must last. A registry may fail for a moment, and a Secret may come just after its pod. */
    private static final Duration RETRY_TIME = Duration.ofSeconds(45);

    private static final Set<String> HOPELESS_REASONS = Set.of("InvalidImageName", "ErrImageNeverPull");
    private static final Set<String> RETRIED_REASONS =
            Set.of("ErrImagePull", "ImagePullBackOff", "CreateContainerConfigError", "CreateContainerError");

    public enum State {
        WAITING,
        PASSED,
        FAILED
    }

    /** Decides the state. Throws IllegalArgumentException if the workload does not roll out by itself. */
    public static Gate of(Snapshot snapshot) {
        Rollout rollout = snapshot.rollout();
        if (rollout.workload().updatesOnlyDeletedPods()) {
            throw new IllegalArgumentException(
                    rollout + " has the strategy OnDelete, so there is no rollout to wait for. Leave out --wait.");
        }
        Revision current = rollout.current().orElse(null);
        if (rollout.isPaused()
                && (current == null
                        || !rollout.hasTemplateOf(current)
                        || !rollout.oldPods().isEmpty())) {
            return new Gate(State.WAITING, "the rollout is paused");
        }
        if (current == null) {
            return new Gate(State.WAITING, "the controller has not created the new revision yet");
        }
        Map<ObjectRef, List<Problem>> problems = Judge.judge(snapshot).bySubject();
        Dependencies dependencies = new Dependencies(snapshot);
        List<ApiPod> pods = rollout.podsOf(current);
        return pods.stream()
                .flatMap(pod -> problems.getOrDefault(pod.ref(), List.of()).stream()
                        .flatMap(problem -> podFailure(problem, pod, dependencies).stream())
                        .map(why -> "pod " + pod.parsed().name() + ": " + why))
                .findFirst()
                .or(() -> workloadFailure(
                        problems.getOrDefault(rollout.workload().ref(), List.of()), rollout, pods, snapshot.time()))
                .map(why -> new Gate(State.FAILED, current + " cannot become healthy (" + why + ")"))
                .orElseGet(() -> progress(rollout, current, pods));
    }

    /** Returns WAITING or PASSED for a rollout that has not failed. */
    private static Gate progress(Rollout rollout, Revision current, List<ApiPod> pods) {
        JsonNode spec = rollout.workload().json().path("spec");
        int partition = spec.at("/updateStrategy/rollingUpdate/partition").asInt(0);
        int wantedPods = Math.max(0, rollout.wantedPods() - partition);
        Duration minReady = Duration.ofSeconds(spec.path("minReadySeconds").asInt(0));
        long readyPods = pods.stream().filter(ApiPod::isReady).count();
        String state = current + " has " + readyPods + " of " + count(wantedPods, "pod") + " ready";
        if (readyPods < wantedPods) {
            boolean crashes = pods.stream().anyMatch(pod -> !pod.isReady() && pod.restarts() > 2);
            return new Gate(
                    State.WAITING,
                    state + (crashes ? "; a pod crashes, but may wait for something that was deployed with it" : ""));
        }
        if (rollout.oldPods().size() > partition) {
            return new Gate(State.WAITING, state + ", and old pods are left");
        }
        // A workload that grows always has a young pod. The older half shows that the template works.
        long provenPods = pods.stream().filter(Gate::isProven).count();
        long availablePods = pods.stream()
                .filter(pod -> pod.isReady() && pod.isOlder(pod.readySince(), minReady))
                .filter(pod -> isProven(pod) || (pod.restarts() == 0 && !failsLiveness(pod)))
                .count();
        return availablePods < wantedPods || 2 * provenPods < wantedPods
                ? new Gate(State.WAITING, state + "; checking that they stay up")
                : new Gate(State.PASSED, state);
    }

    /** True if the pod is ready, and its containers have run long enough without a recent failure of liveness. */
    private static boolean isProven(ApiPod pod) {
        return pod.isReady()
                && !failsLiveness(pod)
                && pod.statuses().stream()
                        .allMatch(each -> hasLasted(pod, each) && hasTriedLiveness(pod, text(each, "name")));
    }

    /** True if a liveness probe has failed recently. A container stays ready meanwhile, and during its grace period. */
    private static boolean failsLiveness(ApiPod pod) {
        return pod.statuses().stream()
                .map(status -> liveness(pod, text(status, "name")))
                .anyMatch(probe -> !probe.failures()
                        .since(pod.now().minus(twoTries(probe)).minus(MIN_RUN))
                        .isEmpty());
    }

    /**
     * True if the liveness probe has had time to fail, or there is none. The probe begins after its delay and after the
     * startup probe. If the kubelet may be dropping Events, only a restart shows its failure.
     */
    private static boolean hasTriedLiveness(ApiPod pod, String container) {
        Probe probe = liveness(pod, container);
        Instant startedAt = pod.specOf(container).has("startupProbe") ? pod.readySince() : pod.runningSince(container);
        boolean hasAllEvents = pod.events().isReadable() && pod.events().occurrences() < MANY_EVENTS;
        Duration watch = hasAllEvents
                ? twoTries(probe)
                        .plusSeconds(probe.spec().path("initialDelaySeconds").asInt(0))
                : probe.times()
                        .latestFirstFailure()
                        .plusSeconds(
                                pod.spec().path("terminationGracePeriodSeconds").asInt(0));
        return !probe.exists() || pod.isOlder(startedAt, Collections.min(List.of(watch, LONGEST_WATCH)));
    }

    private static Probe liveness(ApiPod pod, String container) {
        return Probe.of("liveness", pod.specOf(container), pod.events().ofContainer(container));
    }

    private static Duration twoTries(Probe probe) {
        return Duration.ofSeconds(2L * probe.spec().path("periodSeconds").asInt(10));
    }

    /** True unless the container runs and is too young. After a short run, it must last twice as long as that run. */
    private static boolean hasLasted(ApiPod pod, JsonNode status) {
        Instant startedAt = Api.time(status.at("/state/running"), "startedAt");
        Duration lastRun = lastRun(status);
        boolean hasProbe = pod.specOf(text(status, "name")).has("readinessProbe");
        return startedAt == null
                || (pod.isOlder(startedAt, hasProbe ? MIN_RUN : MIN_RUN_WITHOUT_PROBE)
                        && (lastRun.compareTo(LONG_RUN) >= 0 || pod.isOlder(startedAt, lastRun.multipliedBy(2))));
    }

    /** Returns why this problem of a pod is final. A lack of nodes never is, because an autoscaler may add one. */
    private static Optional<String> podFailure(Problem problem, ApiPod pod, Dependencies dependencies) {
        Cause cause = problem.cause();
        String container = String.valueOf(problem.container());
        if (cause.is(Cause.Kind.VOLUME_OF_OLD_POD)) {
            return Optional.of("it waits for the volume of an old pod");
        }
        if (cause.is(Cause.Kind.MISSING_VOLUME_SOURCE) && cannotMount(pod) && !dependencies.isBeingInstalled(pod)) {
            return Optional.of("the Secret or ConfigMap of a volume does not exist");
        }
        boolean mayGetSecret =
                cause.detail().equals("CreateContainerConfigError") && dependencies.isBeingInstalled(pod);
        if (cause.is(Cause.Kind.CONTAINER_WAITS)
                && !mayGetSecret
                && pod.parsed().lifecycle().unready().stream()
                        .anyMatch(each -> each.container().equals(container) && cannotStart(pod, each))) {
            return Optional.of("container " + container + " has " + cause.detail());
        }
        return problem.time() != null && keepsCrashing(pod, pod.statusOf(container), dependencies)
                ? Optional.of("container " + container + " keeps crashing")
                : Optional.empty();
    }

    private static boolean cannotMount(ApiPod pod) {
        return pod.events()
                .withReason("FailedMount")
                .newest()
                .filter(last -> last.last().isAfter(last.first().plus(RETRY_TIME)))
                .isPresent();
    }

    private static boolean keepsCrashing(ApiPod pod, JsonNode status, Dependencies dependencies) {
        JsonNode exit = ApiPod.lastExit(status);
        boolean runs = status.path("state").has("running");
        int crashes = status.path("restartCount").asInt(0) + (runs ? 0 : 1);
        Instant endedAt = Api.time(exit, "finishedAt");
        if (crashes < 2 || endedAt == null || lastRun(status).compareTo(LONG_RUN) >= 0) {
            return false;
        }
        if (text(exit, "reason").equals("OOMKilled") && !(runs && hasLasted(pod, status))) {
            return true;
        }
        // An init container is ready when it has completed.
        boolean isDown = !status.path("ready").asBoolean(false) && !pod.isOlder(endedAt, LONG_RUN);
        boolean hasGotFurther = runs
                && pod.isOlder(
                        Api.time(status.at("/state/running"), "startedAt", pod.now()),
                        lastRun(status).multipliedBy(2));
        boolean hasHadThirdTry = (crashes > 2 && !runs) || pod.isOlder(endedAt, THIRD_TRY);
        return isDown && !hasGotFurther && hasHadThirdTry && !dependencies.mayExplain(pod, exit);
    }

    /** True if the container's error is final. The status keeps an error during the next pull, which may succeed. */
    private static boolean cannotStart(ApiPod pod, Unready container) {
        String reason = String.valueOf(container.waiting());
        Events events = pod.events().ofContainer(container.container());
        Events errors = events.withReason("Failed");
        Instant since = errors.all().stream()
                .map(Event::first)
                .min(Comparator.naturalOrder())
                .orElse(container.since());
        boolean isPulling = events.withReason("Pulling")
                .newest()
                .filter(pull -> errors.since(pull.last()).isEmpty())
                .isPresent();
        return HOPELESS_REASONS.contains(reason)
                || (RETRIED_REASONS.contains(reason) && pod.isOlder(since, RETRY_TIME) && !isPulling);
    }

    private static Optional<String> workloadFailure(
            List<Problem> ofWorkload, Rollout rollout, List<ApiPod> newPods, Instant now) {
        JsonNode json = rollout.workload().json();
        if (ofWorkload.stream().anyMatch(each -> each.cause().is(Cause.Kind.PROGRESS_DEADLINE))) {
            return Optional.of("its progress deadline has passed");
        }
        // A terminating pod still counts against a quota.
        boolean isRefused = ofWorkload.stream().anyMatch(WorkloadProblems.PODS_NOT_CREATED::matches)
                && Api.time(Api.condition(json, "ReplicaFailure", "True"), "lastTransitionTime", now)
                        .plus(RETRY_TIME)
                        .isBefore(now)
                && newPods.isEmpty()
                && rollout.pods().stream().noneMatch(ApiPod::isDeleted);
        return isRefused ? Optional.of("the API server refuses its pods") : Optional.empty();
    }
}
