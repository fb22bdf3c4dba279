package io.kubepods.agent.metrics;

import io.kubepods.measure.node.PodState;
import io.kubepods.model.kubelet.Pod;
import java.util.HashSet;
import java.util.Set;

/** The labels {@code name}, {@code container} and {@code image} that cAdvisor gets from each container runtime. */
enum CadvisorNames {
    /** Only the runtime knows a sandbox's full image: {@code registry.k8s.io/pause:3.10}. Rules over {@code image!=""} must include it. */
    CONTAINERD("", "pause"),
    CRIO("POD", ""),
    DOCKER("POD", "pause");

    final String sandboxContainer;
    final String sandboxImage;

    CadvisorNames(String sandboxContainer, String sandboxImage) {
        this.sandboxContainer = sandboxContainer;
        this.sandboxImage = sandboxImage;
    }

    /** Returns the naming of the pod's runtime. A pod that the API does not know has only ids, as with containerd. */
    static CadvisorNames of(PodState pod) {
        Pod named = pod.fromApi();
        if (named == null) {
            return CONTAINERD;
        }
        Set<String> runtimes = new HashSet<>();
        named.containers().values().forEach(each -> runtimes.add(each.runtime()));
        pod.containers().forEach(each -> runtimes.add(each.cgroup().name().runtime()));
        if (runtimes.contains("cri-o") || runtimes.contains("crio")) {
            return CRIO;
        }
        return runtimes.contains("docker") ? DOCKER : CONTAINERD;
    }

    /** Returns the label {@code name} of the container instance with this id. */
    String ofContainer(PodState pod, String id, Pod.Container container) {
        int attempt = Math.max(0, container.restarts() - (container.current() ? 0 : 1));
        return name(pod, id, container.name(), attempt);
    }

    /** Returns a sandbox's label {@code name}. The API does not count sandboxes, so each counts as the pod's first. */
    String ofSandbox(PodState pod, String id) {
        return name(pod, id, sandboxContainer, /* attempt= */ 0);
    }

    /** Returns the id for containerd. Otherwise builds the name as makeContainerName of CRI-O and cri-dockerd does. */
    private String name(PodState pod, String id, String container, int attempt) {
        return this == CONTAINERD
                ? id
                : String.join("_", "k8s", container, pod.name(), pod.namespace(), pod.uid(), Integer.toString(attempt));
    }
}
