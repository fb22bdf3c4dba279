package io.kubepods.diagnosis.sizing;

import java.util.List;
import java.util.Set;

/**
 * What the advice must know about the pods that wait for this node's CPUs, so that it agrees with their alert.
 *
 * @param explainsWaits true if the waits end without higher requests, because the alert names a culprit, or a rollout will end
 * @param culprits the uids of the pods whose alert asks for a limit
 * @param settings the fix for the culprits' {@code container}
 */
public record CpuBlame(
        boolean hasWaitingPods,
        boolean explainsWaits,
        Set<String> culprits,
        String container,
        List<ResourceSetting> settings) {
    static final CpuBlame NONE = new CpuBlame(false, false, Set.of(), "", List.of());
}
