package io.kubepods.plugin.answers;

import io.kubepods.diagnosis.Cause;
import io.kubepods.diagnosis.ObjectRef;
import io.kubepods.diagnosis.Problem;
import io.kubepods.diagnosis.Trait;
import io.kubepods.diagnosis.checks.ends.OomKilled;
import io.kubepods.plugin.check.PluginCatalogue;
import io.kubepods.plugin.check.probe.ProbeKill;
import io.kubepods.plugin.check.service.Backend;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.judge.Verdict;
import io.kubepods.plugin.judge.Verdicts;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Events;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the problems for an overview: the worst one of each pod, what a pod does to its node, and those of workloads and Services. */
final class Symptoms {
    private static final Duration LEAST_RECOVERY = Duration.ofMinutes(1);

    private static final Duration START = Duration.ofMinutes(10);

    /** A pod that has ended can stay in the API for weeks. */
    private static final Duration RECENT = Duration.ofHours(1);

    /**
     * @param workload the subject itself if it has none
     * @param node "" if it has none
     * @param isDown true if the workload has no ready pod
     */
    record Symptom(ObjectRef subject, ObjectRef workload, String node, Problem problem, boolean isDown) {}

    private final Snapshot snapshot;
    private final Set<ObjectRef> serving;
    private final List<Symptom> all = new ArrayList<>();
    private int recovered;

    Symptoms(Snapshot snapshot, Verdicts verdicts) {
        this.snapshot = snapshot;
        serving = snapshot.api().surroundings().services().backends().values().stream()
                .flatMap(Set::stream)
                .filter(each -> each.state() == Backend.State.READY)
                .map(Backend::workload)
                .collect(Collectors.toSet());
        verdicts.pods().forEach(this::addPod);
        verdicts.workloads().forEach(this::addWorkload);
    }

    List<Symptom> all() {
        return all;
    }

    int recovered() {
        return recovered;
    }

    private void addPod(Verdict verdict) {
        ApiPod pod = ApiPod.of(verdict.pod().json(), Events.UNREADABLE, snapshot.time())
                .orElse(null);
        List<Problem> problems = verdict.diagnosis().first().stream()
                .filter(each -> !each.isNote() || each.cause().is(Cause.Kind.SERVICE))
                .toList();
        List<Problem> lasting = problems.stream()
                .filter(each -> pod == null || !isOver(each, pod))
                .toList();
        recovered += lasting.isEmpty() && !problems.isEmpty() ? 1 : 0;
        ObjectRef workload = workloadOf(verdict.subject());
        boolean isDown = pod != null && !pod.hasEnded() && !pod.isDeleted() && !serving.contains(workload);
        Stream.concat(lasting.stream().limit(1), lasting.stream().filter(CauseGroups::harmsNode))
                .distinct()
                .forEach(problem -> all.add(
                        new Symptom(verdict.subject(), workload, verdict.pod().node(), problem, isDown)));
    }

    /** Only its name shows the workload of a deleted pod. */
    private ObjectRef workloadOf(ObjectRef pod) {
        Snapshot.Surroundings known = snapshot.api().surroundings();
        return Optional.ofNullable(known.workloadOfPod().get(pod.path()))
                .or(() -> known.services()
                        .in(pod.namespace())
                        .map(Backend::workload)
                        .filter(each -> mayOwn(each, pod))
                        .findFirst())
                .orElse(pod);
    }

    private static boolean mayOwn(ObjectRef workload, ObjectRef pod) {
        return workload.namespace().equals(pod.namespace())
                && pod.name().startsWith(workload.name())
                && new Target(pod.namespace(), "", workload.name()).mayHaveOwned(pod.name());
    }

    /** A lack of CPU or memory, or a probe that keeps killing, is not over just because the container runs again. */
    private static boolean isOver(Problem problem, ApiPod pod) {
        Instant endedAt = problem.time();
        if (endedAt == null) {
            return false;
        }
        if (pod.hasEnded()) {
            return pod.isOlder(endedAt, RECENT);
        }
        String container = String.valueOf(problem.container());
        boolean wasAtStart =
                pod.restarts() == 1 && endedAt.isBefore(pod.created().plus(START));
        Duration proof = wasAtStart
                ? Duration.ZERO
                : ApiPod.lastRun(pod.statusOf(container)).multipliedBy(2);
        boolean willReturn = problem.resource() != null
                || problem.id().equals(OomKilled.ID)
                || (problem.id().equals(ProbeKill.ID) && problem.count() > 1);
        return pod.isReady()
                && !willReturn
                && pod.isOlder(pod.runningSince(container), Collections.max(List.of(LEAST_RECOVERY, proof)));
    }

    private void addWorkload(Verdict verdict) {
        ObjectRef subject = verdict.subject();
        for (Problem problem : verdict.diagnosis().problems()) {
            boolean followsPods = PluginCatalogue.has(problem, Trait.FOLLOWS_PODS)
                    && all.stream().anyMatch(each -> each.workload.equals(subject) || mayOwn(subject, each.subject));
            if (!followsPods) {
                all.add(new Symptom(
                        subject,
                        subject,
                        "",
                        problem,
                        !serving.contains(subject) && !subject.kind().endsWith("Job") && !problem.hasSuspicion()));
            }
        }
    }
}
