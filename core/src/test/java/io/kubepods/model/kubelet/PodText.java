package io.kubepods.model.kubelet;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Parses a pod from one line: containers and other properties, separated by semicolons.
 *
 * <pre>
 * app cpu=100m/200m mem=128Mi/170Mi     a container: request/limit, or a request alone, or /limit alone
 * -init …  +proxy …                     an init container, a sidecar
 * pod cpu=1/2 mem=1Gi                   spec.resources
 * overhead cpu=50m mem=5Mi
 * priority=7 class=high, static
 * resized, resizing, ending, is GUARANTEED
 * annotation cpu-quota.crio.io=disable
 * </pre>
 */
public final class PodText {
    private static final Map<String, Resize> RESIZES = Map.of("resized", Resize.DONE, "resizing", Resize.IN_PROGRESS);
    private static final String UNITS = "KMGTPE";

    private PodText() {}

    public static PodSpec pod(String text) {
        List<ContainerSpec> inits = new ArrayList<>();
        List<ContainerSpec> containers = new ArrayList<>();
        Resources podLevel = null;
        ResourceAmounts overhead = ResourceAmounts.NONE;
        PodPriority priority = PodPriority.NONE;
        Resize resize = Resize.NONE;
        boolean terminating = false;
        QosClass said = null;
        Map<String, String> annotations = new HashMap<>();
        for (String part : text.split(";", -1)) {
            String trimmed = part.strip();
            if (trimmed.startsWith("-") || trimmed.startsWith("+")) {
                inits.add(container(trimmed));
            } else if (trimmed.equals("pod") || trimmed.startsWith("pod ")) {
                podLevel = container(trimmed).resources();
            } else if (trimmed.startsWith("overhead ")) {
                overhead = container(trimmed).resources().requests();
            } else if (trimmed.startsWith("priority=") || trimmed.startsWith("static")) {
                priority = priority(trimmed);
            } else if (trimmed.startsWith("is ")) {
                said = QosClass.valueOf(trimmed.substring(3));
            } else if (trimmed.startsWith("annotation ")) {
                int end = trimmed.indexOf('=');
                annotations.put(trimmed.substring(11, end), trimmed.substring(end + 1));
            } else if (trimmed.equals("ending")) {
                terminating = true;
            } else if (RESIZES.containsKey(trimmed)) {
                resize = RESIZES.getOrDefault(trimmed, resize);
            } else if (!trimmed.isEmpty()) {
                containers.add(container(trimmed));
            }
        }
        return new PodSpec(
                inits,
                containers,
                podLevel,
                overhead,
                priority,
                resize,
                terminating,
                said,
                CrioAnnotations.of(annotations),
                List.of());
    }

    /** What the API says about a pod whose spec and resources are unknown. */
    public static Pod.Info info(
            String qosClass, String onlyContainer, boolean nothingRuns, Pod.@Nullable Mirror mirror) {
        return new Pod.Info(
                qosClass,
                onlyContainer,
                nothingRuns,
                mirror,
                PodResources.NONE,
                PodSpec.NONE,
                false,
                Workload.NONE,
                Map.of());
    }

    private static PodPriority priority(String text) {
        int value = 0;
        String className = "";
        boolean isStatic = false;
        for (String word : text.split(" ", -1)) {
            if (word.startsWith("priority=")) {
                value = Integer.parseInt(word.substring(9));
            } else if (word.startsWith("class=")) {
                className = word.substring(6);
            } else if (word.equals("static")) {
                isStatic = true;
            }
        }
        return new PodPriority(value, className, isStatic);
    }

    static ContainerSpec container(String text) {
        String[] words = text.split(" +", -1);
        @Nullable BigDecimal[] amounts = new BigDecimal[4];
        for (int i = 1; i < words.length; i++) {
            String[] values = words[i].substring(4).split("/", -1);
            int at = words[i].startsWith("cpu=") ? 0 : 1;
            amounts[at] = amount(values[0]);
            amounts[2 + at] = values.length < 2 ? null : amount(values[1]);
        }
        boolean isSidecar = words[0].startsWith("+");
        return new ContainerSpec(
                words[0].replaceFirst("^[-+]", ""),
                new Resources(new ResourceAmounts(amounts[0], amounts[1]), new ResourceAmounts(amounts[2], amounts[3])),
                isSidecar);
    }

    /** Parses 100m, 0.1, 128Mi or 1.5G; null for an empty text. */
    private static @Nullable BigDecimal amount(String text) {
        if (text.isEmpty()) {
            return null;
        }
        if (text.endsWith("m")) {
            return new BigDecimal(text.substring(0, text.length() - 1)).movePointLeft(3);
        }
        boolean binary = text.endsWith("i");
        String bare = binary ? text.substring(0, text.length() - 1) : text;
        int unit = UNITS.indexOf(bare.charAt(bare.length() - 1));
        if (unit < 0) {
            return new BigDecimal(bare);
        }
        return new BigDecimal(bare.substring(0, bare.length() - 1))
                .multiply(BigDecimal.valueOf(binary ? 1_024 : 1_000).pow(unit + 1));
    }
}
