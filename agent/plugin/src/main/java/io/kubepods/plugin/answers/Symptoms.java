package io.kubepods.plugin.answers;

import io.kubepods.diagnosis.problems.Cause;
import io.kubepods.diagnosis.problems.ObjectRef;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Trait;
import io.kubepods.plugin.check.PluginCatalogue;
import io.kubepods.plugin.check.service.Backend;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.judge.Verdict;
import io.kubepods.plugin.judge.Verdicts;
import io.kubepods.plugin.objects.ApiPod;
import io.kubepods.plugin.objects.Events;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the problems for an overview: the worst one of each pod, what a pod does to its node, and those of workloads and Services. */
final class Symptoms {
    /**
     * One problem of a pod, workload or Service.
     *
     * @param workload the subject's workload; the subject itself if it has none
     * @param node "" if the subject has no node
     * @param isDown true if the workload has no ready pod
     */
    record Symptom(ObjectRef subject, ObjectRef workload, String node, Problem problem, boolean isDown) {}

    private final Snapshot snapshot;
    private final Set<ObjectRef> readyWorkloads;
    private final List<Symptom> all = new ArrayList<>();
    private int recoveredPods;

    Symptoms(Snapshot snapshot, Verdicts verdicts) {
        this.snapshot = snapshot;
        readyWorkloads = snapshot.api().surroundings().services().backends().values().stream()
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
        return recoveredPods;
    }

    private void addPod(Verdict verdict) {
        ApiPod pod = ApiPod.of(verdict.pod().json(), Events.UNREADABLE, snapshot.time())
                .orElse(null);
        List<Problem> problems = verdict.diagnosis().first().stream()
                .filter(each -> !each.isNote() || each.cause().is(Cause.Kind.SERVICE))
                .toList();
        List<Problem> lasting = problems.stream()
                .filter(each -> !verdict.isPast(each, snapshot.time()))
                .toList();
        recoveredPods += lasting.isEmpty() && !problems.isEmpty() ? 1 : 0;
        ObjectRef workload = workloadOf(verdict.subject());
        boolean isDown = pod != null && !pod.hasEnded() && !pod.isDeleted() && !readyWorkloads.contains(workload);
        Stream.concat(lasting.stream().limit(1), lasting.stream().filter(each -> each.has(Trait.HARMS_NODE)))
                .distinct()
                .forEach(problem -> all.add(
                        new Symptom(verdict.subject(), workload, verdict.pod().node(), problem, isDown)));
    }

    /** Returns the pod's workload, or else the pod itself. The workload of a deleted pod is guessed by its name. */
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

    private void addWorkload(Verdict verdict) {
        ObjectRef subject = verdict.subject();
        for (Problem problem : verdict.diagnosis().problems()) {
            boolean followsPods = PluginCatalogue.has(problem, Trait.FOLLOWS_PODS)
                    && all.stream().anyMatch(each -> each.workload.equals(subject) || mayOwn(subject, each.subject));
            if (!followsPods) {
                boolean isDown =
                        !readyWorkloads.contains(subject) && !subject.kind().endsWith("Job") && !problem.hasSuspicion();
                all.add(new Symptom(subject, subject, /* node= */ "", problem, isDown));
            }
        }
    }
}
