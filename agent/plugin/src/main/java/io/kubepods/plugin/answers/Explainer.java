package io.kubepods.plugin.answers;

import static io.kubepods.agent.kubernetes.kube.KubernetesJson.elements;
import static io.kubepods.agent.kubernetes.kube.KubernetesJson.text;

import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.diagnosis.problems.HumanUnits;
import io.kubepods.plugin.answers.Explanation.Replica;
import io.kubepods.plugin.answers.Incidents.Incident;
import io.kubepods.plugin.fetch.Coverage;
import io.kubepods.plugin.fetch.Snapshot;
import io.kubepods.plugin.fetch.Snapshot.ListedPod;
import io.kubepods.plugin.fetch.Target;
import io.kubepods.plugin.judge.Judge;
import io.kubepods.plugin.judge.PodInputs;
import io.kubepods.plugin.judge.Verdict;
import io.kubepods.plugin.judge.Verdicts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/**
 * Selects the verdicts that {@code explain} shows.
 *
 * @param container "" for all
 */
record Explainer(Snapshot snapshot, Target target, String container) {
    /** Judges the snapshot. Throws IllegalArgumentException if the name matches nothing, and no answer is missing. */
    Explanation explain() {
        checkContainer();
        Snapshot.FromApi api = snapshot.api();
        Verdicts verdicts = Judge.judge(snapshot);
        List<Replica> replicas = verdicts.pods().stream()
                .filter(Explainer::isKnown)
                .map(this::replica)
                .toList();
        List<String> notChecked = new ArrayList<>(api.notChecked());
        verdicts.workloads().forEach(each -> notChecked.addAll(each.diagnosis().notChecked()));
        Diagnosis ofWorkload = Diagnosis.ordered(
                verdicts.workloads().stream().flatMap(Verdict::all).toList(), notChecked);

        Coverage coverage = snapshot.coverage();
        if (replicas.isEmpty() && verdicts.workloads().isEmpty()) {
            if (coverage.unanswered().isEmpty()) {
                String unread =
                        api.notChecked().isEmpty() ? "" : " Not checked: " + String.join("; ", api.notChecked()) + ".";
                throw new IllegalArgumentException(
                        (api.notFound() + unread + " " + Objects.toString(coverage.error(), "")).strip());
            }
            coverage = coverage.with(api.notFound());
        }
        return new Explanation(
                coverage,
                ofWorkload.problems(),
                ofWorkload.notes(),
                ofWorkload.notChecked(),
                replicas,
                coverage.error(),
                verdicts.rollout(),
                null,
                null);
    }

    /** Throws if no pod has the selected container. A mistyped name must not look like "no problem". */
    private void checkContainer() {
        if (container.isEmpty()) {
            return;
        }
        List<String> names = snapshot.api().pods().stream()
                .flatMap(each -> elements(each.json().path("spec"), "containers", "initContainers").stream())
                .map(each -> text(each, "name"))
                .distinct()
                .toList();
        if (!names.isEmpty() && !names.contains(container)) {
            throw new IllegalArgumentException(
                    target.name() + " has no container " + container + ", only " + HumanUnits.listed(names) + ".");
        }
    }

    /** False for a deleted pod that has left only harmless Events. */
    private static boolean isKnown(Verdict verdict) {
        PodInputs pod = verdict.pod();
        return pod.listed() != null
                || pod.agent().report() != null
                || !pod.ooms().isEmpty()
                || !verdict.diagnosis().problems().isEmpty();
    }

    private Replica replica(Verdict verdict) {
        PodInputs inputs = verdict.pod();
        ListedPod pod = inputs.listed();
        JsonNode json = inputs.json();
        Diagnosis diagnosis =
                container.isEmpty() ? verdict.diagnosis() : verdict.diagnosis().about(container);
        String status = pod == null ? Explanation.DELETED : pod.pod().status();
        int restarts = elements(json.path("status"), "initContainerStatuses", "containerStatuses").stream()
                .mapToInt(each -> each.path("restartCount").asInt(0))
                .sum();
        return new Replica(
                target.namespace(),
                inputs.name().name(),
                inputs.node(),
                json.path("metadata").hasNonNull("deletionTimestamp") ? "Terminating" : status,
                pod == null ? "" : pod.pod().message(),
                restarts,
                diagnosis.problems(),
                diagnosis.notes(),
                diagnosis.notChecked(),
                inputs.agent().report(),
                inputs.ooms().stream()
                        .map(oom -> Incident.of(inputs.node(), oom))
                        .toList());
    }
}
