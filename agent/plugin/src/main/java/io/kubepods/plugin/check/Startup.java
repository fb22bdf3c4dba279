package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Acceptance;
import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Quote;
import io.kubepods.diagnosis.problems.checks.NotRunning;
import io.kubepods.diagnosis.problems.checks.host.CgroupDrivers;
import io.kubepods.diagnosis.problems.checks.termination.Failed;
import io.kubepods.model.kubelet.Unready;
import io.kubepods.plugin.check.start.StartFailures;
import io.kubepods.plugin.check.workload.OldPods;
import io.kubepods.plugin.check.workload.Rollout;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import io.kubepods.plugin.objects.Kubectl;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Says why the containers of a pod on a node have not started. */
public final class Startup implements PodCheck {
    static final Kind NOT_STARTED = new Kind(
            NotRunning.NOT_STARTED,
            Check.Scope.POD,
            "A container cannot start because of its image, its configuration, a volume or the pod's sandbox. It is also reported if the pod's setup takes two minutes, an init container takes five minutes, or a sidecar's start takes one minute.",
            "Fix what the kubelet's message says. The kubelet keeps trying.");
    public static final Kind STARTING = new Kind(
            "starting",
            Check.Scope.POD,
            "The pod is starting, and has not taken too long yet. This is only a note.",
            "Wait.");

    /** How long the setup may fail unreported. A first failure to mount a volume or create the sandbox is common. */
    private static final Duration FIRST_RETRIES = Duration.ofSeconds(15);

    static final Duration LONG_INIT = Duration.ofMinutes(1);
    private static final Duration LONG_MIGRATION = Duration.ofMinutes(5);
    private static final Duration LONG_ADMISSION = Duration.ofMinutes(1);
    private static final int FAILED_SEVERITY = 70;
    static final int SLOW_SEVERITY = 40;
    /** runc says this with the driver systemd, if the kubelet uses cgroupfs (libcontainer/specconv/spec_linux.go). */
    private static final String NOT_A_SLICE = "expected cgroupsPath to be of format";

    @Override
    public List<Kind> kinds() {
        return List.of(NOT_STARTED, STARTING);
    }

    @Override
    public Stream<Problem> run(KnownPod pod) {
        Set<String> terminated = pod.known().stream()
                .filter(each -> each.time() != null)
                .flatMap(each -> Stream.ofNullable(each.container()))
                .collect(Collectors.toSet());
        return pod.shouldRunOnNode() ? problems(pod.api(), terminated).stream() : Stream.empty();
    }

    /** Adds to a new pod's problems if an old pod of its rollout is in the way. */
    static void addOldPods(KnownPod pod, List<Problem> problems) {
        Rollout rollout = pod.related().rollout();
        if (rollout != null) {
            OldPods old = new OldPods(rollout, pod.api());
            problems.replaceAll(each ->
                    NOT_STARTED.matches(each) || Scheduling.UNSCHEDULABLE.matches(each) ? old.addToWait(each) : each);
            problems.replaceAll(each -> each.id().equals(Failed.ID) ? old.addToCrash(each) : each);
        }
    }

    /** Reports CrashLoopBackOff if no problem is known, because the exit is missing, or looks harmless or over. */
    static void addBackOffs(KnownPod pod, List<Problem> problems) {
        if (!pod.shouldRunOnNode()
                || !problems.stream().allMatch(Problem::isNote)
                || !pod.api().parsed().accepted().isEmpty()) {
            return;
        }
        pod.api().statuses().stream()
                .filter(status -> text(status.at("/state/waiting"), "reason").equals("CrashLoopBackOff"))
                .map(status -> text(status, "name"))
                .forEach(name -> problems.add(NOT_STARTED
                        .problem(FAILED_SEVERITY, "is in CrashLoopBackOff, and the cause is not known")
                        .container(name, null)
                        .fix("Read its last log.")
                        .lookup(Kubectl.logs(pod.api().ref(), name, /* isPrevious= */ true))
                        .build()));
    }

    /** Returns why containers have not started. {@code terminated} names those with a known termination. */
    private static List<Problem> problems(ApiPod pod, Set<String> terminated) {
        List<Problem> found = new ArrayList<>();
        List<Unready> creating = new ArrayList<>();
        for (Unready container : pod.parsed().lifecycle().unready()) {
            String reason = container.waiting();
            if (reason == null
                    || (container.waitsAfterEnd()
                            && terminated.contains(container.container())
                            && !Acceptance.includesEnd(pod.parsed().accepted()))) {
                continue;
            }
            if (container.dueAt().isAfter(container.since())) { // the kubelet is given time for this state
                creating.add(container);
            } else {
                found.add(cannotStart(pod, container, reason));
            }
        }
        if (found.isEmpty() && !creating.isEmpty()) {
            found.add(inSetup(pod, creating.getFirst()));
        }
        objects(pod.status(), "initContainerStatuses")
                .forEach(init -> runningInit(pod, init).ifPresent(found::add));
        if (pod.statuses().isEmpty() && text(pod.status(), "phase").equals("Pending")) {
            found.add(notAdmitted(pod));
        }
        return found;
    }

    private static Problem cannotStart(ApiPod pod, Unready container, String reason) {
        String message =
                pod.statusOf(container.container()).at("/state/waiting/message").asString("");
        // The status of a back-off may lack the error. Events such as "Error: ErrImagePull" only repeat the reason.
        Events errors = pod.events()
                .ofContainer(container.container())
                .withReason("Failed", "InspectFailed")
                .since(container.since())
                .where(event -> !event.message().matches("Error: \\w+"));
        boolean isQuoted = errors.newest()
                .filter(event -> message.contains(
                        event.message().replaceFirst("^(Error|Failed to \\w+ image \"[^\"]*\"): ", "")))
                .isPresent();
        return NOT_STARTED
                .problem(FAILED_SEVERITY, "not started for " + pod.since(container.since()) + ": " + reason)
                .container(container.container(), null)
                .cause(new Cause(Cause.Kind.CONTAINER_WAITS, reason))
                .evidence(Api.says(message))
                .evidence(isQuoted ? Quote.NONE : errors.quote(pod.now()))
                .fix(StartFailures.fix(
                        pod,
                        reason,
                        message + errors.newest().map(Event::message).orElse("")))
                .build();
    }

    /** Explains the state ContainerCreating, in which the kubelet sets up volumes, the sandbox and the image. */
    private static Problem inSetup(ApiPod pod, Unready container) {
        String waited = "not started for " + pod.since(container.since());
        Events events = pod.events().since(container.since());
        Instant lastProgressAt = events.withReason("Pulling", "Pulled", "Created", "Started", "SuccessfulAttachVolume")
                .newest()
                .map(Event::last)
                .orElse(Instant.MIN);
        Events obstacles = events.where(
                event -> event.isWarning() && event.last().isAfter(lastProgressAt) && Warnings.blocksSetup(event));
        Event obstacle = obstacles.newest().orElse(null);
        if (obstacle != null && pod.isOlder(container.since(), FIRST_RETRIES)) {
            return blockedSetup(pod, waited, obstacle, obstacles);
        }
        if (!container.isOverdue(pod.now())) {
            return STARTING.note("starting for " + pod.since(container.since()))
                    .evidence(events.quote(pod.now()))
                    .build();
        }
        Events ownership = events.withReason("VolumePermissionChangeInProgress").since(lastProgressAt);
        if (!ownership.isEmpty()) {
            return NOT_STARTED
                    .problem(SLOW_SEVERITY, waited + ": the kubelet changes the owner of each file in its volume")
                    .evidence(ownership.quote(pod.now()))
                    .fix(
                            "Let it finish. For the next start, set fsGroupChangePolicy: OnRootMismatch in the pod's securityContext.")
                    .build();
        }
        boolean isInHook = pod.specOf(container.container()).path("lifecycle").has("postStart")
                && !events.ofContainer(container.container())
                        .withReason("Started")
                        .isEmpty();
        return NOT_STARTED
                .problem(SLOW_SEVERITY, waited + ": " + container.waiting())
                .evidence(events.quote(pod.now()))
                .suspicion(isInHook ? "The postStart hook of " + container.container() + " has not returned." : null)
                .fix(
                        isInHook
                                ? "Let the hook end sooner."
                                : "A large image can take this long. Otherwise read the kubelet's log.")
                .build();
    }

    private static Problem blockedSetup(ApiPod pod, String waited, Event newest, Events obstacles) {
        Problem.Builder problem = NOT_STARTED.problem(FAILED_SEVERITY, waited + ": " + newest.reason());
        // The newest Event may only say that a wait has timed out, so two are quoted.
        obstacles.all().stream().limit(2).forEach(each -> problem.evidence(each.quote(pod.now())));
        if (newest.message().contains(NOT_A_SLICE)) {
            return problem.title(waited + ": " + CgroupDrivers.CAUSE)
                    .fix(
                            "The runtime uses the driver systemd, so set cgroupDriver: systemd in the kubelet's configuration.")
                    .fixedBy(Problem.OPERATOR)
                    .build();
        }
        JsonNode main = pod.spec().at("/containers/0");
        if (StartFailures.describeIfLimitTooLow(problem, newest.message(), main)) {
            return problem.container(text(main, "name"), null).build();
        }
        boolean lacksSource = newest.reason().equals("FailedMount")
                && newest.message().matches(".*(secret|configmap) \\S+ not found");
        return problem.cause(lacksSource ? Cause.of(Cause.Kind.MISSING_VOLUME_SOURCE) : Cause.UNKNOWN)
                .fix(StartFailures.fix(pod, newest.reason(), newest.message()))
                .build();
    }

    /** Returns a note for a running init container, or a problem after five minutes; empty for a sidecar. */
    private static Optional<Problem> runningInit(ApiPod pod, JsonNode status) {
        String name = text(status, "name");
        Instant startedAt = Api.time(status.at("/state/running"), "startedAt");
        if (startedAt == null || text(pod.specOf(name), "restartPolicy").equals("Always")) {
            return Optional.empty();
        }
        String title = "this init container has been running for " + pod.since(startedAt);
        Problem.Builder problem = STARTING.note(title);
        if (pod.isOlder(startedAt, LONG_INIT)) {
            problem = pod.isOlder(startedAt, LONG_MIGRATION)
                    ? NOT_STARTED.problem(SLOW_SEVERITY, title)
                    : problem.suspicion("It is still at work, or it waits for something.");
            problem.evidence("The pod's other containers start only when it has completed.")
                    .fix("If that is longer than usual, see what it waits for.")
                    .lookup(Kubectl.logs(pod.ref(), name, /* isPrevious= */ false));
        }
        return Optional.of(problem.container(name, null).build());
    }

    private static Problem notAdmitted(ApiPod pod) {
        Instant since =
                Api.time(Api.condition(pod.json(), "PodScheduled", "True"), "lastTransitionTime", pod.created());
        if (!pod.isOlder(since, LONG_ADMISSION)) {
            return STARTING.note("starting for " + pod.since(since)).build();
        }
        return NOT_STARTED
                .problem(FAILED_SEVERITY, "not started for " + pod.since(since) + ": no kubelet has reported on it")
                .evidence(Api.says(text(pod.status(), "message")))
                .fix("Check that the node " + pod.node() + " exists, and that its kubelet runs.")
                .fixedBy(Problem.OPERATOR)
                .build();
    }
}
