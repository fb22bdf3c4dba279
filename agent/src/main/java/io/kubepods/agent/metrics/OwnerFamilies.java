package io.kubepods.agent.metrics;

import io.kubepods.agent.metrics.exposition.Families;
import io.kubepods.agent.metrics.exposition.Family;
import io.kubepods.agent.metrics.exposition.Scrape;
import io.kubepods.agent.metrics.exposition.Table;
import io.kubepods.diagnosis.Acceptance;
import io.kubepods.ends.termination.Termination;
import io.kubepods.measure.node.PodState;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.sampler.NodeSampler;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What alerts need to reach a pod's owner, or to stay quiet. An alert about a kill or an eviction often begins when the pod's cgroup is gone.
 *
 * <pre>
 * kubepods_pod_accepted{namespace="shop",pod="order-api-0",problem="throttled"} 1.0
 * kubepods_pod_terminated_info{label_team="orders",namespace="shop",pod="order-api-1",workload="order-api",workload_kind="StatefulSet"} 1.0
 * </pre>
 */
final class OwnerFamilies {
    static final List<Family<Accepted>> ACCEPTED = new Families<Accepted>()
            .add("kubepods_pod_accepted", each -> 1)
            .help("1 for each problem that the pod accepts with the annotation " + Pod.ACCEPT
                    + ", even if the problem does not occur.")
            .text("problem", Accepted::problem)
            .toList();

    record Accepted(String namespace, String pod, String problem) {}

    private final NodeSampler sampler;
    private final Table<Pod> terminated;
    private final Table<Accepted> accepted;
    private List<Pod> annotatedPods = List.of();
    private List<Accepted> acceptedProblems = List.of();

    OwnerFamilies(NodeSampler sampler, MetricSettings settings) {
        this.sampler = sampler;
        terminated = settings.table(
                terminated(settings.podLabels()), pod -> Labels.of("namespace", pod.namespace(), "pod", pod.name()));
        accepted =
                settings.table(ACCEPTED, each -> Labels.of("namespace", each.namespace, "pod", each.pod), each -> each);
    }

    static List<Family<Pod>> terminated(Map<String, String> podLabels) {
        Families<Pod> all = new Families<>();
        all.add("kubepods_pod_terminated_info", pod -> 1)
                .help(
                        "1 for a pod that ended abnormally and has no cgroup any more. The series has the pod's workload, and the labels listed in --kube.pod-labels.")
                .text("workload_kind", pod -> pod.workload().kind())
                .text("workload", pod -> pod.workload().name());
        podLabels.forEach(
                (name, key) -> all.text(name, pod -> pod.info().labels().getOrDefault(key, "")));
        return all.toList();
    }

    void collect(List<PodState> running, Scrape scrape) {
        List<Pod> ended = endedPods(running);
        List<Pod> annotated = Stream.concat(running.stream().map(PodState::fromApi), ended.stream())
                .filter(pod -> pod != null && !pod.accepted().isEmpty())
                .toList();
        if (!annotated.equals(annotatedPods)) {
            annotatedPods = annotated;
            acceptedProblems =
                    annotated.stream().flatMap(OwnerFamilies::accepted).toList();
        }
        terminated.collect(ended, scrape);
        accepted.collect(acceptedProblems, scrape);
    }

    private static Stream<Accepted> accepted(Pod pod) {
        return Acceptance.expand(pod.accepted()).map(id -> new Accepted(pod.namespace(), pod.name(), id));
    }

    /** Returns one pod for each name. */
    private List<Pod> endedPods(List<PodState> running) {
        List<Termination> terminations = sampler.terminations(all -> all.log().all());
        Map<List<String>, Pod> byName = new LinkedHashMap<>();
        terminations.stream()
                .map(Termination::podUid)
                .flatMap(uid -> Stream.ofNullable(sampler.view().pods().find(uid)))
                .forEach(pod -> byName.putIfAbsent(List.of(pod.namespace(), pod.name()), pod));
        running.forEach(pod -> byName.remove(List.of(pod.namespace(), pod.name())));
        return List.copyOf(byName.values());
    }
}
