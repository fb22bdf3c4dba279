/**
 * Pods as the API describes them, and the formulas by which the kubelet computes the kernel's files from a spec.
 *
 * <h2>Terms</h2>
 *
 * An <em>instance</em> is one run of a container, from its start to its termination. <em>Pod-level</em> resources are
 * those in the pod's own {@code spec.resources}. A <em>sidecar</em> is an init container that keeps running.
 */
@NullMarked
package io.kubepods.model.kubelet;

import org.jspecify.annotations.NullMarked;
