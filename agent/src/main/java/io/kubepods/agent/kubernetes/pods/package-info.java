/**
 * The pods of this node, from the API server or from a file. The entry points are {@link io.kubepods.agent.kubernetes.pods.PodWatcher} and {@link
 * io.kubepods.agent.kubernetes.pods.PodsFile}.
 */
@NullMarked
package io.kubepods.agent.kubernetes.pods;

import org.jspecify.annotations.NullMarked;
