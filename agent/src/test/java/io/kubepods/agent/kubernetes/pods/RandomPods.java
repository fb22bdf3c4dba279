package io.kubepods.agent.kubernetes.pods;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Random pods that the API server accepts, with init containers, sidecars, overhead and resources of the whole pod. */
final class RandomPods {
    private static final String[] CPU = {"0", "1m", "5m", "11m", "50m", "123m", "0.25", "1", "1500m", "4", "300"};
    private static final String[] MEMORY = {"0", "1000", "64Mi", "0.1Gi", "170M", "1Gi", "1536Mi", "7Gi"};
    private static final String[] FACTORS = {"1", "1", "0.5", "2", "3"};
    private static final String[] CLASSES = {"", "high", "system-cluster-critical", "system-node-critical"};

    private final Random random;

    RandomPods(Random random) {
        this.random = random;
    }

    Pod next(int number) {
        List<Container> inits = containers("init", random.nextInt(3));
        List<Container> containers = containers("app", 1 + random.nextInt(3));
        boolean isSystem = random.nextInt(8) == 0;
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName("pod-" + number)
                .withNamespace("default")
                .withUid("uid-" + number)
                .withAnnotations(
                        random.nextInt(10) == 0 ? Map.of("kubernetes.io/config.mirror", "uid-" + number) : Map.of())
                .withGeneration(1L)
                .endMetadata()
                .withNewSpec()
                .withInitContainers(inits)
                .withContainers(containers)
                .withOverhead(random.nextInt(3) == 0 ? amounts("250m", "120Mi") : null)
                .withPriority(isSystem ? 2_000_000_000 + random.nextInt(2) * 1_000 : random.nextInt(3))
                .withPriorityClassName(CLASSES[random.nextInt(CLASSES.length)])
                .endSpec()
                .withNewStatus()
                .endStatus()
                .build();
        if (random.nextInt(3) == 0) {
            pod.getSpec().setResources(new ResourceRequirements());
            pod.getSpec().setResources(podLevel(pod, any(CPU), any(MEMORY), any(CPU), any(MEMORY)));
        }
        return pod;
    }

    private List<Container> containers(String name, int count) {
        List<Container> containers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ResourceRequirementsBuilder resources = new ResourceRequirementsBuilder();
            addRandom(resources, "cpu", CPU);
            addRandom(resources, "memory", MEMORY);
            containers.add(new ContainerBuilder()
                    .withName(name + i)
                    .withRestartPolicy(name.equals("init") && random.nextBoolean() ? "Always" : null)
                    .withResources(resources.build())
                    .build());
        }
        return containers;
    }

    private void addRandom(ResourceRequirementsBuilder resources, String name, String[] amounts) {
        Quantity request = new Quantity(amounts[random.nextInt(amounts.length)]);
        switch (random.nextInt(5)) {
            case 0 -> resources.addToRequests(name, request);
            case 1 ->
                resources
                        .addToRequests(name, request)
                        .addToLimits(name, quantity(request.getNumericalAmount().multiply(BigDecimal.valueOf(3))));
            case 2, 3 -> resources.addToRequests(name, request).addToLimits(name, request);
            default -> {}
        }
    }

    private @Nullable String any(String[] amounts) {
        return random.nextInt(3) == 0 ? null : amounts[random.nextInt(amounts.length)];
    }

    /** The given resources of the whole pod, raised to the least that validatePodResources takes: those of its containers. */
    private static ResourceRequirements podLevel(
            Pod pod, @Nullable String cpu, @Nullable String memory, @Nullable String cpuLimit, @Nullable String limit) {
        Map<String, BigDecimal> least = KubeletPort.aggregate(pod, false, new ArrayList<>());
        Map<String, Quantity> requests = amounts(cpu, memory);
        requests.replaceAll((name, request) -> atLeast(request, least.get(name)));
        Map<String, Quantity> limits = amounts(cpuLimit, limit);
        limits.replaceAll((name, each) -> {
            Quantity result = atLeast(each, least.get(name));
            if (requests.containsKey(name)) {
                result = atLeast(result, requests.get(name).getNumericalAmount());
            }
            for (List<Container> containers :
                    List.of(pod.getSpec().getContainers(), pod.getSpec().getInitContainers())) {
                for (Container container : containers) {
                    result = atLeast(
                            result,
                            KubeletPort.list(container.getResources().getLimits())
                                    .get(name));
                }
            }
            return result;
        });
        return new ResourceRequirementsBuilder()
                .withRequests(requests)
                .withLimits(limits)
                .build();
    }

    private static Quantity atLeast(Quantity quantity, @Nullable BigDecimal least) {
        return least == null ? quantity : quantity(quantity.getNumericalAmount().max(least));
    }

    private static Map<String, Quantity> amounts(@Nullable String cpu, @Nullable String memory) {
        Map<String, Quantity> amounts = new HashMap<>();
        if (cpu != null) {
            amounts.put("cpu", new Quantity(cpu));
        }
        if (memory != null) {
            amounts.put("memory", new Quantity(memory));
        }
        return amounts;
    }

    private static Quantity quantity(BigDecimal amount) {
        return new Quantity(amount.stripTrailingZeros().toPlainString());
    }

    /** The pod with other amounts of CPU, memory or both; null if the API server refuses them, because the QoS class would change. */
    @Nullable
    Pod resized(Pod before) {
        Pod pod = new PodBuilder(before).build();
        String only = random.nextInt(3) == 0 ? "cpu" : random.nextBoolean() ? "memory" : "";
        for (List<Container> containers :
                List.of(pod.getSpec().getContainers(), pod.getSpec().getInitContainers())) {
            for (Container container : containers) {
                if (random.nextBoolean()) {
                    container.setResources(resized(container.getResources(), only));
                }
            }
        }
        ResourceRequirements ofPod = pod.getSpec().getResources();
        if (ofPod != null) {
            ResourceRequirements resized = resized(ofPod, only);
            pod.getSpec()
                    .setResources(podLevel(
                            pod,
                            text(resized.getRequests(), "cpu"),
                            text(resized.getRequests(), "memory"),
                            text(resized.getLimits(), "cpu"),
                            text(resized.getLimits(), "memory")));
        }
        pod.getMetadata().setGeneration(2L);
        pod.getStatus().setObservedGeneration(2L);
        return KubeletPort.computePodQos(pod).equals(KubeletPort.computePodQos(before)) ? pod : null;
    }

    private ResourceRequirements resized(ResourceRequirements resources, String only) {
        Map<String, Quantity> limits = new HashMap<>(resources.getLimits());
        limits.replaceAll((name, limit) -> scaled(name, limit, only));
        Map<String, Quantity> requests = new HashMap<>(resources.getRequests());
        requests.replaceAll((name, request) -> {
            Quantity scaled = scaled(name, request, only);
            Quantity limit = limits.get(name);
            return limit != null && limit.getNumericalAmount().compareTo(scaled.getNumericalAmount()) < 0
                    ? limit
                    : scaled;
        });
        return new ResourceRequirementsBuilder()
                .withRequests(requests)
                .withLimits(limits)
                .build();
    }

    private Quantity scaled(String name, Quantity quantity, String only) {
        return only.isEmpty() || only.equals(name)
                ? quantity(
                        quantity.getNumericalAmount().multiply(new BigDecimal(FACTORS[random.nextInt(FACTORS.length)])))
                : quantity;
    }

    private static @Nullable String text(Map<String, Quantity> quantities, String name) {
        Quantity quantity = quantities.get(name);
        return quantity == null ? null : quantity.toString();
    }
}
