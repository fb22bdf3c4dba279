/**
 * Reads the pods of this node, from the API server or from a file. Start at {@code PodWatcher} or {@code PodsFile}.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A pod's <em>uid</em> is the one in its cgroup's name. Its <em>API uid</em> differs only for a mirror pod.
 *   <li>A <em>claim</em> is a pod that has a certain uid. Several pods can claim one uid, and one of them is chosen.
 *   <li>A pod has <em>ended</em> if its phase is Succeeded or Failed.
 *   <li>An <em>instance</em> is one run of a container, with its own container id.
 *   <li>A <em>granted</em> request is one that the kubelet has allocated. It differs from the spec during a resize.
 * </ul>
 */
@NullMarked
package io.kubepods.agent.kubernetes.pods;

import org.jspecify.annotations.NullMarked;
