package io.kubepods.model.kubelet;

import java.util.List;
import java.util.stream.Stream;

/**
 * A pod's quality of service class: how the API and the kubelet's directories spell it, and how it follows from the spec
 * (ComputePodQOS of pkg/apis/core/v1/helper/qos/qos.go, 1.36.3).
 */
public enum QosClass {
    GUARANTEED("Guaranteed"),
    BURSTABLE("Burstable"),
    BESTEFFORT("BestEffort");

    private final String apiName;

    QosClass(String apiName) {
        this.apiName = apiName;
    }

    /** The class in the pod's status, or if there is none, the class computed from the spec (GetPodQOS, in the same file). */
    public static QosClass of(PodSpec pod) {
        QosClass inStatus = pod.saidQos();
        return inStatus == null ? computed(pod) : inStatus;
    }

    /**
     * Computes the class from the spec. Only CPU and memory count, and zero counts as missing. Resources of the whole pod replace those of
     * its containers (since Kubernetes 1.34). For Guaranteed the sums of requests and limits must be equal, and every container must have
     * both limits, including init containers.
     */
    public static QosClass computed(PodSpec pod) {
        Resources podLevel = pod.resources();
        List<Resources> all = podLevel == null
                ? pod.allContainers().map(ContainerSpec::resources).toList()
                : List.of(podLevel);
        ResourceAmounts requests = sum(all.stream().map(Resources::requests));
        ResourceAmounts limits = sum(all.stream().map(Resources::limits));
        if (requests.equals(ResourceAmounts.NONE) && limits.equals(ResourceAmounts.NONE)) {
            return BESTEFFORT;
        }
        boolean allLimited = all.stream()
                .allMatch(each -> each.limits().hasCpu() && each.limits().hasMemory());
        return allLimited && requests.sameAs(limits) ? GUARANTEED : BURSTABLE;
    }

    /** The value of {@code status.qosClass}. */
    public String apiName() {
        return apiName;
    }

    private static ResourceAmounts sum(Stream<ResourceAmounts> all) {
        return all.map(ResourceAmounts::positive).reduce(ResourceAmounts.NONE, ResourceAmounts::plus);
    }
}
