package io.kubepods.diagnosis;

import io.kubepods.diagnosis.checks.ends.OomKilled;
import io.kubepods.diagnosis.checks.memory.MemoryNearLimit;
import io.kubepods.measure.needs.Needs;
import io.kubepods.measure.needs.PodRecommendation;
import io.kubepods.measure.needs.Recommendation;
import io.kubepods.measure.needs.Resource;
import io.kubepods.measure.needs.ResourceSetting;
import io.kubepods.model.kubelet.NodeStatus;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.QuantityText;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the values for the {@link Raise} in a problem's fix. */
public final class RaiseValues {
    private RaiseValues() {}

    /** Takes those of the advice, or else an estimate. */
    public static Problem addTo(Problem problem, @Nullable PodRecommendation ofPod, PodSpec spec, NodeStatus node) {
        Raise raise = problem.raise().orElse(null);
        if (raise == null
                || (problem.id().equals(MemoryNearLimit.ID) && !raise.edits().isEmpty())) {
            return problem;
        }
        List<Recommendation> advice = ofPod == null ? List.of() : ofPod.containers();
        List<Edit> edits = advice.stream()
                .filter(each -> !each.isOfShortRuns()
                        && (problem.container() == null || each.container().equals(problem.container())))
                .flatMap(each -> Stream.concat(
                        raises(raise, problem.container() == null ? List.of() : each.settings(), ResourceSetting::name),
                        raises(raise, each.podSettings(), ResourceSetting::nameInPod)))
                .distinct()
                .toList();
        if (raise.isAmong(edits)) {
            boolean isStep = advice.stream()
                    .filter(each -> each.container().equals(problem.container()))
                    .map(each -> raise.setting().endsWith(raise.resource().limitName)
                            ? each.limit(raise.resource())
                            : each.request(raise.resource()))
                    .anyMatch(each -> each.reason().isStep());
            return problem.with(raise.with(edits, isStep ? Raise.Source.ESTIMATE : Raise.Source.ADVICE));
        }
        if (!raise.edits().isEmpty()) {
            return problem;
        }
        boolean needsTime = advice.isEmpty() && problem.time() == null && problem.raisesFirst();
        return estimated(
                needsTime ? problem.with(raise.with(List.of(), Raise.Source.NOT_YET)) : problem,
                spec,
                node.capacity().cpuMillis());
    }

    private static Stream<Edit> raises(
            Raise raise, List<ResourceSetting> settings, Function<ResourceSetting, String> name) {
        return settings.stream()
                .filter(each -> each.resource() == raise.resource() && each.change() == ResourceSetting.Change.RAISE)
                .map(each -> Edit.of(
                        name.apply(each),
                        each.now() < 0 ? null : each.text(each.now()),
                        each.text(each.recommended())));
    }

    /**
     * For a limit that has no advice, as in a container's first ten minutes. An OOM kill lacks advice only if its limit is out of date.
     *
     * @param nodeMillis the node's CPUs; not positive if unknown
     */
    public static Problem estimated(Problem problem, PodSpec spec, long nodeMillis) {
        return problem.id().equals(OomKilled.ID) ? problem : withNextStep(problem, spec, nodeMillis);
    }

    /** Like {@link #estimated}, but also after an OOM kill. */
    public static Problem withNextStep(Problem problem, PodSpec spec, long nodeMillis) {
        Raise raise = problem.raise().orElse(null);
        if (raise == null || !problem.raisesFirst() || !raise.setting().endsWith(raise.resource().limitName)) {
            return problem;
        }
        long now = raise.resource()
                .limit(
                        raise.isOfPod()
                                ? spec.podLevel()
                                : spec.container(String.valueOf(problem.container()))
                                        .resources());
        Edit step = now <= 0 ? null : nextStep(raise, now, nodeMillis);
        return step == null ? problem : problem.with(raise.with(List.of(step), Raise.Source.ESTIMATE));
    }

    /** Returns null if the node has no more CPUs. Below one core, even a single thread can be throttled. */
    private static @Nullable Edit nextStep(Raise raise, long now, long nodeMillis) {
        Resource resource = raise.resource();
        if (resource == Resource.CPU) {
            long next = now < Resource.CORE ? Resource.CORE : resource.roundLimit(2 * now);
            next = nodeMillis > 0 ? Math.min(next, resource.roundDown(nodeMillis)) : next;
            return next <= now
                    ? null
                    : Edit.of(raise.setting(), QuantityText.milliCpu(now), QuantityText.milliCpu(next));
        }
        return Edit.of(
                raise.setting(),
                QuantityText.bytes(now),
                QuantityText.bytes(resource.roundLimit(Needs.raisedAfterKill(now, false))));
    }
}
