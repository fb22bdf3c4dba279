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
    private static final Duration LEAST_RUN = Duration.ofSeconds(30);

    /** Such a container is ready before it crashes, and a busy kubelet can report the crash 20 s late. */
    private static final Duration LEAST_RUN_WITHOUT_PROBE = Duration.ofMinutes(1);

    /** The longest time that the gate waits for two runs of a liveness probe, after any startup probe. */
    private static final Duration LONGEST_WATCH = Duration.ofMinutes(3);

    /** A kubelet sends 25 about a pod, and the gate lists only those of probes. */
    private static final int MANY_EVENTS = 15;

    /** A run of this length ends the kubelet's back-off. */
    private static final Duration LONG_RUN = Duration.ofMinutes(10);

    /** A program that waits for its database often fails twice. So the third instance has this long after the second crash to get further. */
    private static final Duration THIRD_TRY = Duration.ofSeconds(45);

    /** A registry may fail for a moment, and a Secret may be created just after its pod. */
    private static final Duration RETRIES = Duration.ofSeconds(45);

    private static final Set<String> HOPELESS = Set.of("InvalidImageName", "ErrImageNeverPull");
    private static final Set<String> RETRIED =
            Set.of("ErrImagePull", "ImagePullBackOff", "CreateContainerConfigError", "CreateContainerError");

    public enum State {
        WAITING,
        PASSED,
        FAILED
    }

    /** @throws IllegalArgumentException if the workload does not roll out by itself */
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
                        .flatMap(problem -> failure(problem, pod, dependencies).stream())
                        .map(why -> "pod " + pod.parsed().name() + ": " + why))
                .findFirst()
                .or(() -> failure(
                        problems.getOrDefault(rollout.workload().ref(), List.of()), rollout, pods, snapshot.time()))
                .map(why -> new Gate(State.FAILED, current + " cannot become healthy (" + why + ")"))
                .orElseGet(() -> progress(rollout, current, pods));
    }

    private static Gate progress(Rollout rollout, Revision current, List<ApiPod> pods) {
        JsonNode spec = rollout.workload().json().path("spec");
        int kept = spec.at("/updateStrategy/rollingUpdate/partition").asInt(0);
        int wanted = Math.max(0, rollout.wantedPods() - kept);
        Duration minReady = Duration.ofSeconds(spec.path("minReadySeconds").asInt(0));
        long ready = pods.stream().filter(ApiPod::isReady).count();
        String state = current + " has " + ready + " of " + count(wanted, "pod") + " ready";
        if (ready < wanted) {
            boolean crashes = pods.stream().anyMatch(pod -> !pod.isReady() && pod.restarts() > 2);
            return new Gate(
                    State.WAITING,
                    state + (crashes ? "; a pod crashes, but may wait for something that was deployed with it" : ""));
        }
        if (rollout.oldPods().size() > kept) {
            return new Gate(State.WAITING, state + ", and old pods are left");
        }
        // A workload that grows always has a young pod. The older half shows that the template works.
        long proven = pods.stream().filter(Gate::isProven).count();
        long available = pods.stream()
                .filter(pod -> pod.isReady() && pod.isOlder(pod.readySince(), minReady))
                .filter(pod -> isProven(pod) || (pod.restarts() == 0 && !failsLiveness(pod)))
                .count();
        return available < wanted || 2 * proven < wanted
                ? new Gate(State.WAITING, state + "; checking that they stay up")
                : new Gate(State.PASSED, state);
    }

    private static boolean isProven(ApiPod pod) {
        return pod.isReady()
                && !failsLiveness(pod)
                && pod.statuses().stream()
                        .allMatch(each -> hasLasted(pod, each) && hasTriedLiveness(pod, text(each, "name")));
    }

    /** A container stays ready while its liveness probe fails, and during the grace period of the kill. */
    private static boolean failsLiveness(ApiPod pod) {
        return pod.statuses().stream()
                .map(status -> liveness(pod, text(status, "name")))
                .anyMatch(probe -> !probe.failures()
                        .since(pod.now().minus(twoTries(probe)).minus(LEAST_RUN))
                        .isEmpty());
    }

    /** The probe begins after its delay and after the startup probe. If the kubelet may be dropping Events, only a restart shows its failure. */
    private static boolean hasTriedLiveness(ApiPod pod, String container) {
        Probe probe = liveness(pod, container);
        Instant startedAt = pod.specOf(container).has("startupProbe") ? pod.readySince() : pod.runningSince(container);
        Duration watch = pod.events().isReadable() && pod.events().occurrences() < MANY_EVENTS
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

    /** After a crash, a container must run twice as long as it did before. */
    private static boolean hasLasted(ApiPod pod, JsonNode status) {
        Instant startedAt = Api.time(status.at("/state/running"), "startedAt");
        Duration lastRun = lastRun(status);
        boolean hasProbe = pod.specOf(text(status, "name")).has("readinessProbe");
        return startedAt == null
                || (pod.isOlder(startedAt, hasProbe ? LEAST_RUN : LEAST_RUN_WITHOUT_PROBE)
                        && (lastRun.compareTo(LONG_RUN) >= 0 || pod.isOlder(startedAt, lastRun.multipliedBy(2))));
    }

    /** A pod without a node is not among these, because an autoscaler may add one. */
    private static Optional<String> failure(Problem problem, ApiPod pod, Dependencies dependencies) {
        Cause cause = problem.cause();
        String container = String.valueOf(problem.container());
        if (cause.is(Cause.Kind.VOLUME_OF_OLD_POD)) {
            return Optional.of("it waits for the volume of an old pod");
        }
        if (cause.is(Cause.Kind.MISSING_VOLUME_SOURCE) && hasRetried(pod) && !dependencies.isBeingInstalled(pod)) {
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

    private static boolean hasRetried(ApiPod pod) {
        return pod.events()
                .withReason("FailedMount")
                .newest()
                .filter(last -> last.last().isAfter(last.first().plus(RETRIES)))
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
        return isDown
                && !hasGotFurther
                && ((crashes > 2 && !runs) || pod.isOlder(endedAt, THIRD_TRY))
                && !dependencies.mayExplain(pod, exit);
    }

    /** The status keeps its error while the next pull runs, which may succeed. */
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
        return HOPELESS.contains(reason) || (RETRIED.contains(reason) && pod.isOlder(since, RETRIES) && !isPulling);
    }

    private static Optional<String> failure(
            List<Problem> ofWorkload, Rollout rollout, List<ApiPod> newPods, Instant now) {
        JsonNode json = rollout.workload().json();
        if (ofWorkload.stream().anyMatch(each -> each.cause().is(Cause.Kind.PROGRESS_DEADLINE))) {
            return Optional.of("its progress deadline has passed");
        }
        // A terminating pod still counts against a quota.
        boolean isRefused = ofWorkload.stream().anyMatch(WorkloadProblems.PODS_NOT_CREATED::matches)
                && Api.time(Api.condition(json, "ReplicaFailure", "True"), "lastTransitionTime", now)
                        .plus(RETRIES)
                        .isBefore(now)
                && newPods.isEmpty()
                && rollout.pods().stream().noneMatch(ApiPod::isDeleted);
        return isRefused ? Optional.of("the API server refuses its pods") : Optional.empty();
    }
}
