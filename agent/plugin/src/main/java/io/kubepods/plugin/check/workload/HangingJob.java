package io.kubepods.plugin.check.workload;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.objects;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;
import static io.kubepods.diagnosis.problems.HumanUnits.ago;
import static io.kubepods.diagnosis.problems.HumanUnits.count;
import static io.kubepods.diagnosis.problems.HumanUnits.duration;

import io.kubepods.diagnosis.problems.Check;
import io.kubepods.diagnosis.problems.Check.Kind;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Step;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.plugin.objects.Api;
import io.kubepods.plugin.objects.Controller;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reports a CronJob whose Job does not end. */
public final class HangingJob {
    public static final Kind JOB_HANGS = new Kind(
                    "job_hangs",
                    Check.Scope.POD,
                    "A CronJob's Job is still running after three times as long as any earlier Job took. The plugin reports it when the third following run is due, or an hour after the first.",
                    "Delete the Job, and set `activeDeadlineSeconds` in the `jobTemplate`.")
            .with(Trait.FOLLOWS_PODS);

    private static final int SEVERITY = 60;
    private static final int MANY_RUNS = 3;
    private static final Duration LONG_OVERDUE = Duration.ofHours(1);

    /** A Job may take this multiple of the longest earlier one. Some always overrun their interval, with Forbid. */
    private static final int MAX_DURATION_FACTOR = 3;

    private HangingJob() {}

    /** Returns the problem if the oldest active Job has run far longer than earlier ones, and later runs are due. */
    public static Optional<Problem> of(Controller cronJob, List<Controller> jobs, Instant now) {
        Set<String> active = objects(cronJob.json().path("status"), "active")
                .map(each -> text(each, "name"))
                .collect(Collectors.toSet());
        Duration longestEarlier = jobs.stream()
                .flatMap(job -> Stream.ofNullable(Api.time(job.json().path("status"), "completionTime"))
                        .map(end -> Duration.between(created(job), end)))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        return jobs.stream()
                .filter(job -> active.contains(job.name())
                        && !job.json().at("/spec/suspend").asBoolean(false))
                .min(Comparator.comparing(HangingJob::created))
                .filter(job -> created(job)
                        .plus(longestEarlier.multipliedBy(MAX_DURATION_FACTOR))
                        .isBefore(now))
                .filter(job -> runsDueSince(cronJob, job, now) >= MANY_RUNS
                        || runsDueSince(cronJob, job, now.minus(LONG_OVERDUE)) > 0)
                .filter(job -> !longestEarlier.isZero()
                        || (forbidsOverlap(cronJob) && !job.json().path("spec").has("activeDeadlineSeconds")))
                .map(job -> problem(cronJob, job, longestEarlier, now));
    }

    private static Problem problem(Controller cronJob, Controller job, Duration longestEarlier, Instant now) {
        String title = forbidsOverlap(cronJob)
                ? " has skipped " + count(runsDueSince(cronJob, job, now), "run") + ", because its Job does not end"
                : " has a Job that does not end";
        return JOB_HANGS
                .problem(SEVERITY, cronJob + title)
                .evidence(job + " was created " + ago(created(job), now) + ".")
                .evidence(longestEarlier.isZero() ? "" : "Earlier Jobs took at most " + duration(longestEarlier) + ".")
                .evidence(
                        forbidsOverlap(cronJob)
                                ? "With concurrencyPolicy: Forbid, no other Job starts until it has ended."
                                : "")
                .fix(new Step.Delete(
                        (job.json().path("spec").has("activeDeadlineSeconds") ? "Lower" : "Set")
                                + " activeDeadlineSeconds in its jobTemplate, so that such a Job is stopped. If this one hangs, delete it:",
                        job.ref()))
                .build();
    }

    private static boolean forbidsOverlap(Controller cronJob) {
        return text(cronJob.json().path("spec"), "concurrencyPolicy").equals("Forbid");
    }

    private static long runsDueSince(Controller cronJob, Controller job, Instant until) {
        JsonNode spec = cronJob.json().path("spec");
        return CronSchedule.runs(text(spec, "schedule"), text(spec, "timeZone"), created(job), until)
                .orElse(0);
    }

    private static Instant created(Controller job) {
        return Api.time(job.json().path("metadata"), "creationTimestamp", Instant.EPOCH);
    }
}
