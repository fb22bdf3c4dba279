package io.kubepods.diagnosis;

import io.kubepods.diagnosis.checks.ends.OomKilled;
import io.kubepods.measure.needs.Needs;
import io.kubepods.measure.needs.PodRecommendation;
import io.kubepods.measure.needs.Recommendation;
import io.kubepods.measure.needs.Resource;
import io.kubepods.measure.needs.ResourceSetting;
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
    public static Problem addTo(Problem problem, @Nullable PodRecommendation ofPod, PodSpec spec) {
        Raise raise = problem.raise().orElse(null);
        if (raise == null) {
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
            return problem.with(raise.with(edits, Raise.Source.ADVICE));
        }
        if (!raise.edits().isEmpty()) {
            return problem;
        }
        boolean needsTime = advice.isEmpty() && problem.time() == null && problem.raisesFirst();
        return estimated(needsTime ? problem.with(raise.with(List.of(), Raise.Source.NOT_YET)) : problem, spec);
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

    /** For a limit that has no advice, as in a container's first ten minutes. An OOM kill lacks advice only if its limit is out of date. */
    public static Problem estimated(Problem problem, PodSpec spec) {
        return problem.id().equals(OomKilled.ID) ? problem : withNextStep(problem, spec);
    }

    /** Like {@link #estimated}, but also after an OOM kill. */
    public static Problem withNextStep(Problem problem, PodSpec spec) {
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
        return now <= 0 ? problem : problem.with(raise.with(List.of(nextStep(raise, now)), Raise.Source.ESTIMATE));
    }

    /** Below one core, even a single thread can be throttled. */
    private static Edit nextStep(Raise raise, long now) {
        Resource resource = raise.resource();
        if (resource == Resource.CPU) {
            long next = now < Resource.CORE ? Resource.CORE : resource.roundLimit(2 * now);
            return Edit.of(raise.setting(), QuantityText.milliCpu(now), QuantityText.milliCpu(next));
        }
        return Edit.of(
                raise.setting(),
                QuantityText.bytes(now),
                QuantityText.bytes(resource.roundLimit(Needs.raisedAfterKill(now, false))));
    }
}
