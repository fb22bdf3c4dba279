package io.kubepods.plugin.check;

import io.kubepods.plugin.check.log.ContainerLog;
import io.kubepods.plugin.check.service.Services;
import io.kubepods.plugin.check.workload.Rollout;
import io.kubepods.plugin.objects.Controller;
import io.kubepods.plugin.objects.Described;
import io.kubepods.plugin.objects.Inventory;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The objects and logs that belong to a pod, and that its checks need.
 *
 * @param owners workloads, among which may be the pod's controller
 * @param claims the PersistentVolumeClaims by name; only those of pods without a node
 * @param logs the logs of the pod's containers
 * @param rollout the rollout of the pod's workload; null if it is unknown
 */
public record Related(
        Described node,
        List<Controller> owners,
        Map<String, Described> claims,
        List<ContainerLog> logs,
        @Nullable Rollout rollout,
        Inventory inventory,
        Services services) {
    public static final Related NONE =
            new Related(Described.UNKNOWN, List.of(), Map.of(), List.of(), null, Inventory.UNKNOWN, Services.UNKNOWN);
}
