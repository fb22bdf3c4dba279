package io.kubepods.diagnosis.report.reporter;

import io.kubepods.diagnosis.needs.Basis;
import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.problems.Raise;
import io.kubepods.diagnosis.readers.ContainerDiagnostics;
import io.kubepods.diagnosis.report.AdviceReport;
import io.kubepods.diagnosis.report.ContainerReport;
import io.kubepods.diagnosis.report.NodeReport;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.diagnosis.sizing.PodRecommendation;
import io.kubepods.diagnosis.sizing.Recommendation;
import io.kubepods.diagnosis.sizing.ResourceSetting;
import io.kubepods.diagnosis.sizing.SideEffect;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.NodeState;
import io.kubepods.model.Code;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.Quantities;
import io.kubepods.model.kubelet.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the {@link AdviceReport}. */
public final class AdviceReporter {
    private static final double MILLIS_PER_CORE = 1e3;

    private record Row(String namespace, String pod, Recommendation advice, List<Problem> problems) {
        String name() {
            return namespace + "/" + pod + "/" + advice.container();
        }
    }

    private AdviceReporter() {}

    /** Returns the advice for the containers of the namespaces that {@code isWanted} accepts, most urgent first. */
    public static AdviceReport report(
            NodeModel model, List<PodRecommendation> allPods, NodeReport diagnosed, Predicate<String> isWanted) {
        List<PodRecommendation> pods =
                allPods.stream().filter(pod -> isWanted.test(pod.namespace())).toList();
        Map<String, Row> rows = new HashMap<>();
        pods.stream()
                .flatMap(pod ->
                        pod.containers().stream().map(each -> new Row(pod.namespace(), pod.pod(), each, List.of())))
                .filter(each -> !each.advice.isOfShortRuns())
                .forEach(row -> rows.put(row.name(), row));
        Set<String> advised = new HashSet<>(rows.keySet());
        Map<String, PodSpec> specs = new HashMap<>();
        model.pods().forEach(pod -> specs.put(pod.toString(), pod.spec()));
        addProblems(rows, diagnosed, specs, isWanted);
        List<Row> all = rows.values().stream()
                .sorted(Comparator.comparingDouble((Row each) -> -each.advice.risk())
                        .thenComparingDouble(each -> -each.advice.savings())
                        .thenComparing(Row::name))
                .toList();

        all.stream()
                .filter(row -> hasRaise(settings(row.advice, row.problems)))
                .forEach(row -> advised.add(row.name()));
        long unobserved = model.shownContainers().stream()
                .filter(container -> isWanted.test(container.pod().namespace()))
                .filter(container -> !ContainerDiagnostics.of(container).usage().isEnough()
                        && !advised.contains(container.toString()))
                .count();
        List<PodRecommendation> running = pods.stream()
                .filter(pod -> specs.containsKey(pod.namespace() + "/" + pod.pod()))
                .toList();
        NodeState node = model.node();
        return new AdviceReport(
                all.stream()
                                .mapToLong(each -> each.advice.surplus().cpuMillis())
                                .sum()
                        / MILLIS_PER_CORE,
                all.stream()
                        .mapToLong(each -> each.advice.surplus().memoryBytes())
                        .sum(),
                unobserved,
                new AdviceReport.Shares(
                        requestedShare(node, running, Resource.CPU), requestedShare(node, running, Resource.MEMORY)),
                all.stream().map(AdviceReporter::container).toList());
    }

    /**
     * Adds each container's CPU and memory problems to its row. A container without a recommendation gets a row too.
     * Otherwise a plugin would lower its values because of earlier days.
     */
    private static void addProblems(
            Map<String, Row> rows, NodeReport diagnosed, Map<String, PodSpec> specs, Predicate<String> isWanted) {
        for (ContainerReport container : diagnosed.containers()) {
            Set<Resource> lacking = resourcesWithProblems(container.problems());
            if (!lacking.isEmpty() && isWanted.test(container.namespace())) {
                String pod = container.namespace() + "/" + container.pod();
                String name = pod + "/" + container.container();
                Row row = rows.get(name);
                PodSpec spec = specs.getOrDefault(pod, PodSpec.NONE);
                Recommendation advice = row == null
                        ? Recommendation.unobserved(
                                container.container(),
                                spec.container(container.container()).resources())
                        : row.advice;
                rows.put(
                        name,
                        new Row(
                                container.namespace(),
                                container.pod(),
                                advice.withProblems(lacking),
                                container.problems()));
            }
        }
    }

    private static Set<Resource> resourcesWithProblems(List<Problem> problems) {
        return Stream.of(Resource.values())
                .filter(resource -> problems.stream()
                        .anyMatch(each -> Code.of(resource).text().equals(each.resource())))
                .collect(Collectors.toSet());
    }

    private static AdviceReport.@Nullable Share requestedShare(
            NodeState node, List<PodRecommendation> pods, Resource resource) {
        long allocatable = resource.in(node.status().allocatable());
        long requested = resource.in(node.totals().requests());
        long added =
                pods.stream().mapToLong(pod -> resource.in(pod.addedRequests())).sum();
        return requested == Quantities.ABSENT || allocatable <= 0
                ? null
                : new AdviceReport.Share((double) requested / allocatable, (double) (requested + added) / allocatable);
    }

    private static AdviceReport.Container container(Row row) {
        Recommendation advice = row.advice;
        return new AdviceReport.Container(
                row.namespace,
                row.pod,
                advice.container(),
                observedMinutes(advice),
                advice.savings(),
                settings(advice, row.problems),
                podSettings(advice),
                Stream.concat(
                                row.problems.stream().flatMap(AdviceReporter::optionNote),
                                advice.notes().stream().map(AdviceSentences::of))
                        .distinct()
                        .toList());
    }

    /** Returns a note on the runtime option of a fix. It names the limit, because the plugin may choose another. */
    private static Stream<String> optionNote(Problem problem) {
        return problem
                .addedOption()
                .flatMap(option -> problem.raise()
                        .flatMap(Raise::ownEdit)
                        .map(limit ->
                                "With " + limit.field() + " of " + limit.to() + ", also set " + option.to() + "."))
                .stream();
    }

    /** The recommended resources for a pod's page. A container that was not observed yet has them if its fix has a value. */
    static List<PodReport.Recommended> recommended(List<Recommendation> measured, PodSpec spec, Diagnosis ofPod) {
        Stream<Recommendation> ofFixes = spec.allContainers()
                .filter(container ->
                        measured.stream().noneMatch(each -> each.container().equals(container.name())))
                .map(container -> Recommendation.unobserved(container.name(), container.resources()))
                .filter(each -> hasRaise(settingsBesideFixes(each, ofPod)));
        List<Recommendation> all = Stream.concat(measured.stream(), ofFixes).toList();
        List<AdviceReport.Setting> ofContainers = all.stream()
                .flatMap(each -> settingsBesideFixes(each, ofPod).stream())
                .toList();
        return all.stream().map(each -> recommended(each, ofContainers, ofPod)).toList();
    }

    private static boolean hasRaise(List<AdviceReport.Setting> settings) {
        return settings.stream().anyMatch(each -> each.is(ResourceSetting.Change.RAISE));
    }

    /** Returns a container's settings. A raise is optional if fixes change only its resource's other settings. */
    private static List<AdviceReport.Setting> settingsBesideFixes(Recommendation measured, Diagnosis ofPod) {
        List<Problem> problems = ofPod.about(measured.container()).problems();
        return settings(measured.withProblems(resourcesWithProblems(problems)), problems).stream()
                .map(each -> OptionalRaises.ofContainer(each, problems))
                .toList();
    }

    /** Returns one container's block. {@code ofContainers} has the settings of all the pod's containers. */
    private static PodReport.Recommended recommended(
            Recommendation measured, List<AdviceReport.Setting> ofContainers, Diagnosis ofPod) {
        Recommendation advice = measured.withProblems(
                resourcesWithProblems(ofPod.about(measured.container()).problems()));
        List<AdviceReport.Setting> podSettings = new ArrayList<>();
        List<SideEffect> notes = new ArrayList<>();
        for (ResourceSetting each : advice.podSettings()) {
            podSettings.add(OptionalRaises.ofPod(setting(each.nameInPod(), each), ofContainers, ofPod.problems()));
            notes.add(new SideEffect.PodNeedsMore(each));
        }
        notes.addAll(advice.notes());
        return new PodReport.Recommended(
                advice.container(),
                observedMinutes(advice),
                settingsBesideFixes(measured, ofPod),
                List.copyOf(podSettings),
                notes.stream().map(AdviceSentences::of).toList());
    }

    /** Returns the setting with the value from a problem's fix, if that differs from the recommended one. */
    private static AdviceReport.Setting withEstimate(AdviceReport.Setting setting, List<Problem> problems) {
        Basis reason = Basis.step(Basis.Kind.RAISED_WITH_PROBLEM);
        return problems.stream()
                .filter(Problem::raisesFirst)
                .flatMap(problem -> problem.edits().stream())
                .filter(edit ->
                        edit.field().equals(setting.setting()) && !edit.to().equals(setting.recommended()))
                .findFirst()
                .map(edit -> new AdviceReport.Setting(
                        setting.setting(),
                        setting.now(),
                        edit.to(),
                        setting.need() == null ? null : edit.to(),
                        Code.of(ResourceSetting.Change.RAISE),
                        AdviceSentences.of(reason),
                        Code.of(reason.kind())))
                .orElse(setting);
    }

    private static @Nullable Integer observedMinutes(Recommendation advice) {
        return advice.observed().isZero()
                ? null
                : (int) Math.max(1, advice.observed().toMinutes());
    }

    private static List<AdviceReport.Setting> settings(Recommendation advice, List<Problem> problems) {
        return advice.settings().stream()
                .filter(each -> each.recommended() != Quantities.ABSENT || each.isWithheld())
                .map(each -> withEstimate(setting(each.name(), each), problems))
                .toList();
    }

    private static List<AdviceReport.Setting> podSettings(Recommendation advice) {
        return advice.podSettings().stream()
                .map(each -> setting(each.nameInPod(), each))
                .toList();
    }

    private static AdviceReport.Setting setting(String name, ResourceSetting advice) {
        return new AdviceReport.Setting(
                name,
                text(advice, advice.inSpec()),
                text(advice, advice.recommended()),
                text(advice, advice.need()),
                advice.change() == null ? null : Code.of(advice.change()),
                AdviceSentences.of(advice),
                Code.of(advice.reason().kind()));
    }

    private static @Nullable String text(ResourceSetting setting, long amount) {
        return amount == Quantities.ABSENT ? null : setting.text(amount);
    }
}
