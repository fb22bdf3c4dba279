package io.kubepods.report;

import io.kubepods.advice.Recommendation;
import io.kubepods.advice.ResourceSetting;
import io.kubepods.kubelet.Pod;
import io.kubepods.kubelet.Quantities;
import io.kubepods.node.ContainerState;
import io.kubepods.node.NodeModel;
import io.kubepods.node.NodeState;
import io.kubepods.oom.OomCause;
import io.kubepods.oom.OomIncident;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Computes the {@link AdviceReport}. */
public final class AdviceReporter {
    private static final double MILLIS = 1e3;

    private AdviceReporter() {}

    /**
     * @param ooms the last OOM incidents, the newest first
     * @param pods finds a pod by its uid; null if the API does not have it
     */
    public static AdviceReport report(NodeModel model, List<OomIncident> ooms, Function<String, @Nullable Pod> pods) {
        List<Recommendation> all = new ArrayList<>(recommendations(model.shownContainers(), ooms, pods));
        Set<String> known = all.stream().map(Recommendation::name).collect(Collectors.toSet());
        long unobserved = model.shownContainers().stream()
                .filter(container -> !known.contains(container.toString()))
                .count();
        all.sort(Comparator.comparingDouble((Recommendation each) -> -each.risk())
                .thenComparingDouble(each -> -each.savings())
                .thenComparing(Recommendation::name));
        return new AdviceReport(
                sum(all, each -> each.surplus("requests.cpu")) / MILLIS,
                sum(all, each -> each.surplus("requests.memory")),
                unobserved,
                requestedShares(model.node().get(0), all),
                all.stream().map(AdviceReporter::container).toList());
    }

    private static AdviceReport.Shares requestedShares(NodeState node, List<Recommendation> all) {
        Quantities allocatable = node.status().allocatable();
        Quantities now = node.totals().requests();
        long cpuChange = sum(all, each -> each.requestChange("requests.cpu"));
        long memoryChange = sum(all, each -> each.requestChange("requests.memory"));
        return new AdviceReport.Shares(
                share(now.cpuMillis(), cpuChange, allocatable.cpuMillis()),
                share(now.memoryBytes(), memoryChange, allocatable.memoryBytes()));
    }

    private static long sum(List<Recommendation> all, ToLongFunction<Recommendation> amount) {
        return all.stream().mapToLong(amount).sum();
    }

    private static AdviceReport.@Nullable Share share(long now, long change, long allocatable) {
        return now == Quantities.ABSENT || allocatable <= 0
                ? null
                : new AdviceReport.Share((double) now / allocatable, (double) (now + change) / allocatable);
    }

    /**
     * Returns one for each container that was observed long enough or OOM-killed.
     *
     * @param ooms the newest first
     * @param pods finds a pod by its uid; null if the API does not have it
     */
    static List<Recommendation> recommendations(
            List<ContainerState> containers, List<OomIncident> ooms, Function<String, @Nullable Pod> pods) {
        Map<String, Recommendation> byContainer = new LinkedHashMap<>();
        for (ContainerState container : containers) {
            Recommendation observed = container.recommendation();
            if (observed != null) {
                byContainer.put(observed.name(), observed);
            }
        }
        for (OomIncident oom : ooms) {
            Pod pod = pods.apply(oom.podUid());
            if (pod != null && hasLowLimit(oom, pod)) {
                Recommendation higher = Recommendation.afterOom(pod, oom.container());
                byContainer.merge(higher.name(), higher, Recommendation::withMemoryOf);
            }
        }
        return List.copyOf(byContainer.values());
    }

    /** False if another limit was hit, or the spec has a new one. */
    private static boolean hasLowLimit(OomIncident oom, Pod pod) {
        return oom.cause() == OomCause.CONTAINER_LIMIT
                && pod.info().spec().container(oom.container()).limits().memoryBytes() == oom.limitBytes();
    }

    private static AdviceReport.Container container(Recommendation advice) {
        return new AdviceReport.Container(
                advice.namespace(),
                advice.pod(),
                advice.container(),
                advice.savings(),
                settings(advice.settings()),
                settings(advice.podSettings()));
    }

    static List<AdviceReport.Setting> settings(List<ResourceSetting> settings) {
        return settings.stream()
                .map(each -> new AdviceReport.Setting(
                        each.name(),
                        each.now() == Quantities.ABSENT ? null : each.text(each.now()),
                        each.text(each.recommended()),
                        each.text(each.need()),
                        each.change(),
                        Reason.of(each.reason())))
                .toList();
    }
}
