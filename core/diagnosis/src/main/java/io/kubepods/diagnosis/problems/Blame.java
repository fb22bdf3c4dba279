package io.kubepods.diagnosis.problems;

import static java.util.Objects.requireNonNull;

import io.kubepods.diagnosis.readers.Consumption;
import io.kubepods.diagnosis.sizing.CpuBlame;
import io.kubepods.diagnosis.sizing.CulpritValues;
import io.kubepods.diagnosis.sizing.ResourceSetting;
import io.kubepods.measure.Clients;
import io.kubepods.model.kubelet.Pod;
import io.kubepods.model.kubelet.Resource;
import io.kubepods.model.kubelet.Resources;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Says who makes the pods of a node wait for one resource, and who should act. Checks, pages and alerts all use it.
 *
 * <p>A request protects a pod, and a limit slows one down. So the agent recommends a CPU limit only for work that can
 * wait. Otherwise the waiting pods raise their requests.
 *
 * <p>A suspect's <em>excess</em> is its use above its requests. A new culprit's excess is larger than that of all
 * other workloads combined. For example, a Job uses 3 cores and requests 0.5, while a waiting server uses 1.5 and
 * requests 1. The excesses are 2.5 and 0.5, so the Job is the culprit. The culprit of an alert needs only half of the
 * largest excess to stay.
 *
 * @param culprit null unless one suspect clearly leads, can be told to change, and makes other pods wait
 * @param suspects the workloads and system services that used the resource, the largest excess first
 * @param waiting the pods that wait, without the culprit's own pods
 * @param isRollout true if the starts of servers and workers explain the waits, which then end by themselves
 * @param isOfHost true if the node is a container, and its own work is too little to explain the waits
 */
public record Blame(
        Resource resource,
        @Nullable Suspect culprit,
        List<Suspect> suspects,
        List<Waiting> waiting,
        boolean isRollout,
        boolean isOfHost) {
    /** The ids of a culprit's problems. A pod that accepts one is not told to change. */
    public static final String CPU_HOG = "cpu_hog";

    public static final String MEMORY_HOG = "memory_hog";

    /** The smallest excess of a workload that is a culprit, as a share of all use. */
    private static final double MIN_SHARE_OF_WORKLOAD = 0.1;

    /** The smallest excess of a system service. It is higher, because a service has no request. */
    private static final double MIN_SHARE_OF_SERVICE = 0.25;

    private static final double MIN_EXCESS_MILLIS = 250;
    private static final double MIN_EXCESS_BYTES = 32 << 20;

    /** The share of the largest excess with which a culprit stays, because a new culprit would be a new alert. */
    private static final double MIN_SHARE_TO_STAY_CULPRIT = 0.5;

    /** A suspect is still starting while this share of its use is from its first minutes. */
    private static final double STARTUP_SHARE = 2.0 / 3;

    /**
     * The cgroups of the runtime's and the kubelet's own services. A limit on one of these slows down the start of every pod. k3s, RKE2, k0s and
     * MicroK8s run several parts in one service, and Talos in podruntime. A container outside Kubernetes, such as /docker/ID, is none of them.
     */
    private static final Pattern RUNTIME_OR_KUBELET = Pattern.compile("""
            /podruntime.*
            | .*/ (snap\\.\\w+\\.(daemon-)?)?
              (containerd | crio | (cri-)?dockerd? | kubelet | kubelite | k3s(-agent|-node|-server)? | rke2-(agent|server) | k0s(controller|worker))
              (\\.service)?""", Pattern.COMMENTS);

    /** The reason for the waits. The names are values of the label {@code cause}. */
    public enum Cause {
        WORKLOAD,
        SYSTEM_SERVICE,
        CONTAINER_RUNTIME,
        LOW_REQUESTS,
        NODE_FULL,
        HOST;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A waiting pod. It can raise its request if that is below its need, and a higher request fits the node. */
    public record Waiting(Pod pod, boolean canRaiseRequest) {}

    public static Blame none(Resource resource) {
        return new Blame(resource, null, List.of(), List.of(), /* isRollout= */ false, /* isOfHost= */ false);
    }

    /** Returns the blame for waits that other work on the node's host has caused. It has no suspects. */
    public static Blame ofHost(List<Waiting> waiting) {
        return new Blame(Resource.CPU, null, List.of(), waiting, /* isRollout= */ false, /* isOfHost= */ true);
    }

    /** Finds the culprit. {@code isInAlert} is true for the culprit of an alert that is open or pending. */
    public static Blame of(
            Resource resource, List<Consumption> uses, List<Waiting> waiting, Predicate<Suspect> isInAlert) {
        List<Suspect> suspects = Suspect.rank(uses, resource);
        Suspect leader = leader(suspects, isInAlert);
        boolean canLeaderChange = leader != null
                && (resource == Resource.MEMORY || canWait(leader.largest().pod()));
        Suspect culprit = canLeaderChange ? leader : null;
        List<Waiting> others = waiting.stream()
                .filter(each -> culprit == null || !culprit.includes(each.pod))
                .toList();
        double startupExcess = suspects.stream()
                .filter(Blame::isStarting)
                .mapToDouble(Suspect::excess)
                .sum();
        boolean isRollout =
                culprit != null ? isStarting(culprit) : startupExcess > MIN_SHARE_OF_WORKLOAD * totalUse(suspects);
        return new Blame(
                resource, others.isEmpty() ? null : culprit, suspects, others, isRollout, /* isOfHost= */ false);
    }

    /** Returns the suspect with most of the excess, or null. The culprit of an alert is preferred. */
    private static @Nullable Suspect leader(List<Suspect> suspects, Predicate<Suspect> isInAlert) {
        // Small system services are the node's normal load, and do not count.
        double totalUse = totalUse(suspects);
        double totalExcess = suspects.stream()
                .filter(each -> each.largest().pod() != null || hasLargeExcess(each, totalUse))
                .mapToDouble(Suspect::excess)
                .sum();
        List<Suspect> large =
                suspects.stream().filter(each -> hasLargeExcess(each, totalUse)).toList();
        return large.stream()
                .filter(each -> isInAlert.test(each)
                        && each.excess()
                                >= MIN_SHARE_TO_STAY_CULPRIT
                                        * suspects.getFirst().excess())
                .findFirst()
                .or(() -> large.stream()
                        .filter(each -> each.excess() > totalExcess / 2)
                        .findFirst())
                .orElse(null);
    }

    private static boolean hasLargeExcess(Suspect suspect, double totalUse) {
        double minShare = suspect.largest().pod() == null ? MIN_SHARE_OF_SERVICE : MIN_SHARE_OF_WORKLOAD;
        double minExcess = suspect.resource() == Resource.CPU ? MIN_EXCESS_MILLIS : MIN_EXCESS_BYTES;
        return suspect.excess() > Math.max(minExcess, minShare * totalUse);
    }

    private static double totalUse(List<Suspect> suspects) {
        return suspects.stream().mapToDouble(Suspect::used).sum();
    }

    private static boolean isStarting(Suspect suspect) {
        return suspect.usedForStarts() > STARTUP_SHARE * suspect.used();
    }

    /** Returns true if a CPU limit may slow down this pod. Null stands for a system service, which can wait. */
    private static boolean canWait(@Nullable Pod pod) {
        return pod == null || acceptsThrottling(pod) || Clients.of(pod) != Clients.LIKELY;
    }

    public static boolean acceptsThrottling(Pod pod) {
        return Acceptance.isAccepted(Edit.ACCEPT_THROTTLING.to(), pod.accepted());
    }

    /** Returns the reason for the waits. A workload that accepts being the culprit is not named as the reason. */
    public Cause cause() {
        if (isOfHost) {
            return Cause.HOST;
        }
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

    /** Returns true if the waiting pods should act: they request too little, or the culprit's limit is not enough. */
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
        return culpritSettings().stream()
                .map(each -> Edit.setting(requireNonNull(culprit).largest().name(), each.name(), each))
                .toList();
    }

    private List<ResourceSetting> culpritSettings() {
        Consumption largest = culprit == null ? null : culprit.largest();
        Pod pod = largest == null ? null : largest.pod();
        if (largest == null || pod == null || pod.isEphemeral(largest.name())) {
            return List.of();
        }
        return CulpritValues.of(resource, resourcesOf(largest), Math.round(largest.amount()));
    }

    /** Returns what the advice on requests and limits needs to know. Call only if the resource is CPU. */
    public CpuBlame forAdvice() {
        boolean explainsWaits = isRollout || !(asksWaitingPods() || cause() == Cause.NODE_FULL);
        if (culprit == null || cause() != Cause.WORKLOAD) {
            return new CpuBlame(!waiting.isEmpty(), explainsWaits, Set.of(), "", List.of());
        }
        Set<String> culpritUids = culprit.parts().stream()
                .map(each -> requireNonNull(each.pod()).uid())
                .collect(Collectors.toSet());
        return new CpuBlame(true, explainsWaits, culpritUids, culprit.largest().name(), culpritSettings());
    }

    public static Resources resourcesOf(Consumption container) {
        return requireNonNull(container.pod())
                .info()
                .spec()
                .container(container.name())
                .resources();
    }
}
