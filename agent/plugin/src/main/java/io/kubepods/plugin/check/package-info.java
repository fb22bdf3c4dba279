/**
 * Joins an agent's problems with Kubernetes' own evidence: a pod's status, its Events and its workload. Objects go in
 * and problems come out, without I/O. Start at {@link io.kubepods.plugin.check.PodDiagnosis}.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>An <em>instance</em> is one run of a container.
 *   <li>A <em>note</em> is a problem with the severity 0, which is only a hint. A <em>suspicion</em> is a likely cause
 *       that is not proven. A problem has a {@code time} if it is about a termination.
 *   <li>A <em>record</em> is what an agent has stored about one termination.
 *   <li>A <em>check</em> finds problems. An <em>amendment</em> then corrects them, or adds to them.
 * </ul>
 */
@NullMarked
package io.kubepods.plugin.check;

import org.jspecify.annotations.NullMarked;
