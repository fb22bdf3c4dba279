package io.kubepods.model.kubelet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The annotations of a pod that make CRI-O write other values than the spec asks for (pkg/annotations/v2, pkg/config/workloads.go and
 * internal/runtimehandlerhooks of CRI-O 1.36).
 *
 * <pre>
 * cpu-quota.crio.io: disable                              all containers; "true" before 1.21
 * cpu-quota.crio.io/api: disable                          one container, takes precedence
 * cpu-shared.crio.io/api: enable                          a higher quota for the container and its pod
 * unified-cgroup.crio.io/api: memory.high=1000;cpu.max=…  io.kubernetes.cri-o.UnifiedCgroup.api before 1.35
 * resources.workload.openshift.io/api: {"cpushares": 20, "cpulimit": 100}
 * </pre>
 *
 * @param values the pod's annotations of these kinds, by key
 */
public record CrioAnnotations(Map<String, String> values) {
    public static final CrioAnnotations NONE = new CrioAnnotations(Map.of());

    private static final String QUOTA = "cpu-quota.crio.io";
    private static final String SHARED = "cpu-shared.crio.io/";
    private static final String UNIFIED = "unified-cgroup.crio.io";
    private static final String OLD_UNIFIED = "io.kubernetes.cri-o.UnifiedCgroup";
    private static final String WORKLOAD = "resources.workload.openshift.io/";
    private static final List<String> PREFIXES = List.of(QUOTA, SHARED, UNIFIED, OLD_UNIFIED, WORKLOAD);

    public CrioAnnotations {
        values = Map.copyOf(values);
    }

    /** Picks the relevant ones from all annotations of a pod, which may be null. */
    public static CrioAnnotations of(@Nullable Map<String, String> all) {
        Map<String, String> values = new HashMap<>(all == null ? Map.of() : all);
        values.keySet().removeIf(key -> !isRelevant(key));
        values.values().removeIf(Objects::isNull);
        return values.isEmpty() ? NONE : new CrioAnnotations(values);
    }

    /** True for the key of one of these annotations. */
    public static boolean isRelevant(String key) {
        for (String prefix : PREFIXES) {
            if (key.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns true if an annotation disables the CPU quota of the container, and then of its pod. It takes effect only
     * for a container with exclusive CPUs.
     */
    public boolean mayBeWithoutQuota(String container) {
        String value = values.getOrDefault(QUOTA + "/" + container, values.getOrDefault(QUOTA, ""));
        return value.equals("disable") || value.equals("true");
    }

    /** True if an annotation decides the content of this file of the container, for example cpu.weight. */
    public boolean decides(String container, String file) {
        boolean isSetDirectly = setsFile(UNIFIED + "/" + container, file)
                || setsFile(OLD_UNIFIED + "/" + container, file)
                || setsFile(OLD_UNIFIED + "." + container, file);
        return isSetDirectly
                || (file.equals("cpu.weight") && workloadMentions(""))
                || (file.equals("cpu.max") && decidesQuota(container));
    }

    private boolean decidesQuota(String container) {
        return "enable".equals(values.get(SHARED + container))
                || workloadMentions("cpulimit")
                || workloadMentions("cpuquota");
    }

    private boolean setsFile(String key, String file) {
        return (";" + values.getOrDefault(key, "")).contains(";" + file + "=");
    }

    /**
     * Returns true if any OpenShift workload annotation contains this text; "" matches each. A workload applies to all
     * containers of the pod: those without an annotation get its default.
     */
    private boolean workloadMentions(String resource) {
        return values.entrySet().stream()
                .anyMatch(each ->
                        each.getKey().startsWith(WORKLOAD) && each.getValue().contains(resource));
    }

    /** True if the pod's quota is raised by shared CPUs. */
    public boolean raisesPodQuota() {
        return values.entrySet().stream()
                .anyMatch(each ->
                        each.getKey().startsWith(SHARED) && each.getValue().equals("enable"));
    }
}
