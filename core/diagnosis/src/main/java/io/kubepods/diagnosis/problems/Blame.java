package io.kubepods.diagnosis.problems;

import static java.util.Objects.requireNonNull;

import io.kubepods.measure.Clients;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.Resources;
import io.kubepods.diagnosis.readers.Consumption;
import io.kubepods.diagnosis.sizing.CpuBlame;
import io.kubepods.diagnosis.sizing.CulpritValues;
import io.kubepods.diagnosis.sizing.ResourceSetting;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Who makes the pods of a node wait for one resource, and who should act. Checks, pages and alerts all read this one answer.
 *
 * <p>A request protects a pod, and a limit slows one down. So the agent recommends a CPU limit only for work that can wait. Otherwise the waiting pods raise
 * their requests.
 *
 * <p>The culprit uses more than it requests, and its excess is larger than that of all other workloads combined.
 *
 * @param culprit null unless one suspect clearly leads, and can be told to change
 * @param suspects the furthest above its requests first
 * @param waiting without the culprit's own pods
 * @param isRollout true if the starts of servers and workers explain the waits, which then end by themselves
 */
public record Blame(
        Resource resource,
        @Nullable Suspect culprit,
        List<Suspect> suspects,
        List<Waiting> waiting,
        boolean isRollout) {
    /** The ids of a culprit's problems. A pod that accepts one is not told to change. */
    public static final String CPU_HOG = "cpu_hog";

    public static final String MEMORY_HOG = "memory_hog";

    /** A culprit's use above its requests is at least this share of all use. */
    private static final double MIN_SHARE = 0.1;

    /** A system service must have this larger share. It has no request, so all of its use is an excess. */
    private static final double MIN_SHARE_OF_SERVICE = 0.25;

    private static final double MIN_EXCESS_MILLIS = 250;
    private static final double MIN_EXCESS_BYTES = 32 << 20;

    /** An alert keeps its culprit while that has this share of the largest excess, because a new culprit would be a new alert. */
    private static final double MIN_SHARE_OF_WORST = 0.5;

    /** A suspect is still starting while this share of its use is from its first minutes. */
    private static final double SHARE_OF_START = 2.0 / 3;

    /**
     * The cgroups of the runtime's and the kubelet's own services. A limit on one of these slows down the start of every pod. k3s, RKE2, k0s and
     * MicroK8s run several parts in one service, and Talos in podruntime. A container outside Kubernetes, such as /docker/ID, is none of them.
     */
    private static final Pattern RUNTIME_OR_KUBELET = Pattern.compile("""
            /podruntime.*
            | .*/ (snap\\.\\w+\\.(daemon-)?)?
              (containerd | crio | (cri-)?dockerd? | kubelet | kubelite | k3s(-agent|-node|-server)? | rke2-(agent|server) | k0s(controller|worker))
              (\\.service)?""", Pattern.COMMENTS);

    /** The names are values of the label {@code cause}. */
    public enum Cause {
        WORKLOAD,
        SYSTEM_SERVICE,
        CONTAINER_RUNTIME,
        LOW_REQUESTS,
        NODE_FULL;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param canRaiseRequest true if it requests less than it needs, and a higher request fits the node */
    public record Waiting(Pod pod, boolean canRaiseRequest) {}

    public static Blame none(Resource resource) {
        return new Blame(resource, null, List.of(), List.of(), false);
    }

    /** @param isInAlert true for the culprit of an alert that is open or pending */
    public static Blame of(
            Resource resource, List<Consumption> uses, List<Waiting> waiting, Predicate<Suspect> isInAlert) {
        List<Suspect> suspects = Suspect.rank(uses, resource);
        Suspect leader = leader(suspects, isInAlert);
        Suspect culprit = leader != null
                        && (resource == Resource.MEMORY
                                || canWait(leader.largest().pod()))
                ? leader
                : null;
        List<Waiting> others = waiting.stream()
                .filter(each -> culprit == null || !culprit.includes(each.pod))
                .toList();
        double ofStarts = suspects.stream()
                .filter(Blame::isStarting)
                .mapToDouble(Suspect::excess)
                .sum();
        boolean isRollout = culprit != null ? isStarting(culprit) : ofStarts > MIN_SHARE * total(suspects);
        return new Blame(resource, others.isEmpty() ? null : culprit, suspects, others, isRollout);
    }

    /** Returns the suspect whose excess is larger than that of all others together. Small system services are the node's normal load, and do not count. */
    private static @Nullable Suspect leader(List<Suspect> suspects, Predicate<Suspect> isInAlert) {
        double total = total(suspects);
        double excess = suspects.stream()
                .filter(each -> each.largest().pod() != null || isLarge(each, total))
                .mapToDouble(Suspect::excess)
                .sum();
        List<Suspect> large =
                suspects.stream().filter(each -> isLarge(each, total)).toList();
        return large.stream()
                .filter(each -> isInAlert.test(each)
                        && each.excess()
                                >= MIN_SHARE_OF_WORST * suspects.getFirst().excess())
                .findFirst()
                .or(() -> large.stream()
                        .filter(each -> each.excess() > excess / 2)
                        .findFirst())
                .orElse(null);
    }

    private static boolean isLarge(Suspect suspect, double total) {
        double share = suspect.largest().pod() == null ? MIN_SHARE_OF_SERVICE : MIN_SHARE;
        double least = suspect.resource() == Resource.CPU ? MIN_EXCESS_MILLIS : MIN_EXCESS_BYTES;
        return suspect.excess() > Math.max(least, share * total);
    }

    private static double total(List<Suspect> suspects) {
        return suspects.stream().mapToDouble(Suspect::used).sum();
    }

    private static boolean isStarting(Suspect suspect) {
        return suspect.usedForStarts() > SHARE_OF_START * suspect.used();
    }

    /** @param pod null for a system service */
    private static boolean canWait(@Nullable Pod pod) {
        return pod == null || acceptsThrottling(pod) || Clients.of(pod) != Clients.LIKELY;
    }

    public static boolean acceptsThrottling(Pod pod) {
        return Acceptance.isAccepted(Edit.ACCEPT_THROTTLING.to(), pod.accepted());
    }

    public Cause cause() {
        Pod pod = culprit == null ? null : culprit.largest().pod();
        if (culprit != null && pod == null) {
            return RUNTIME_OR_KUBELET.matcher(culprit.name()).matches()
                    ? Cause.CONTAINER_RUNTIME
                    : Cause.SYSTEM_SERVICE;
        }
        if (pod != null && !Acceptance.isAccepted(resource == Resource.CPU ? CPU_HOG : MEMORY_HOG, pod.accepted())) {
            return Cause.WORKLOAD;
        }
        return waiting.stream().anyMatch(Waiting::canRaiseRequest) ? Cause.LOW_REQUESTS : Cause.NODE_FULL;
    }

    /** True if the waiting workloads should hear of their waits: there is no culprit, or its limit has not ended them. */
    public boolean asksWaitingPods() {
        Cause cause = cause();
        if (cause != Cause.WORKLOAD || resource == Resource.MEMORY) {
            return cause == Cause.LOW_REQUESTS && !isRollout;
        }
        Consumption largest = requireNonNull(culprit).largest();
        return !isRollout
                && resource.limit(resourcesOf(largest)) > 0
                && acceptsThrottling(requireNonNull(largest.pod()));
    }

    public boolean blames(@Nullable Pod pod) {
        return pod != null && culprit != null && culprit.includes(pod);
    }

    /** The edits for the culprit's largest container, the main one first. Empty if there is no such container, or it has these values. */
    public List<Edit> edits() {
        return settings().stream()
                .map(each -> Edit.setting(requireNonNull(culprit).largest().name(), each.name(), each))
                .toList();
    }

    private List<ResourceSetting> settings() {
        Consumption largest = culprit == null ? null : culprit.largest();
        Pod pod = largest == null ? null : largest.pod();
        if (largest == null || pod == null || pod.isEphemeral(largest.name())) {
            return List.of();
        }
        return CulpritValues.of(resource, resourcesOf(largest), Math.round(largest.amount()));
    }

    /** Call only for the blame for CPU. */
    public CpuBlame forAdvice() {
        boolean explainsWaits = isRollout || !(asksWaitingPods() || cause() == Cause.NODE_FULL);
        if (culprit == null || cause() != Cause.WORKLOAD) {
            return new CpuBlame(!waiting.isEmpty(), explainsWaits, Set.of(), "", List.of());
        }
        Set<String> pods = culprit.parts().stream()
                .map(each -> requireNonNull(each.pod()).uid())
                .collect(Collectors.toSet());
        return new CpuBlame(true, explainsWaits, pods, culprit.largest().name(), settings());
    }

    public static Resources resourcesOf(Consumption container) {
        return requireNonNull(container.pod())
                .info()
                .spec()
                .container(container.name())
                .resources();
    }
}
