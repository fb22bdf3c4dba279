package io.kubepods.reporter;

import io.kubepods.advice.PodRecommendation;
import io.kubepods.advice.Recommendation;
import io.kubepods.advice.Resource;
import io.kubepods.advice.ResourceSetting;
import io.kubepods.advice.SideEffect;
import io.kubepods.kubelet.Quantities;
import io.kubepods.node.NodeModel;
import io.kubepods.node.NodeState;
import io.kubepods.node.PodState;
import io.kubepods.report.AdviceReport;
import io.kubepods.report.PodReport;
import io.kubepods.report.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the {@link AdviceReport}. */
public final class AdviceReporter {
    private static final double MILLIS = 1e3;

    private record Row(PodRecommendation pod, Recommendation advice) {
        String name() {
            return pod.namespace() + "/" + pod.pod() + "/" + advice.container();
        }
    }

    private AdviceReporter() {}

    public static AdviceReport report(NodeModel model, List<PodRecommendation> pods) {
        List<Row> all = pods.stream()
                .flatMap(pod -> pod.containers().stream().map(each -> new Row(pod, each)))
                .filter(each -> !each.advice.isOfShortRuns())
                .sorted(Comparator.comparingDouble((Row each) -> -each.advice.risk())
                        .thenComparingDouble(each -> -each.advice.savings())
                        .thenComparing(Row::name))
                .toList();
        Set<String> known = all.stream().map(Row::name).collect(Collectors.toSet());
        long unobserved = model.shownContainers().stream()
                .filter(container -> !container.advice().isEnough() && !known.contains(container.toString()))
                .count();
        Set<String> names = model.pods().stream().map(PodState::toString).collect(Collectors.toSet());
        List<PodRecommendation> running = pods.stream()
                .filter(pod -> names.contains(pod.namespace() + "/" + pod.pod()))
                .toList();
        NodeState node = model.node().get(0);
        return new AdviceReport(
                all.stream()
                                .mapToLong(each -> each.advice.surplus().cpuMillis())
                                .sum()
                        / MILLIS,
                all.stream()
                        .mapToLong(each -> each.advice.surplus().memoryBytes())
                        .sum(),
                unobserved,
                new AdviceReport.Shares(share(node, running, Resource.CPU), share(node, running, Resource.MEMORY)),
                all.stream().map(AdviceReporter::container).toList());
    }

    private static AdviceReport.@Nullable Share share(NodeState node, List<PodRecommendation> pods, Resource resource) {
        long allocatable = resource.in(node.status().allocatable());
        long now = resource.in(node.totals().requests());
        long added =
                pods.stream().mapToLong(pod -> resource.in(pod.addedRequests())).sum();
        return now == Quantities.ABSENT || allocatable <= 0
                ? null
                : new AdviceReport.Share((double) now / allocatable, (double) (now + added) / allocatable);
    }

    private static AdviceReport.Container container(Row row) {
        Recommendation advice = row.advice;
        return new AdviceReport.Container(
                row.pod.namespace(),
                row.pod.pod(),
                advice.container(),
                minutes(advice),
                advice.savings(),
                settings(advice),
                advice.podSettings().stream()
                        .map(each -> setting(each.nameInPod(), each))
                        .toList(),
                Reason.all(advice.notes()));
    }

    /** The container's block. */
    public static PodReport.Recommended recommended(Recommendation advice) {
        List<SideEffect> notes = Stream.concat(
                        advice.podSettings().stream().map(SideEffect.PodNeedsMore::new), advice.notes().stream())
                .toList();
        return new PodReport.Recommended(advice.container(), minutes(advice), settings(advice), Reason.all(notes));
    }

    private static @Nullable Integer minutes(Recommendation advice) {
        return advice.observed().isZero()
                ? null
                : (int) Math.max(1, advice.observed().toMinutes());
    }

    private static List<AdviceReport.Setting> settings(Recommendation advice) {
        return advice.settings().stream()
                .filter(each -> each.recommended() != Quantities.ABSENT || each.isWithheld())
                .map(each -> setting(each.name(), each))
                .toList();
    }

    private static AdviceReport.Setting setting(String name, ResourceSetting of) {
        return new AdviceReport.Setting(
                name,
                text(of, of.now()),
                text(of, of.recommended()),
                text(of, of.need()),
                of.change(),
                Reason.of(of.reason()));
    }

    private static @Nullable String text(ResourceSetting setting, long amount) {
        return amount == Quantities.ABSENT ? null : setting.text(amount);
    }
}
