package io.kubepods.agent.kubernetes.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kubepods.Effort;
import io.kubepods.Seed;
import io.kubepods.linux.cgroup.Value;
import io.kubepods.measure.audit.Accepted;
import io.kubepods.measure.audit.EnforcedFile;
import io.kubepods.measure.audit.Expectation;
import io.kubepods.measure.audit.Expected;
import io.kubepods.measure.audit.NodeFacts;
import io.kubepods.model.kubelet.EvictionOrder;
import io.kubepods.model.kubelet.EvictionOrder.Candidate;
import io.kubepods.model.kubelet.PodSpec;
import io.kubepods.model.kubelet.QosClass;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** Compares what we expect of 1,000 random pods with a port of the kubelet's functions. */
@Tag("runs-once")
class KubeletPortTest {
    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();
    private static final int PODS = Effort.of(200, 1_000);

    /** The content of files that neither the kubelet nor the runtime writes. */
    private static final Map<String, String> UNTOUCHED = Map.of(
            "cpu.max", "max",
            "memory.max", "max",
            "memory.high", "max",
            "memory.low", "0",
            "memory.min", "0",
            "memory.swap.max", "max",
            "memory.oom.group", "0");

    private final Random random = Seed.random(KubeletPortTest.class);
    private final RandomPods pods = new RandomPods(random);

    @Test
    void theFilesOfPodsAndContainers() {
        for (int i = 0; i < PODS; i++) {
            Pod pod = pods.next(i);
            double factor = random.nextInt(3) * 0.45;
            boolean limitedSwap = random.nextBoolean();
            NodeFacts node = facts(factor, limitedSwap);
            Pod resized = random.nextInt(3) == 0 && !KubeletPort.isStatic(pod) ? pods.resized(pod) : null;
            for (int variant = 0; variant < 4; variant++) {
                KubeletPort kubelet = new KubeletPort(variant % 2 == 1, variant > 1, factor, limitedSwap);
                check(kubelet, pod, resized, node);
            }
            if (resized == null) {
                checkNothingElseIsAccepted(pod, node, factor, limitedSwap);
            }
        }
    }

    private static void check(KubeletPort kubelet, Pod pod, @Nullable Pod resized, NodeFacts node) {
        Pod current = resized == null ? pod : resized;
        PodSpec spec = spec(current);
        assertEquals(KubeletPort.computePodQos(current), QosClass.computed(spec).apiName(), () -> text(current));
        Map<String, String> ofPod = written(kubelet.resourceConfigForPod(pod, true));
        if (resized != null) {
            ofPod.putAll(kubelet.resourceConfigForPod(resized, false));
        }
        accepts(Expected.of(spec, node), ofPod, pod, resized);
        List<Container> old = containers(pod);
        for (int i = 0; i < old.size(); i++) {
            Container container = old.get(i);
            Map<String, String> files = written(kubelet.generateLinuxContainerResources(pod, container.getResources()));
            files.put("oom_score_adj", String.valueOf(KubeletPort.getContainerOomScoreAdjust(pod, container)));
            ResourceRequirements update = resized == null
                    ? null
                    : KubeletPort.updated(
                            pod, container, resized, containers(resized).get(i));
            if (resized != null && update != null) {
                files.putAll(kubelet.generateLinuxContainerResources(resized, update));
            }
            accepts(Expected.of(spec, spec.container(container.getName()), node, true, true), files, pod, resized);
        }
    }

    private static void accepts(List<Expectation> expected, Map<String, String> files, Pod pod, @Nullable Pod resized) {
        for (Expectation each : expected) {
            String content = files.get(each.file().fileName());
            assertTrue(
                    content != null && contains(each.accepted(), content),
                    () -> each.file() + " is " + content + ", expected " + each.accepted() + "\n" + text(pod)
                            + (resized == null ? "" : "\nresized to\n" + text(resized)));
        }
    }

    private static boolean contains(Accepted accepted, String content) {
        String[] words = content.split(" ", -1);
        return accepted.contains(
                words[0].equals("max") ? Value.MAX : Long.parseLong(words[0]),
                words.length > 1 ? Long.parseLong(words[1]) : 0);
    }

    /** With a known configuration, each file has the one value of the kubelet, or one of each runtime. */
    private static void checkNothingElseIsAccepted(Pod pod, NodeFacts node, double factor, boolean limitedSwap) {
        PodSpec spec = spec(pod);
        KubeletPort older = new KubeletPort(false, false, factor, limitedSwap);
        KubeletPort newer = new KubeletPort(true, true, factor, limitedSwap);
        isAll(
                Expected.of(spec, node),
                written(older.resourceConfigForPod(pod, true)),
                written(newer.resourceConfigForPod(pod, true)),
                pod);
        for (Container container : containers(pod)) {
            Map<String, String> one = written(older.generateLinuxContainerResources(pod, container.getResources()));
            Map<String, String> other = written(newer.generateLinuxContainerResources(pod, container.getResources()));
            long adjust = KubeletPort.getContainerOomScoreAdjust(pod, container);
            String most = adjust == 1_000 ? "1000" : adjust + " to 1000"; // a process may raise its own
            one.put("oom_score_adj", most);
            other.put("oom_score_adj", most);
            isAll(Expected.of(spec, spec.container(container.getName()), node, true, true), one, other, pod);
        }
    }

    private static void isAll(List<Expectation> expected, Map<String, String> one, Map<String, String> other, Pod pod) {
        for (Expectation each : expected) {
            String file = each.file().fileName();
            if (each.file() == EnforcedFile.MEMORY_HIGH && each.asked() == null) {
                continue; // without a request it depends on the version
            }
            assertEquals(
                    Stream.of(one.get(file), other.get(file)).distinct().collect(Collectors.joining(" or ")),
                    each.accepted().toString(),
                    () -> file + "\n" + text(pod));
        }
    }

    @Test
    void theOrderOfEviction() {
        Map<Pod, Long> workingSets = new LinkedHashMap<>();
        List<Candidate> candidates = new ArrayList<>();
        for (int i = 0; i < PODS; i++) {
            Pod pod = pods.next(i);
            long workingSet = random.nextLong(4L << 30);
            PodSpec spec = spec(pod);
            workingSets.put(pod, workingSet);
            candidates.add(new Candidate(
                    pod.getMetadata().getUid(), workingSet, EvictionOrder.memoryRequest(spec), spec.priority()));
            assertEquals(
                    KubeletPort.getResourceRequestQuantity(pod), EvictionOrder.memoryRequest(spec), () -> text(pod));
        }
        assertEquals(
                KubeletPort.rankMemoryPressure(workingSets).stream()
                        .map(pod -> pod.getMetadata().getUid())
                        .toList(),
                EvictionOrder.of(candidates).stream().map(Candidate::uid).toList());
    }

    private static NodeFacts facts(double factor, boolean limitedSwap) {
        Map<String, Object> config = new HashMap<>(Map.of(
                "systemReserved", Map.of("memory", String.valueOf(KubeletPort.RESERVED)),
                "enforceNodeAllocatable", List.of("pods"),
                "memorySwap", Map.of("swapBehavior", limitedSwap ? "LimitedSwap" : "NoSwap")));
        if (factor > 0) {
            config.put("featureGates", Map.of("MemoryQoS", true));
            config.put("memoryThrottlingFactor", factor);
            config.put("memoryReservationPolicy", "TieredReservation");
        }
        return new NodeFacts(
                KubeletConfigReader.read(
                        JsonMapper.shared().readTree(JsonMapper.shared().writeValueAsBytes(config)), 36),
                36,
                KubeletPort.MEMORY,
                KubeletPort.SWAP,
                4_096,
                true);
    }

    private static Map<String, String> written(Map<String, String> files) {
        Map<String, String> all = new HashMap<>(UNTOUCHED);
        all.putAll(files);
        return all;
    }

    /** Reads the pod with the status that the kubelet reports: generateAPIPodStatus of kubelet_pods.go. */
    private static PodSpec spec(Pod pod) {
        pod.getStatus().setQosClass(KubeletPort.computePodQos(pod));
        pod.getStatus().setContainerStatuses(statuses(pod.getSpec().getContainers()));
        pod.getStatus().setInitContainerStatuses(statuses(pod.getSpec().getInitContainers()));
        Map<String, Quantity> allocated = new HashMap<>();
        KubeletPort.podRequests(pod, false, false)
                .forEach((name, amount) -> allocated.put(name, new Quantity(amount.toPlainString())));
        pod.getStatus().setAllocatedResources(allocated);
        return PodReader.read(JsonMapper.shared().readTree(text(pod)), Set.of())
                .orElseThrow()
                .info()
                .spec();
    }

    private static List<ContainerStatus> statuses(List<Container> containers) {
        return containers.stream()
                .map(container -> new ContainerStatusBuilder()
                        .withName(container.getName())
                        .withAllocatedResources(container.getResources().getRequests())
                        .withResources(container.getResources())
                        .build())
                .toList();
    }

    private static List<Container> containers(Pod pod) {
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .toList();
    }

    private static String text(Pod pod) {
        return SERIALIZATION.asJson(pod);
    }
}
