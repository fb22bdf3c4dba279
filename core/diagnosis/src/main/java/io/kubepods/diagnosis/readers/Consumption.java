package io.kubepods.diagnosis.readers;

import io.kubepods.model.kubelet.Pod;
import org.jspecify.annotations.Nullable;

/**
 * What one container or system service has used while others waited. Amounts are millicores or bytes.
 *
 * @param pod null for a service
 * @param name the container's name, or the path of the service's cgroup
 * @param presence the share of the waits during which the container or service existed
 * @param isStart true for the use in a container's first minutes
 */
public record Consumption(@Nullable Pod pod, String name, double amount, double presence, boolean isStart) {}
