package io.kubepods.diagnosis.report.reporter;

import io.kubepods.diagnosis.problems.Diagnosis;
import io.kubepods.diagnosis.problems.checks.AuditFinding;
import io.kubepods.diagnosis.report.PodReport;
import io.kubepods.diagnosis.tracking.NodeDiagnosis;
import io.kubepods.linux.cgroup.Cgroup;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.Known;
import io.kubepods.measure.audit.Asked;
import io.kubepods.measure.audit.Audit;
import io.kubepods.measure.audit.EnforcedFile;
import io.kubepods.measure.audit.Expectation;
import io.kubepods.measure.audit.Finding;
import io.kubepods.measure.history.Timeline;
import io.kubepods.measure.node.ContainerState;
import io.kubepods.measure.node.NodeModel;
import io.kubepods.measure.node.PodState;
import io.kubepods.measure.throttling.Delay;
import io.kubepods.model.Code;
import io.kubepods.model.Gap;
import io.kubepods.model.kubelet.ContainerSpec;
import io.kubepods.model.kubelet.OomScoreAdj;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.QosClass;
import io.kubepods.model.kubelet.QosReason;
import io.kubepods.oom.counters.UnattributedMemory;
import io.kubepods.termination.Termination;
import io.kubepods.termination.Terminations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the {@link PodReport}. */
public final class PodReporter {
    private static final String NOT_LISTED =
            "The list of pods does not have this pod. If the pod is new, try again in a few seconds.";

    private static final int MAX_OOMS = 3;
    /** How long dropped records matter. An older gap matters only for a terminated pod that it names. */
    private static final Duration GAP_MATTERS = Duration.ofHours(1);

    private PodReporter() {}

    /** Starts the report of a pod that has a cgroup. {@code onlyContainer} is null for all containers. */
    public static PodReport.Builder report(
            NodeDiagnosis node, PodState pod, @Nullable String onlyContainer, Terminations terminations) {
        NodeModel model = node.model();
        Diagnosis diagnosis = about(onlyContainer, node.of(pod));

        Predicate<String> isAsked = name -> onlyContainer == null || name.equals(onlyContainer);
        List<Termination> ooms = terminations.log().kills().stream()
                .filter(termination -> termination.podUid().equals(pod.uid()) && isAsked.test(termination.container()))
                .toList();
        List<ContainerState> all = model.shownContainersOf(pod);
        List<ContainerState> asked =
                all.stream().filter(each -> isAsked.test(each.name())).toList();
        List<Termination> podTerminations = terminations.log().detailed().stream()
                .filter(termination -> termination.belongsTo(pod.uid(), pod.namespace(), pod.name()))
                .filter(termination -> onlyContainer == null || termination.concerns(onlyContainer))
                .toList();
        Instant dropped = Optional.ofNullable(droppedUntil(pod.namespace(), pod.name(), terminations))
                .filter(terminations.now().minus(GAP_MATTERS)::isBefore)
                .orElse(null);
        Cgroup podCgroup = onlyContainer == null ? pod.cgroup() : null;
        boolean isBypassed = pod.containers().stream()
                .anyMatch(each -> each.cgroup().isOutsidePod() && !each.cgroup().isEmpty());
        String specUnknown =
                pod.fromApi() == null ? Objects.requireNonNullElse(Known.text(model.podsProblem()), NOT_LISTED) : null;
        List<PodReport.Oom> lastOoms = ooms.stream()
                .limit(MAX_OOMS)
                .map(termination -> new PodReport.Oom(
                        termination.time(),
                        Code.of(Objects.requireNonNull(termination.oom()).cause()),
                        IncidentReporter.killLine(termination)))
                .toList();
        List<Timeline> history = Stream.concat(
                        asked.stream().map(terminations::timeline), history(podTerminations, onlyContainer))
                .toList();
        return PodReport.builder(pod.namespace(), pod.name(), pod.uid(), terminations.now())
                .onlyContainer(onlyContainer)
                .verdict(diagnosis.problems(), diagnosis.notes(), notChecked(diagnosis, dropped))
                .spec(Code.of(pod.spec().resize()), qos(pod), pod.spec().refused(), specUnknown)
                .rank(
                        Known.positive(pod.evictionRank()),
                        rankedCount(pod.evictionRank(), model.pods().stream().map(PodState::evictionRank)))
                .ooms(lastOoms)
                .kernel(
                        files(pod.audit(), isBypassed),
                        asked.stream().map(each -> container(each, model)).toList())
                .restarts(List.copyOf(restarts(pod, all, isAsked)))
                .unattributed(podCgroup == null ? null : Known.amount(UnattributedMemory.of(podCgroup)))
                .recommended(
                        AdviceReporter.recommended(node.advisor().ofContainers(pod), pod.spec(), diagnosis).stream()
                                .filter(each -> isAsked.test(each.container()))
                                .toList())
                .past(IncidentReporter.entries(podTerminations), history, dropped);
    }

    /** Starts the report of a pod without a cgroup, from at least one termination, the newest first. */
    public static PodReport.Builder ended(
            NodeDiagnosis node,
            List<Termination> podTerminations,
            @Nullable String onlyContainer,
            Terminations terminations) {
        Termination last = podTerminations.getFirst();
        Diagnosis diagnosis = about(onlyContainer, node.ofEnded(last.podUid(), last.namespace(), last.pod()));
        Instant dropped = droppedUntil(last.namespace(), last.pod(), terminations);
        return PodReport.builder(last.namespace(), last.pod(), last.podUid(), terminations.now())
                .onlyContainer(onlyContainer)
                .verdict(diagnosis.problems(), diagnosis.notes(), notChecked(diagnosis, dropped))
                .past(
                        IncidentReporter.entries(podTerminations),
                        history(podTerminations, onlyContainer).toList(),
                        dropped);
    }

    private static Diagnosis about(@Nullable String container, Diagnosis diagnosis) {
        return container == null ? diagnosis : diagnosis.about(container);
    }

    private static List<String> notChecked(Diagnosis diagnosis, @Nullable Instant droppedUntil) {
        Stream<String> dropped = Stream.ofNullable(droppedUntil)
                .map(until -> "ends up to " + until.truncatedTo(ChronoUnit.SECONDS)
                        + " (the agent had too many, and dropped some)");
        return Stream.concat(diagnosis.notChecked().stream(), dropped).toList();
    }

    /**
     * Returns the time up to which terminations of this pod may have been dropped; null if there is no such gap after
     * the pod's newest remaining record.
     */
    public static @Nullable Instant droppedUntil(String namespace, String pod, Terminations terminations) {
        Instant lastKept = terminations.log().all().stream()
                .filter(termination -> termination.namespace().equals(namespace)
                        && termination.pod().equals(pod))
                .map(Termination::time)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        Instant recentFrom = terminations.now().minus(GAP_MATTERS);
        return Stream.concat(terminations.log().gapsOfKills().all().stream(), terminations.log().gaps().all().stream())
                .filter(gap -> gap.mayInclude(namespace, pod)
                        && (gap.pod() != null || gap.until().isAfter(recentFrom)))
                .map(Gap::until)
                .filter(lastKept::isBefore)
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    private static Stream<Timeline> history(List<Termination> podTerminations, @Nullable String onlyContainer) {
        return podTerminations.stream()
                .flatMap(termination -> termination.history().stream())
                .filter(each -> onlyContainer == null || each.container().equals(onlyContainer));
    }

    private static PodReport.Qos qos(PodState pod) {
        PodSpec spec = pod.spec();
        boolean isKnown = spec.isKnown() && !spec.resize().isUnderWay();
        return new PodReport.Qos(
                isKnown ? QosClass.computed(spec).apiName() : null,
                isKnown ? KubeletSentences.of(QosReason.of(spec)) : null,
                Known.text(pod.qosOfStatus()),
                Known.text(pod.qosOfDirectory()));
    }

    /** Returns how many of the ranks are known; null if the own rank is not. */
    private static @Nullable Long rankedCount(int own, Stream<Integer> all) {
        return own > 0 ? all.filter(rank -> rank > 0).count() : null;
    }

    private static PodReport.Container container(ContainerState container, NodeModel model) {
        long nodeBytes = model.node().memory().seenByKubelet();
        PodSpec spec = container.pod().spec();
        boolean hasScore = spec.isKnown() && container.isNamed() && nodeBytes > 0;
        return new PodReport.Container(
                container.name(),
                files(container.audit(), /* isBypassed= */ false),
                hasScore
                        ? KubeletSentences.of(OomScoreAdj.reason(spec, spec.container(container.name()), nodeBytes))
                        : null,
                Known.positive(container.oomRank()),
                rankedCount(
                        container.oomRank(), model.shownContainers().stream().map(ContainerState::oomRank)),
                Stream.of(Finding.values())
                        .filter(container.audit()::has)
                        .map(finding -> new PodReport.Found(Code.of(finding), new AuditFinding(finding).sentence()))
                        .toList(),
                longestByMinute(
                        container.cpu().limitDelays().own(),
                        container.cpu().limitDelays().byPod()),
                longestByMinute(container.cpu().contentionDelay().delay(), null));
    }

    /** Returns the longer of both delays for each minute, in seconds, newest first; empty if there was no delay. */
    private static List<Double> longestByMinute(@Nullable Delay one, @Nullable Delay other) {
        List<Double> longest = IntStream.range(0, Delay.MINUTES)
                .mapToObj(minutesAgo -> Delay.roundUp(Math.max(seconds(one, minutesAgo), seconds(other, minutesAgo))))
                .toList();
        return Collections.max(longest) > 0 ? longest : List.of();
    }

    private static double seconds(@Nullable Delay delay, int minutesAgo) {
        return delay == null || minutesAgo >= delay.minutes().size()
                ? 0
                : delay.minutes().get(minutesAgo);
    }

    /** The files that exist or should have a known value. */
    private static List<PodReport.FileCheck> files(Audit audit, boolean isBypassed) {
        return Stream.of(EnforcedFile.values())
                .filter(file -> audit.expectation(file) != null || audit.value(file) != Value.ABSENT)
                .map(file -> file(audit, file, isBypassed))
                .toList();
    }

    private static PodReport.FileCheck file(Audit audit, EnforcedFile file, boolean isBypassed) {
        Expectation expected = audit.expectation(file);
        Asked asked = expected == null ? null : expected.asked();
        return new PodReport.FileCheck(
                Code.of(file),
                asked == null ? null : KubeletSentences.of(asked),
                expected == null ? null : expected.accepted().toString(),
                audit.value(file) == Value.ABSENT ? null : audit.content(file),
                Code.of(audit.verdict(file)),
                isBypassed ? true : null);
    }

    /** Lists the containers that were restarted or have no cgroup. Init containers normally end, so they are listed only after a restart. */
    private static List<PodReport.Restarts> restarts(
            PodState state, List<ContainerState> containers, Predicate<String> isAsked) {
        List<PodReport.Restarts> restarts = new ArrayList<>();
        Pod pod = state.fromApi();
        if (pod == null) {
            return restarts;
        }
        PodSpec spec = pod.info().spec();
        Set<String> running = containers.stream().map(ContainerState::name).collect(Collectors.toSet());
        List<String> inSandbox = state.containersInSandbox();
        spec.allContainers().map(ContainerSpec::name).filter(isAsked).forEach(name -> {
            int count = pod.restarts(name);
            boolean isDown = !running.contains(name) && spec.isMain(name);
            if (inSandbox.contains(name)) {
                restarts.add(new PodReport.Restarts(name, count, /* running= */ true));
            } else if (count > 0 || isDown) {
                restarts.add(new PodReport.Restarts(name, count, isDown ? false : null));
            }
        });
        return restarts;
    }
}
