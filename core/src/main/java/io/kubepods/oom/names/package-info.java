/**
 * Step 1: knows the pod and the container of each cgroup, also after the Kubernetes API has forgotten them.
 * The terms are in the package {@code oom}.
 */
@NullMarked
package io.kubepods.oom.names;

import org.jspecify.annotations.NullMarked;
