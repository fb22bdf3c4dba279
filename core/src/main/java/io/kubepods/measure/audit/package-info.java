/**
 * Compares the kernel's files with the values that follow from a pod's spec. Start at {@code Auditor}. <em>Drift</em>
 * is a difference that a later read has confirmed. A <em>finding</em> is a problem that the pod's owner can fix.
 */
@NullMarked
package io.kubepods.measure.audit;

import org.jspecify.annotations.NullMarked;
