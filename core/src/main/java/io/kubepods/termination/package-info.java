/**
 * Records why containers terminated. Start at {@link Terminations}. {@link KillRecords} makes a record for each OOM
 * kill, and {@link TerminationDetector} finds terminations in the pods' status. {@link ScannedPod} remembers what
 * earlier versions of a pod showed. {@link Examiner} makes the record, or adds the exit to the kill that
 * {@link KillMatcher} finds. {@link Causes} decides the cause, {@link Observations} adds what the kernel's files showed
 * before, and {@link TerminationLog} keeps the result.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>An <em>instance</em> is one run of a container, with its own id. Its <em>exit</em> is in the pod's status.
 *   <li>A <em>record</em> is a stored {@link Termination}: an abnormal exit, an OOM kill, or a disruption.
 *   <li>In a <em>disruption</em>, Kubernetes stops a whole pod for a reason of its own, as in an eviction.
 *   <li>A <em>slow deletion</em> is the kill of a deleted pod's container after its grace period.
 *   <li>A termination is <em>settled</em> when the agent has stopped waiting for more facts about it.
 *   <li>The <em>ledger</em> is {@code OomLedger}, which counts OOM kills. A parameter {@code now} of type long is the
 *       tick's {@link System#nanoTime()}.
 * </ul>
 *
 * <p>Objects with state are only used by the thread that holds the sampler's lock.
 */
@NullMarked
package io.kubepods.termination;

import org.jspecify.annotations.NullMarked;
