package io.kubepods.agent.kubernetes.pods;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * What the kubelet and the runtime write to the files of a pod: the functions of Kubernetes 1.36.2 under their own names, with default
 * feature gates except MemoryQoS. Written from the Go source and independent of our formulas, with which {@link KubeletPortTest} compares
 * it.
 *
 * @param quadratic true if the runtime is runc 1.3.2 or later, or crun 1.23 or later
 * @param systemd true if systemd rounds quotas
 * @param throttlingFactor memoryThrottlingFactor of MemoryQoS with TieredReservation; 0 without the feature gate
 * @param limitedSwap true if swapBehavior is LimitedSwap
 */
record KubeletPort(boolean quadratic, boolean systemd, double throttlingFactor, boolean limitedSwap) {
    static final long MEMORY = 16_000_000_000L;
    static final long SWAP = 3_000_000_000L;
    static final long RESERVED = 1_000_000_000L;

    private static final long PERIOD = 100_000;
    private static final long PAGE = 4_096;
    private static final BigDecimal NOTHING = BigDecimal.ZERO;

    // k8s.io/component-helpers/resource/helpers.go

    static boolean isPodLevelResourcesSet(Pod pod) {
        ResourceRequirements resources = pod.getSpec().getResources();
        return resources != null
                && !(list(resources.getRequests()).isEmpty()
                        && list(resources.getLimits()).isEmpty());
    }

    static Map<String, BigDecimal> podRequests(Pod pod, boolean withoutContainers, boolean withoutOverhead) {
        Map<String, BigDecimal> requests =
                withoutContainers ? new HashMap<>() : aggregate(pod, false, new ArrayList<>());
        if (isPodLevelResourcesSet(pod)) {
            requests.putAll(list(pod.getSpec().getResources().getRequests()));
        }
        if (!withoutOverhead) {
            add(requests, list(pod.getSpec().getOverhead()));
        }
        return requests;
    }

    /** @param each filled with the limits that ContainerFn is called with */
    private static Map<String, BigDecimal> podLimits(Pod pod, List<Map<String, BigDecimal>> each) {
        Map<String, BigDecimal> limits = aggregate(pod, true, each);
        if (isPodLevelResourcesSet(pod)) {
            limits.putAll(list(pod.getSpec().getResources().getLimits()));
        }
        list(pod.getSpec().getOverhead())
                .forEach((name, more) ->
                        limits.computeIfPresent(name, (_, limit) -> limit.signum() == 0 ? limit : limit.add(more)));
        return limits;
    }

    /** AggregateContainerRequests and AggregateContainerLimits, which are alike. */
    static Map<String, BigDecimal> aggregate(Pod pod, boolean limits, List<Map<String, BigDecimal>> each) {
        Map<String, BigDecimal> sum = new HashMap<>();
        for (Container container : pod.getSpec().getContainers()) {
            each.add(resources(container, limits));
            add(sum, resources(container, limits));
        }
        Map<String, BigDecimal> restartable = new HashMap<>();
        Map<String, BigDecimal> most = new HashMap<>();
        for (Container init : pod.getSpec().getInitContainers()) {
            Map<String, BigDecimal> used = resources(init, limits);
            if (isSidecar(init)) {
                add(sum, used);
                add(restartable, used);
                used = new HashMap<>(restartable);
            } else {
                add(used, restartable);
            }
            each.add(used);
            used.forEach((name, amount) -> most.merge(name, amount, BigDecimal::max));
        }
        most.forEach((name, amount) -> sum.merge(name, amount, BigDecimal::max));
        return sum;
    }

    // pkg/apis/core/v1/helper/qos/qos.go

    static String computePodQos(Pod pod) {
        List<ResourceRequirements> all = new ArrayList<>();
        if (pod.getSpec().getResources() != null) {
            all.add(pod.getSpec().getResources());
        } else {
            pod.getSpec().getContainers().forEach(container -> all.add(container.getResources()));
            pod.getSpec().getInitContainers().forEach(container -> all.add(container.getResources()));
        }
        Map<String, BigDecimal> requests = new HashMap<>();
        Map<String, BigDecimal> limits = new HashMap<>();
        boolean isGuaranteed = true;
        for (ResourceRequirements resources : all) {
            add(requests, positive(list(resources.getRequests())));
            add(limits, positive(list(resources.getLimits())));
            isGuaranteed &= positive(list(resources.getLimits())).size() == 2;
        }
        if (requests.isEmpty() && limits.isEmpty()) {
            return "BestEffort";
        }
        isGuaranteed &= requests.size() == limits.size();
        for (Map.Entry<String, BigDecimal> request : requests.entrySet()) {
            isGuaranteed &= request.getValue().compareTo(limits.getOrDefault(request.getKey(), NOTHING)) == 0;
        }
        return isGuaranteed ? "Guaranteed" : "Burstable";
    }

    // pkg/kubelet/cm/helpers_linux.go

    static long milliCpuToShares(long milliCpu) {
        return milliCpu == 0 ? 2 : Math.min(262_144, Math.max(2, milliCpu * 1_024 / 1_000));
    }

    static long milliCpuToQuota(long milliCpu) {
        return milliCpu == 0 ? 0 : Math.max(1_000, milliCpu * PERIOD / 1_000);
    }

    /** ResourceConfigForPod, and the files that the cgroup manager makes of it. */
    Map<String, String> resourceConfigForPod(Pod pod, boolean enforceMemoryQos) {
        Map<String, BigDecimal> requests = podRequests(pod, false, false);
        List<Map<String, BigDecimal>> each = new ArrayList<>();
        Map<String, BigDecimal> limits = podLimits(pod, each);
        ResourceRequirements podLevel =
                isPodLevelResourcesSet(pod) ? pod.getSpec().getResources() : new ResourceRequirements();
        boolean cpuDeclared = milli(list(podLevel.getLimits()), "cpu") > 0
                || each.stream().noneMatch(resources -> milli(resources, "cpu") == 0);
        boolean memoryDeclared = value(list(podLevel.getLimits()), "memory") > 0
                || each.stream().noneMatch(resources -> value(resources, "memory") == 0);
        String qos = computePodQos(pod);
        Map<String, String> files = new TreeMap<>();
        boolean isBestEffort = qos.equals("BestEffort");
        // getCPUWeight of cgroup_manager_linux.go is linear, whatever the runtime does.
        files.put("cpu.weight", String.valueOf(linear(isBestEffort ? 2 : milliCpuToShares(milli(requests, "cpu")))));
        if (cpuDeclared && !isBestEffort) {
            files.put("cpu.max", cpuMax(milliCpuToQuota(milli(limits, "cpu"))));
        }
        if (memoryDeclared && !isBestEffort) {
            files.put("memory.max", pages(value(limits, "memory")));
        }
        if (enforceMemoryQos && throttlingFactor > 0 && value(requests, "memory") > 0) {
            files.put(qos.equals("Guaranteed") ? "memory.min" : "memory.low", pages(value(requests, "memory")));
        }
        return files;
    }

    // pkg/kubelet/kuberuntime/kuberuntime_container_linux.go

    /** getCPULimit and getMemoryLimit. */
    private static BigDecimal limit(Pod pod, ResourceRequirements resources, String name) {
        BigDecimal own = list(resources.getLimits()).getOrDefault(name, NOTHING);
        return own.signum() == 0 && isPodLevelResourcesSet(pod)
                ? list(pod.getSpec().getResources().getLimits()).getOrDefault(name, NOTHING)
                : own;
    }

    /** generateLinuxContainerResources, and the files that the runtime makes of it. */
    Map<String, String> generateLinuxContainerResources(Pod pod, ResourceRequirements resources) {
        Map<String, String> files = new TreeMap<>();
        BigDecimal cpuLimit = limit(pod, resources, "cpu");
        Map<String, BigDecimal> requests = list(resources.getRequests());
        long shares = milliCpuToShares(milli(requests.getOrDefault("cpu", cpuLimit)));
        files.put("cpu.weight", String.valueOf(quadratic ? quadratic(shares) : linear(shares)));
        files.put("cpu.max", cpuMax(milliCpuToQuota(milli(cpuLimit))));
        long memoryLimit = ceil(limit(pod, resources, "memory"));
        if (memoryLimit != 0) {
            files.put("memory.max", pages(memoryLimit));
        }
        files.put("memory.oom.group", "1");
        files.put("memory.swap.max", pages(swap(pod, resources)));
        if (throttlingFactor > 0) {
            long request = value(requests, "memory");
            long limit = value(list(resources.getLimits()), "memory");
            boolean isGuaranteed = computePodQos(pod).equals("Guaranteed");
            files.put("memory.min", isGuaranteed ? pages(request) : "0");
            files.put("memory.low", isGuaranteed ? "0" : pages(request));
            if (request != limit) {
                long base = limit != 0 ? limit : MEMORY - RESERVED;
                long pages = (long) (Math.floor(request + ((double) base - request) * throttlingFactor) / PAGE);
                long high = pages * PAGE;
                if (high > request) {
                    files.put("memory.high", String.valueOf(high));
                }
            }
        }
        return files;
    }

    /** configureContainerSwapResources and calcSwapForBurstablePods. */
    private long swap(Pod pod, ResourceRequirements resources) {
        long request = value(list(resources.getRequests()), "memory");
        long limit = value(list(resources.getLimits()), "memory");
        boolean maySwap = limitedSwap
                && !isCriticalPod(pod)
                && computePodQos(pod).equals("Burstable")
                && request != limit
                && request <= MEMORY;
        return maySwap ? (long) ((double) request / MEMORY * SWAP) : 0;
    }

    // pkg/kubelet/kuberuntime/kuberuntime_manager.go

    /**
     * The container that updatePodContainerResources sends to the runtime after a resize: each amount is there, be it zero. Null if
     * computePodResizeAction finds no difference.
     */
    static @Nullable ResourceRequirements updated(Pod before, Container old, Pod after, Container resized) {
        ResourceRequirements from = containerResourcesFromRequirements(before, old);
        ResourceRequirements to = containerResourcesFromRequirements(after, resized);
        return from.equals(to) ? null : to;
    }

    private static ResourceRequirements containerResourcesFromRequirements(Pod pod, Container container) {
        Map<String, BigDecimal> requests = resources(container, false);
        return new ResourceRequirementsBuilder()
                .addToRequests("cpu", new Quantity(milli(requests, "cpu") + "m"))
                .addToRequests("memory", new Quantity(String.valueOf(value(requests, "memory"))))
                .addToLimits("cpu", new Quantity(milli(limit(pod, container.getResources(), "cpu")) + "m"))
                .addToLimits(
                        "memory", new Quantity(String.valueOf(ceil(limit(pod, container.getResources(), "memory")))))
                .build();
    }

    // pkg/kubelet/qos/policy.go and pkg/kubelet/types/pod_update.go

    static boolean isCriticalPod(Pod pod) {
        return isStatic(pod) || pod.getSpec().getPriority() >= 2_000_000_000;
    }

    static boolean isStatic(Pod pod) {
        return pod.getMetadata().getAnnotations().containsKey("kubernetes.io/config.mirror");
    }

    static long getContainerOomScoreAdjust(Pod pod, Container container) {
        String qos = computePodQos(pod);
        if (qos.equals("Guaranteed")
                || (isCriticalPod(pod)
                        && "system-node-critical".equals(pod.getSpec().getPriorityClassName()))) {
            return -997;
        }
        if (qos.equals("BestEffort")) {
            return 1_000;
        }
        long remaining = remainingPodMemReqPerContainer(pod);
        long adjust = 1_000 - 1_000 * (value(resources(container, false), "memory") + remaining) / MEMORY;
        if (isSidecar(container)) {
            long least = pod.getSpec().getContainers().stream()
                    .mapToLong(each -> value(resources(each, false), "memory"))
                    .min()
                    .orElseThrow();
            adjust = Math.min(adjust, 1_000 - 1_000 * (least + remaining) / MEMORY);
        }
        return adjust < 3 ? 3 : adjust == 1_000 ? 999 : adjust;
    }

    private static long remainingPodMemReqPerContainer(Pod pod) {
        ResourceRequirements podLevel = pod.getSpec().getResources();
        long request = podLevel == null ? 0 : value(list(podLevel.getRequests()), "memory");
        int containers = pod.getSpec().getContainers().size()
                + pod.getSpec().getInitContainers().size();
        return request == 0 ? 0 : (request - value(aggregate(pod, false, new ArrayList<>()), "memory")) / containers;
    }

    // pkg/api/v1/resource/helpers.go and pkg/kubelet/eviction/helpers.go

    static long getResourceRequestQuantity(Pod pod) {
        BigDecimal request = podRequests(pod, isPodLevelResourcesSet(pod), true).getOrDefault("memory", NOTHING);
        BigDecimal overhead = list(pod.getSpec().getOverhead()).getOrDefault("memory", NOTHING);
        return ceil(request.signum() == 0 ? request : request.add(overhead));
    }

    /** rankMemoryPressure, without the pods that evictPod of eviction_manager.go passes over. */
    static List<Pod> rankMemoryPressure(Map<Pod, Long> workingSets) {
        ToLongFunction<Pod> workingSet = pod -> Objects.requireNonNull(workingSets.get(pod));
        return workingSets.keySet().stream()
                .filter(pod -> !isCriticalPod(pod))
                .sorted(Comparator.<Pod, Boolean>comparing(
                                pod -> workingSet.applyAsLong(pod) <= getResourceRequestQuantity(pod))
                        .thenComparing(pod -> pod.getSpec().getPriority())
                        .thenComparingLong(pod -> getResourceRequestQuantity(pod) - workingSet.applyAsLong(pod)))
                .toList();
    }

    // Weights and quotas: getCPUWeight, and opencontainers/cgroups utils.go and systemd/common.go

    private static long linear(long shares) {
        return 1 + (shares - 2) * 9_999 / 262_142;
    }

    private static long quadratic(long shares) {
        double log = Math.log((double) shares) / Math.log(2);
        return shares == 2
                ? 1
                : shares == 262_144 ? 10_000 : (long) Math.ceil(Math.pow(10, (log * log + 125 * log) / 612 - 7.0 / 34));
    }

    private String cpuMax(long quota) {
        long percent = PERIOD / 100;
        return quota == 0 ? "max" : (systemd ? (quota + percent - 1) / percent * percent : quota) + " " + PERIOD;
    }

    // Quantities

    private static boolean isSidecar(Container container) {
        return "Always".equals(container.getRestartPolicy());
    }

    private static String pages(long bytes) {
        return String.valueOf(bytes / PAGE * PAGE);
    }

    private static Map<String, BigDecimal> resources(Container container, boolean limits) {
        ResourceRequirements resources = container.getResources();
        return list(limits ? resources.getLimits() : resources.getRequests());
    }

    static Map<String, BigDecimal> list(@Nullable Map<String, Quantity> quantities) {
        Map<String, BigDecimal> list = new HashMap<>();
        if (quantities != null) {
            quantities.forEach((name, quantity) -> list.put(name, quantity.getNumericalAmount()));
        }
        return list;
    }

    private static void add(Map<String, BigDecimal> list, Map<String, BigDecimal> more) {
        more.forEach((name, amount) -> list.merge(name, amount, BigDecimal::add));
    }

    private static Map<String, BigDecimal> positive(Map<String, BigDecimal> list) {
        list.values().removeIf(amount -> amount.signum() == 0);
        return list;
    }

    private static long milli(Map<String, BigDecimal> list, String name) {
        return milli(list.getOrDefault(name, NOTHING));
    }

    private static long milli(BigDecimal amount) {
        return ceil(amount.movePointRight(3));
    }

    private static long value(Map<String, BigDecimal> list, String name) {
        return ceil(list.getOrDefault(name, NOTHING));
    }

    private static long ceil(BigDecimal amount) {
        return amount.setScale(0, RoundingMode.CEILING).longValueExact();
    }
}
