package io.kubepods.diagnosis;

import io.kubepods.diagnosis.checks.ends.OomKilled;
import io.kubepods.measure.needs.Needs;
import io.kubepods.measure.needs.PodRecommendation;
import io.kubepods.measure.needs.Recommendation;
import io.kubepods.measure.needs.Resource;
import io.kubepods.measure.needs.ResourceSetting;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.QuantityText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fix that asks for more CPU or memory. A check writes only "raise its limits.cpu", because the value depends on the advice for the whole pod.
 * This class puts the value into that sentence: first in the agent, and again in the plugin, which knows the workload.
 *
 * @param setting such as {@code limits.cpu} or {@code spec.resources.limits.cpu}
 */
public record Raise(Problem problem, String setting) {
    private static final String SETTING = "(?:spec\\.resources\\.)?(?:limits|requests)\\.(?:cpu|memory)";
    private static final String VALUES = "(?: from \\w+)? to \\d\\w*";

    /** A check that has its own value writes "to" without "from", which does not match. */
    private static final Pattern PHRASE = Pattern.compile("(?<=[Rr]aise )(?:its |the pod's )?(" + SETTING + ")"
            + "(?: from \\w+ to \\w+(?:(?:,| and) " + SETTING + VALUES + ")*|(?! to ))");

    private static final String ESTIMATE = " The value is an estimate, so look again afterwards.";
    private static final String NO_VALUE = " kubectl kubepods advise has a value after ten minutes.";

    public static Optional<Raise> of(Problem problem) {
        if (problem.isNote() || problem.resource() == null) {
            return Optional.empty();
        }
        Matcher phrase = PHRASE.matcher(problem.fix());
        return phrase.find() ? Optional.of(new Raise(problem, phrase.group(1))) : Optional.empty();
    }

    /** Returns the problem with the values of the advice, or else with an estimate. */
    public static Problem withValues(Problem problem, @Nullable PodRecommendation advice, PodSpec spec) {
        return of(problem)
                .map(raise -> raise.withValues(advice == null ? List.of() : advice.containers(), spec))
                .orElse(problem);
    }

    private Problem withValues(List<Recommendation> advice, PodSpec spec) {
        List<Edit> edits = advice.stream()
                .filter(each -> !each.isOfShortRuns()
                        && (problem.container() == null || each.container().equals(problem.container())))
                .flatMap(each -> Stream.concat(
                        raises(problem.container() == null ? List.of() : each.settings(), ResourceSetting::name),
                        raises(each.podSettings(), ResourceSetting::nameInPod)))
                .distinct()
                .toList();
        if (isAmong(edits)) {
            return with(edits, false);
        }
        boolean needsTime = advice.isEmpty() && problem.time() == null && isFirstChoice();
        return estimate(spec)
                .map(edit -> with(List.of(edit), true))
                .orElseGet(() -> needsTime
                        ? problem.toBuilder().fix(problem.fix() + NO_VALUE).build()
                        : problem);
    }

    private Stream<Edit> raises(List<ResourceSetting> settings, Function<ResourceSetting, String> name) {
        return settings.stream()
                .filter(each -> each.resource() == resource() && each.change() == ResourceSetting.Change.RAISE)
                .map(each -> Edit.of(
                        name.apply(each),
                        each.now() < 0 ? null : each.text(each.now()),
                        each.text(each.recommended())));
    }

    public Resource resource() {
        return setting.endsWith(Problem.CPU) ? Resource.CPU : Resource.MEMORY;
    }

    public boolean isAmong(List<Edit> edits) {
        return edits.stream().anyMatch(each -> each.field().equals(setting));
    }

    /** False if the fix first changes something else, such as an option of the runtime. */
    public boolean isFirstChoice() {
        return problem.edits().isEmpty() || isAmong(problem.edits());
    }

    /**
     * A step for a limit that has no advice, as in a container's first ten minutes. Below one core, even a single thread can be throttled. An OOM kill
     * lacks advice only if its limit is out of date.
     */
    public Optional<Edit> estimate(PodSpec spec) {
        return problem.id().equals(OomKilled.ID) ? Optional.empty() : nextStep(spec);
    }

    /** Like {@link #estimate}, but also after an OOM kill. */
    public Optional<Edit> nextStep(PodSpec spec) {
        Resource resource = resource();
        long now = resource.limit(
                setting.startsWith("spec.")
                        ? spec.podLevel()
                        : spec.container(String.valueOf(problem.container())).resources());
        if (now <= 0 || !setting.endsWith(resource.limitName) || !isFirstChoice()) {
            return Optional.empty();
        }
        return Optional.of(
                resource == Resource.CPU
                        ? Edit.of(
                                setting,
                                QuantityText.milliCpu(now),
                                QuantityText.milliCpu(
                                        now < Resource.CORE ? Resource.CORE : resource.roundLimit(2 * now)))
                        : Edit.of(
                                setting,
                                QuantityText.bytes(now),
                                QuantityText.bytes(resource.roundLimit(Needs.raisedAfterKill(now, false)))));
    }

    /** @param edits one of them must be for {@link #setting} */
    public Problem with(List<Edit> edits, boolean isEstimate) {
        List<Edit> ordered = edits.stream()
                .sorted(Comparator.comparing(each -> !each.field().equals(setting)))
                .toList();
        String values = HumanUnits.listed(ordered.stream()
                .map(each -> each.from() == null && each.field().equals(setting)
                        ? setting + " from 0 to " + each.to()
                        : each.words())
                .toList());
        String fix = PHRASE.matcher(problem.fix().replace(ESTIMATE, "").replace(NO_VALUE, ""))
                .replaceFirst(Matcher.quoteReplacement(values));
        return problem.toBuilder()
                .fix(fix + (isEstimate ? ESTIMATE : ""), isFirstChoice() ? ordered : problem.edits())
                .build();
    }
}
