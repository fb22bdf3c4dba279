/**
 * Why containers ended. Start at TerminationDetector, which finds ends in the pods' status and among the OOM incidents. ScannedPod remembers
 * what earlier versions of a pod showed, and Examiner makes the record. Causes decides the cause, Observations
 * adds what the kernel's files showed before, and TerminationLog keeps the result.
 *
 * <p>Objects with state are only used by the thread that holds the sampler's lock.
 */
@NullMarked
package io.kubepods.ends.termination;

import org.jspecify.annotations.NullMarked;
