/**
 * Why containers ended. Start at TerminationDetector, which joins the pods' status with the OOM incidents. Verdicts decides the cause, Evidence
 * adds what the kernel's files showed before, and TerminationLog keeps the result.
 *
 * <p>Objects with state are only used by the thread that holds the sampler's lock.
 */
@NullMarked
package io.kubepods.termination;

import org.jspecify.annotations.NullMarked;
