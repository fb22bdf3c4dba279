package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.diagnosis.problems.HumanUnits.duration;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Quote;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.diagnosis.problems.checks.Restarted;
import io.kubepods.diagnosis.problems.checks.limits.SharedMemoryFull;
import io.kubepods.diagnosis.problems.checks.storage.StorageFixes;
import io.kubepods.diagnosis.problems.checks.termination.ExitCodes;
import io.kubepods.diagnosis.problems.checks.termination.Failed;
import io.kubepods.diagnosis.problems.checks.termination.ProbeFailed;
import io.kubepods.diagnosis.problems.checks.termination.Stopped;
import io.kubepods.diagnosis.problems.checks.termination.Terminated;
import io.kubepods.model.kubelet.ContainerExit;
import io.kubepods.model.kubelet.Lifecycle;
import io.kubepods.plugin.check.log.LogEvidence;
import io.kubepods.plugin.check.probe.ProbeFix;
import io.kubepods.plugin.check.probe.ProbeKill;
import io.kubepods.plugin.check.start.StartFailures;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Described;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import io.kubepods.termination.TerminatedContainer;
import io.kubepods.termination.TerminationCause;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Proves or refutes the suspected cause of a termination with Events, and adds messages that only the plugin may show.
 * An instance is one run of a container.
 */
final class TerminationProofs {
    static final Kind HOOK_FAILED = new Kind(
                    "hook_failed",
                    Check.Scope.POD,
                    "The kubelet killed the container, because its `postStart` hook failed.",
                    "Fix the hook. The kubelet's log has its output.")
            .with(Trait.KILLED_BY_KUBELET);

    /** The causes of a termination that may hide a SIGTERM from the kubelet. */
    private static final Set<TerminationCause> MAY_BE_SIGTERM =
            Set.of(TerminationCause.KILLED, TerminationCause.ERROR, TerminationCause.EXITED, TerminationCause.UNKNOWN);

    private static final int MAX_BOOT_SEVERITY = 30;
    private static final String HOOK_TITLE = "killed because its postStart hook failed";
    private static final Pattern PLANNED_RESTART = Pattern.compile("definition changed|resize requires restart");

    /** How late the kubelet's Events can be for an exit that the status never shows, because it was noticed late. */
    private static final Duration LATE_NOTICE = Duration.ofSeconds(30);

    private static final Pattern NO_PROGRAM = Pattern.compile("exec: \"|executable file");
    private static final Pattern NO_SPACE = Pattern.compile("No space left on device|[Bb]us error");
    private static final Pattern SHARED_MEMORY = Pattern.compile("/dev/shm|shared memory");

    private final @Nullable ApiPod pod;
    private final Events all;
    private final Described node;
    private final Activity activity;
    private final Instant now;
    private final Set<String> notChecked;

    /**
     * Prepares the proofs for the terminations of all pods with one name.
     *
     * @param pod the pod that has this name now; null if there is none
     * @param all the Events of all pods with this name
     * @param notChecked receives the questions that Events cannot decide
     */
    TerminationProofs(
            @Nullable ApiPod pod, Events all, Described node, Activity activity, Instant now, Set<String> notChecked) {
        this.pod = pod;
        this.all = all;
        this.node = node;
        this.activity = activity;
        this.now = now;
        this.notChecked = notChecked;
    }

    /** Returns the termination's problem, corrected by Events and completed from the pod's status. */
    Problem judge(ObservedTermination end) {
        String uid = end.facts().podUid();
        ApiPod samePod = pod != null && pod.parsed().uid().equals(uid) ? pod : null;
        Events events = samePod == null ? all.about(uid) : samePod.events();
        TerminatedContainer instance = end.instance();
        Problem.Builder problem =
                instance == null ? ofWholePod(end, events) : ofInstance(end, instance, samePod, events);
        if (samePod != null) {
            end.facts().containers().forEach(each -> addStatus(problem, samePod, each));
            if (instance != null
                    && instance.killer() == null
                    && MAY_BE_SIGTERM.contains(end.facts().cause())) {
                addExitCode(problem, samePod, instance);
                addSharedMemory(problem, samePod, instance);
            }
        }
        if (isOfEarlierPod(end)) {
            problem.addToTitle(", in an earlier pod of this name");
        }
        return problem.build();
    }

    boolean isOfEarlierPod(ObservedTermination end) {
        String uid = end.facts().podUid();
        return pod != null && !uid.isEmpty() && !pod.parsed().uid().equals(uid);
    }

    private Problem.Builder ofInstance(
            ObservedTermination end, TerminatedContainer instance, @Nullable ApiPod samePod, Events events) {
        Optional<Problem.Builder> boot = TerminatedContainer.NODE_RESTART.equals(instance.stoppedFor())
                ? Optional.empty()
                : ExitHints.nodeRestart(instance, end.facts().time(), node, events, now);
        if (instance.killer() != null && instance.killer().isProven()) {
            return end.problem().toBuilder();
        }
        if (boot.isPresent()) {
            return withCause(end, instance, boot.get())
                    .severity(Math.min(end.problem().severity(), MAX_BOOT_SEVERITY));
        }
        if (instance.stoppedFor() != null) {
            return ofStopped(end, instance, events);
        }
        if (MAY_BE_SIGTERM.contains(end.facts().cause()) && instance.gracePeriodSeconds() == null) {
            JsonNode spec = samePod == null ? MissingNode.getInstance() : samePod.specOf(instance.container());
            return ofExit(end, instance, spec, events);
        }
        return end.problem().toBuilder();
    }

    /** Adds the details of a preemption, an eviction or an exceeded deadline. */
    private Problem.Builder ofWholePod(ObservedTermination end, Events events) {
        Problem.Builder problem = end.problem().toBuilder();
        Lifecycle.Disruption disruption = end.facts().disruption();
        if (end.facts().cause() == TerminationCause.PREEMPTED) {
            Event event = events.withReason("Preempted", "Preempting").newest().orElse(null);
            if (event == null) {
                notChecked.add("which pod preempted it ("
                        + (events.isReadable() ? "no Event names it" : "Events cannot be listed") + ")");
                return problem;
            }
            problem.evidence(event.quote(now));
            return event.related().isEmpty()
                    ? problem
                    : problem.title("preempted by the pod " + event.related() + ", which has a higher priority");
        }
        if (end.facts().cause() == TerminationCause.EVICTED && disruption != null) {
            Quote event = disruption.message().isEmpty()
                    ? events.withReason("Evicted").quote(now)
                    : Quote.NONE;
            if (pod != null) {
                StorageFixes.afterEviction(
                        problem, disruption.message() + event, pod.parsed().storage());
            }
            return problem.evidence(event);
        }
        if (disruption != null && disruption.reason().equals("DeadlineExceeded")) {
            String seconds = pod == null ? "" : text(pod.spec(), "activeDeadlineSeconds");
            return problem.id(WorkloadProblems.DEADLINE_EXCEEDED.id())
                    .evidence(seconds.isEmpty() ? "" : "Its activeDeadlineSeconds is " + seconds + ".");
        }
        return problem;
    }

    /** Quotes the Event for an instance that is known to be stopped for its postStart hook or its sandbox. */
    private Problem.Builder ofStopped(ObservedTermination end, TerminatedContainer instance, Events events) {
        Problem.Builder problem = end.problem().toBuilder();
        if (TerminatedContainer.POST_START_HOOK.equals(instance.stoppedFor())) {
            Events hooks = events.ofContainer(instance.container()).withReason("FailedPostStartHook");
            return problem.id(HOOK_FAILED.id())
                    .title(HOOK_TITLE)
                    .cause(Cause.UNKNOWN)
                    .evidence(hooks.quote(now));
        }
        return problem.evidence(events.withReason("SandboxChanged").quote(now));
    }

    /** Searches Events for why the kubelet stopped the instance: a probe, a hook, a changed spec or the sandbox. */
    private Problem.Builder ofExit(
            ObservedTermination end, TerminatedContainer instance, JsonNode spec, Events events) {
        Problem problem = end.problem();
        Instant endedAt = end.facts().time();
        Instant startedAt = instance.startedAt();
        if (startedAt == null || (instance.exit() != null && instance.exit().isStartError())) {
            return problem.toBuilder();
        }
        ProbeKill probe = new ProbeKill(instance.container(), spec, events, startedAt, endedAt);
        ProbeFix.Seen seen = activity.seen(instance.containerId(), problem.before(), pod);
        Event kill = probe.proof().orElse(null);
        if (kill != null) {
            return withCause(end, instance, probe.problem(kill, "killed", seen, now))
                    .count(kill.last().isAfter(endedAt) ? problem.count() : Math.max(problem.count(), kill.count()));
        }
        Events hooks = events.ofContainer(instance.container())
                .withReason("FailedPostStartHook")
                .where(event -> event.occurred(startedAt, endedAt)
                        || (events.mayBeRateLimited() && mayHaveFailedHook(spec, startedAt, endedAt)));
        if (!hooks.isEmpty()) {
            Problem.Builder failedHook = HOOK_FAILED
                    .problem(0, HOOK_TITLE)
                    .evidence(hooks.quote(now))
                    .fix("Fix the hook. Kubernetes keeps its output out of Events; the kubelet's log has it.");
            return withCause(end, instance, failedHook);
        }
        boolean isLost = instance.exit() == null || instance.exit().isLost();
        Instant noticedBy = endedAt.plus(isLost ? LATE_NOTICE : Duration.ofSeconds(1));
        Events during = events.where(event -> event.occurred(startedAt.plusSeconds(1), noticedBy));
        Events planned = during.ofContainer(instance.container())
                .withReason("Killing")
                .where(event -> PLANNED_RESTART.matcher(event.message()).find());
        if (!planned.isEmpty()) {
            return Problem.titled("restarted because its spec changed")
                    .id(Restarted.ID)
                    .container(problem.container(), problem.containerId())
                    .evidence(planned.quote(now));
        }
        if (instance.killer() != null) { // the agent suspects something on the node, such as systemd-oomd
            return problem.toBuilder()
                    .evidence(during.withReason("SandboxChanged").quote(now));
        }
        Events sandbox = during.withReason("SandboxChanged");
        // Without a Killing Event, the container may have exited by itself just before its sandbox.
        if (!sandbox.isEmpty()
                && !during.ofContainer(instance.container())
                        .withReason("Killing")
                        .isEmpty()) {
            return withCause(end, instance, Stopped.sandboxLost().id(Stopped.ID))
                    .evidence(sandbox.quote(now));
        }
        Problem.Builder likely = likelyProbeKill(end, instance, probe, seen);
        if (likely != null) {
            return likely;
        }
        return (isTooEarly(end, instance) ? provisional(end) : unproven(end, instance, probe))
                .evidence(sandbox.quote(now));
    }

    /** Returns a suspected kill for a probe whose own Event is missing; null if no other Event suggests one. */
    private Problem.@Nullable Builder likelyProbeKill(
            ObservedTermination end, TerminatedContainer instance, ProbeKill probe, ProbeFix.Seen seen) {
        Event otherKill = probe.killOfOtherInstance().orElse(null);
        if (otherKill != null) {
            return withCause(end, instance, probe.problem(otherKill, "probably killed", seen, now))
                    .suspicion(
                            "The kubelet has killed it for this probe at other times. No Event shows the time of this end, because Kubernetes merges repeated Events.");
        }
        Event failures = probe.failuresWithoutKill(now).orElse(null);
        if (failures != null) {
            return withCause(end, instance, probe.problem(failures, "probably killed", seen, now))
                    .suspicion(
                            "The probe has failed often enough for a kill. The Event of the kill may have expired, or the kubelet has dropped it.");
        }
        return null;
    }

    /** Returns true for a postStart hook and a short run. A hook that fails at once leaves only the grace period. */
    private boolean mayHaveFailedHook(JsonNode spec, Instant startedAt, Instant endedAt) {
        long graceSeconds = pod == null
                ? 0
                : pod.spec().path("terminationGracePeriodSeconds").asInt(Lifecycle.DEFAULT_GRACE_SECONDS);
        return spec.path("lifecycle").has("postStart")
                && Duration.between(startedAt, endedAt).toSeconds() <= graceSeconds + 5;
    }

    /**
     * Returns true if the instance has just exited with 0 or 143, and no agent has recorded that. The kubelet may have
     * stopped it, and the Event may still come.
     */
    private boolean isTooEarly(ObservedTermination end, TerminatedContainer instance) {
        ContainerExit exit = instance.exit();
        return !end.isRecorded()
                && exit != null
                && (exit.code() == 0 || exit.code() == ContainerExit.SIGTERM)
                && end.facts().time().plus(ProbeKill.LATE_EVENTS).isAfter(now);
    }

    private static Problem.Builder provisional(ObservedTermination end) {
        Problem problem = end.problem();
        return Problem.titled("ended, and the cause is not known yet")
                .id(Terminated.ID)
                .container(problem.container(), problem.containerId())
                .time(problem.time())
                .evidence("The kubelet may have stopped it. Ask again in a few seconds.");
    }

    /** Drops the agent's suspicion of a probe if Events refute it. If they cannot, lists that as not checked. */
    private Problem.Builder unproven(ObservedTermination end, TerminatedContainer instance, ProbeKill probe) {
        String id = end.problem().id();
        boolean isSuspected = id.equals(ProbeKill.ID)
                || (id.equals(Failed.ID)
                        && ProbeFailed.mayExplainError(instance, end.problem().before()));
        String doubt = probe.doubt(now);
        if (doubt == null && isSuspected) {
            return end.withoutProbe().toBuilder().evidence("No Event says that the kubelet killed it for a probe.");
        }
        if (doubt != null && (isSuspected || probe.isPossible())) {
            notChecked.add("whether a probe ended container " + probe.container() + " (" + doubt + ")");
        }
        return end.problem().toBuilder();
    }

    /** Completes the problem of a newly found cause with the termination's container, time, count and severity. */
    private static Problem.Builder withCause(
            ObservedTermination end, TerminatedContainer instance, Problem.Builder cause) {
        Problem old = end.problem();
        ContainerExit exit = instance.exit();
        Instant startedAt = Objects.requireNonNull(instance.startedAt());
        String code = exit == null || exit.isLost() ? "" : " with exit code " + exit.code();
        return cause.severity(old.isNote() ? 0 : Math.max(old.severity(), ProbeKill.SEVERITY / 2))
                .container(old.container(), old.containerId())
                .evidence("It ended" + code + " after "
                        + duration(Duration.between(startedAt, end.facts().time())) + ".")
                .time(old.time())
                .count(old.count())
                .before(old.before());
    }

    /** Suspects a full /dev/shm, which programs report like a full disk. Runtimes give it 64 MiB at any limit. */
    private static void addSharedMemory(Problem.Builder problem, ApiPod pod, TerminatedContainer instance) {
        String message = text(pod.terminated(instance.containerId()), "message");
        boolean isMounted = objects(pod.specOf(instance.container()), "volumeMounts")
                .anyMatch(mount -> text(mount, "mountPath").startsWith("/dev/shm"));
        if (!isMounted
                && NO_SPACE.matcher(message).find()
                && SHARED_MEMORY.matcher(message).find()) {
            problem.suspicion("/dev/shm is full. It has only 64Mi, whatever the memory limit is.")
                    .fix(SharedMemoryFull.FIX, SharedMemoryFull.EDIT);
        }
    }

    private static void addExitCode(Problem.Builder problem, ApiPod pod, TerminatedContainer instance) {
        ContainerExit exit = instance.exit();
        Problem plain = problem.build();
        if (exit != null && plain.id().equals(Failed.ID) && !plain.hasSuspicion()) {
            // An agent that has measured its memory has already judged the heap.
            ExitCodes.explain(
                    problem,
                    exit.code(),
                    ExitHints.runtime(pod.specOf(instance.container())),
                    /* mayHaveFilledHeap= */ instance.memory() == null ? null : false);
        }
    }

    /**
     * Quotes the runtime's error, unless the spec has the whole command line in one string. The error would then repeat
     * that line, with any secrets, as the program that was not found.
     */
    private static void addStartError(Problem.Builder problem, String message, JsonNode spec) {
        String program = spec.at(spec.has("command") ? "/command/0" : "/args/0")
                .asString("")
                .strip();
        String[] words = program.split("\\s", 2);
        if (words.length == 2
                && message.contains(words[0])
                && NO_PROGRAM.matcher(message).find()) {
            problem.evidence(
                            "The executable file was not found: its command has the program and the arguments in one string.")
                    .fix("Give each argument its own item in command or args, or run the line with sh -c.");
        } else {
            problem.evidence(Api.says(message));
            StartFailures.describeIfLimitTooLow(problem, message, spec);
        }
    }

    /** Adds the termination message from the pod's status, and why the container waits for its restart. */
    private static void addStatus(Problem.Builder problem, ApiPod pod, TerminatedContainer instance) {
        JsonNode terminated = pod.terminated(instance.containerId());
        ContainerExit exit = instance.exit();
        boolean isOfRuntime = exit != null && (exit.isStartError() || exit.isLost());
        if (isOfRuntime) {
            addStartError(problem, text(terminated, "message"), pod.specOf(instance.container()));
        } else if (!LogEvidence.hasLogInStatus(pod, instance.container())) {
            problem.evidence(Api.quote("Its termination message", text(terminated, "message")));
        }
        JsonNode status = pod.statusOf(instance.container());
        JsonNode waiting = status.at("/state/waiting");
        if (terminated.equals(status.at("/lastState/terminated")) && !terminated.isMissingNode()) {
            switch (text(waiting, "reason")) {
                case "CrashLoopBackOff" ->
                    problem.evidence("It is in CrashLoopBackOff: the kubelet waits longer before each restart.");
                case "PostStartHookError" -> problem.evidence(Api.says(text(waiting, "message")));
                default -> {}
            }
        }
    }
}
