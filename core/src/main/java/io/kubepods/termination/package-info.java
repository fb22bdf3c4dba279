/**
 * Why containers ended. Start at Terminations. KillRecords makes a record for each OOM kill, and TerminationDetector finds ends in the pods' status.
 * ScannedPod remembers what earlier versions of a pod showed. Examiner makes the record, or adds the exit to the kill that KillMatcher finds. Causes
 * decides the cause, Observations adds what the kernel's files showed before, and TerminationLog keeps the result.
 *
 * <p>Objects with state are only used by the thread that holds the sampler's lock.
 */
@NullMarked
package io.kubepods.termination;

import org.jspecify.annotations.NullMarked;
