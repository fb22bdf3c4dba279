/** Pods as the API describes them, and the formulas by which the kubelet computes the kernel's files from a spec. */
@NullMarked
package io.kubepods.model.kubelet;

import org.jspecify.annotations.NullMarked;
