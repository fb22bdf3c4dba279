package io.kubepods.plugin.check;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.diagnosis.problems.HumanUnits.ago;
import static io.kubepods.diagnosis.problems.HumanUnits.count;

import io.kubepods.agent.kubernetes.pods.PodReader;
import io.kubepods.diagnosis.problems.Acceptance;
import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.plugin.check.workload.AutoscalerProblems;
import io.kubepods.plugin.check.workload.HangingJob;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Event;
import io.kubepods.plugin.objects.Events;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Reads the problems of a workload from its conditions and Events. */
public final class WorkloadProblems {
    static final Kind DEADLINE_EXCEEDED = new Kind(
            "deadline_exceeded",
            Check.Scope.POD,
            "A Job or pod was stopped at its `activeDeadlineSeconds`.",
            "Raise the deadline, or find out why the work took longer.");
    public static final Kind WORKLOAD_FAILED = new Kind(
                    "workload_failed",
                    Check.Scope.POD,
                    "A Job has failed, or a CronJob cannot start its Jobs. Or a rollout has passed its progress deadline, or creates no pods.",
                    "Fix the problems of its pods, or the error in the controller's message.")
            .with(Trait.FOLLOWS_PODS);
    public static final Kind PODS_NOT_CREATED = new Kind(
            "pods_not_created",
            Check.Scope.POD,
            "A controller cannot create pods, for example because of a quota, an admission rule or a missing service account.",
            "Fix what the API server's refusal says. The controller keeps trying.");
    static final Kind WORKLOAD_IDLE = new Kind(
            "workload_idle",
            Check.Scope.POD,
            "The workload is suspended, paused, scaled to 0, or has nothing to run now. This is only a note.",
            "Nothing, if that is intended.");

    static final List<Kind> KINDS = List.of(
            DEADLINE_EXCEEDED,
            WORKLOAD_FAILED,
            PODS_NOT_CREATED,
            HangingJob.JOB_HANGS,
            AutoscalerProblems.NOT_SCALING,
            WORKLOAD_IDLE);

    private static final int FAILED_SEVERITY = 80;
    private static final int WAITING_SEVERITY = 40;
    private static final Duration LONG_RECREATE = Duration.ofMinutes(1);
    /** The longest time between two attempts of a controller to create a pod. */
    private static final Duration LONGEST_BACKOFF = Duration.ofMinutes(17);

    private static final Pattern QUOTA = Pattern.compile("exceeded quota: ([\\w.-]+), requested: ([\\w./-]+)");
    private static final Pattern ACCOUNT = Pattern.compile("serviceaccount \"([\\w.-]+)\" not found");

    private final Controller workload;
    private final JsonNode spec;
    private final JsonNode status;
    private final Events events;
    private final Instant now;
    private final List<Problem> found = new ArrayList<>();

    private WorkloadProblems(Controller workload, Events events, Instant now) {
        this.workload = workload;
        this.events = events.about(workload.uid());
        this.now = now;
        spec = workload.json().path("spec");
        status = workload.json().path("status");
    }

    /**
     * Returns problems and notes. Each title names the workload.
     *
     * @param dependents the Jobs of a CronJob, or the autoscalers of another workload
     */
    public static List<Problem> of(Controller workload, Events events, List<Controller> dependents, Instant now) {
        WorkloadProblems problems = new WorkloadProblems(workload, events, now);
        switch (workload.kind()) {
            case "Job" -> problems.checkJob();
            case "CronJob" -> problems.checkCronJob(dependents);
            case "DaemonSet" -> problems.checkDaemonSet();
            default -> {
                problems.checkReplicated();
                dependents.forEach(each -> AutoscalerProblems.of(each, now).ifPresent(problems.found::add));
            }
        }
        JsonNode ofPods = workload.kind().equals("CronJob") ? problems.spec.at("/jobTemplate/spec") : problems.spec;
        List<String> accepted = PodReader.accepted(ofPods.at("/template/metadata"));
        return problems.found.stream()
                .map(each -> Acceptance.apply(each, accepted))
                .toList();
    }

    /** Checks a Deployment, ReplicaSet or StatefulSet. */
    private void checkReplicated() {
        int wanted = spec.path("replicas").asInt(1);
        JsonNode failure = condition("ReplicaFailure", "True");
        JsonNode stalled = condition("Progressing", "False");
        String readyText = status.path("readyReplicas").asInt(0) + " of " + count(wanted, "pod") + " ready.";
        if (text(failure, "reason").equals("FailedCreate")) {
            addCannotCreate(text(failure, "message"), Api.says(text(failure, "message")), "It has " + readyText);
        } else if (workload.kind().equals("StatefulSet")
                && status.path("replicas").asInt(0) < wanted) {
            addRecentRefusal("It has " + readyText);
        } else if (!stalled.isMissingNode()) {
            add(WORKLOAD_FAILED
                    .problem(FAILED_SEVERITY, workload + " is stuck in its rollout")
                    .evidence(Api.quote(text(stalled, "reason"), text(stalled, "message")))
                    .evidence("It has " + readyText + " Pods with the new template: "
                            + status.path("updatedReplicas").asInt(0) + ".")
                    .fix("Fix the problems of its new pods, or go back to a revision that worked."));
        } else if (wanted > 0 && waitsForOldPods()) {
            add(WORKLOAD_FAILED
                    .problem(WAITING_SEVERITY, workload + " starts no new pod while an old one is left")
                    .evidence("Its strategy is Recreate. It has " + readyText)
                    .fix("Let the old pods end sooner: see their preStop hooks, grace period and node."));
        }
        if (text(stalled, "reason").equals("ProgressDeadlineExceeded")) {
            found.replaceAll(each -> each.toBuilder()
                    .cause(new Cause(Cause.Kind.PROGRESS_DEADLINE, each.cause().object(), ""))
                    .build());
        }
        if (wanted == 0) {
            addIdleNote("is scaled to 0");
        } else if (spec.path("paused").asBoolean(false)) {
            addIdleNote("is paused, so changes of its template are not rolled out");
        }
    }

    /**
     * Returns true if the strategy Recreate has waited a minute for old pods to terminate. The status does not count
     * terminating pods, and the new ReplicaSet is created only after they are gone.
     */
    private boolean waitsForOldPods() {
        return text(spec.path("strategy"), "type").equals("Recreate")
                && !spec.path("paused").asBoolean(false)
                && status.path("replicas").asInt(0) == 0
                && events.withReason("ScalingReplicaSet")
                        .newest()
                        .filter(event -> event.message().startsWith("Scaled down"))
                        .filter(event -> event.last().plus(LONG_RECREATE).isBefore(now))
                        .isPresent();
    }

    private void checkDaemonSet() {
        int wanted = status.path("desiredNumberScheduled").asInt(0);
        int existing = status.path("currentNumberScheduled").asInt(0);
        // The controller may not get to write the status while it cannot create pods.
        if (existing < wanted || !status.has("observedGeneration")) {
            addRecentRefusal(wanted == 0 ? "" : "It has pods on " + existing + " of " + count(wanted, "node") + ".");
        } else if (wanted == 0) {
            addIdleNote("matches no node: see its nodeSelector, affinity and tolerations");
        }
    }

    private void checkJob() {
        // FailureTarget comes first, and Failed when all pods have ended.
        JsonNode failed = condition("Failed", "True").isMissingNode()
                ? condition("FailureTarget", "True")
                : condition("Failed", "True");
        if (!failed.isMissingNode()) {
            add(failedJob(failed).time(Api.time(failed, "lastTransitionTime")));
        } else if (!condition("Complete", "True").isMissingNode()) {
            add(Completed.COMPLETED.note(workload + " completed " + ago(Api.time(status, "completionTime", now), now)));
        } else if (spec.path("suspend").asBoolean(false)) {
            addIdleNote("is suspended");
        } else {
            int parallelism = spec.path("parallelism").asInt(1);
            int left = spec.path("completions").asInt(parallelism)
                    - status.path("succeeded").asInt(0);
            if (status.path("active").asInt(0) < Math.min(parallelism, left)) {
                addRecentRefusal("");
            }
        }
    }

    private Problem.Builder failedJob(JsonNode failed) {
        String says = Api.says(text(failed, "message"));
        if (text(failed, "reason").equals("DeadlineExceeded")) {
            return DEADLINE_EXCEEDED
                    .problem(
                            FAILED_SEVERITY,
                            workload + " was stopped at its deadline of " + text(spec, "activeDeadlineSeconds") + " s")
                    .evidence(says)
                    .evidence(lastRefusal()
                            .map(event -> event.quote(now).sentence())
                            .orElse("Its controller deletes the pods that still run then."))
                    .fix("Raise its activeDeadlineSeconds, or find out why it took longer.");
        }
        return WORKLOAD_FAILED
                .problem(FAILED_SEVERITY, workload + " failed with " + text(failed, "reason"))
                .evidence(says)
                .evidence("Failed pods: " + status.path("failed").asInt(0) + ".")
                .evidence(exceededLimit(text(failed, "reason")))
                .fix("Fix what ended its pods, and create the Job again.");
    }

    private String exceededLimit(String reason) {
        return switch (reason) {
            case "BackoffLimitExceeded" ->
                "Its backoffLimit is " + spec.path("backoffLimit").asInt(6) + ".";
            case "FailedIndexes", "MaxFailedIndexesExceeded" ->
                "Failed indexes: " + text(status, "failedIndexes") + ". Its backoffLimitPerIndex is "
                        + text(spec, "backoffLimitPerIndex") + ".";
            default -> "";
        };
    }

    private void checkCronJob(List<Controller> jobs) {
        if (spec.path("suspend").asBoolean(false)) {
            addIdleNote("is suspended");
            return;
        }
        Instant lastRun = Api.time(status, "lastScheduleTime");
        Events sinceLastRun = lastRun == null ? events : events.since(lastRun.plusSeconds(1));
        Instant created = sinceLastRun
                .withReason("SuccessfulCreate")
                .newest()
                .map(Event::last)
                .orElse(Instant.MIN);
        Events obstacles = sinceLastRun
                .withReason("FailedCreate", "MissSchedule", "UnparseableSchedule", "InvalidSchedule", "UnknownTimeZone")
                .where(event -> event.last().isAfter(created));
        Optional<Problem> hanging = HangingJob.of(workload, jobs, now);
        if (hanging.isPresent()) {
            found.add(hanging.get());
        } else if (!obstacles.isEmpty()) {
            add(WORKLOAD_FAILED
                    .problem(FAILED_SEVERITY, workload + " has not started its Job")
                    .evidence(obstacles.quote(now))
                    .fix("Fix the error in this message."));
        } else if (status.path("active").isEmpty()) {
            addIdleNote("runs no Job now; its schedule is " + text(spec, "schedule"));
        } else if (!sinceLastRun.withReason("JobAlreadyActive").isEmpty()) {
            add(Warnings.WARNING
                    .note(workload + " skips runs")
                    .evidence(sinceLastRun.withReason("JobAlreadyActive").quote(now)));
        }
    }

    /** Adds a problem for a recent Event FailedCreate. StatefulSets, DaemonSets and Jobs have no such condition. */
    private void addRecentRefusal(String state) {
        lastRefusal()
                .filter(event -> event.last().plus(LONGEST_BACKOFF).isAfter(now))
                .ifPresent(event ->
                        addCannotCreate(event.message(), event.quote(now).sentence(), state));
    }

    /** Returns the newest FailedCreate, unless a pod was created in a later second. Both can happen in one second. */
    private Optional<Event> lastRefusal() {
        Instant created =
                events.withReason("SuccessfulCreate").newest().map(Event::last).orElse(Instant.MIN);
        return events.withReason("FailedCreate").since(created).newest();
    }

    private void addCannotCreate(String refusal, String quote, String state) {
        Problem.Builder problem = PODS_NOT_CREATED
                .problem(FAILED_SEVERITY, workload + " cannot create pods")
                .evidence(quote)
                .evidence(state);
        Matcher quota = QUOTA.matcher(refusal);
        Matcher account = ACCOUNT.matcher(refusal);
        if (quota.find()) {
            problem.cause(Cause.of(
                            Cause.Kind.QUOTA, new ObjectRef("ResourceQuota", workload.namespace(), quota.group(1))))
                    .fix("Raise " + quota.group(2) + " in the ResourceQuota " + quota.group(1)
                            + ", or let the namespace use less.");
        } else if (account.find()) {
            problem.fix("Create the ServiceAccount " + account.group(1) + ", or correct serviceAccountName.");
        } else {
            problem.fix("Change its template, or the policy that refuses it.");
        }
        add(problem.then("The controller keeps trying."));
    }

    private void addIdleNote(String why) {
        add(WORKLOAD_IDLE.note(workload + " " + why));
    }

    private JsonNode condition(String type, String value) {
        return Api.condition(workload.json(), type, value);
    }

    private void add(Problem.Builder problem) {
        found.add(problem.build());
    }
}
