/**
 * Decides what is wrong with a pod. Every answer of the agent and the plugin comes from here. Start at {@link
 * io.kubepods.diagnosis.problems.Diagnosis}. Checks run for reports and terminations, never in a steady tick.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>check</em> looks for one kind of <em>problem</em>, which has a <em>severity</em> of up to 100.
 *   <li>A <em>note</em> has the severity 0. An <em>unclear risk</em> is a note that cannot be judged yet.
 *   <li><em>Evidence</em> states facts. A <em>suspicion</em> is an unproven cause. A <em>fix</em> is a list of steps.
 *   <li>A <em>termination</em> is an abnormal exit, an OOM kill or a stopped pod. Some public names say "end" for it.
 *   <li>An owner <em>accepts</em> a problem by naming it in an annotation of the pod. The problem is then a note.
 *   <li>A <em>suspect</em> is a workload or system service that used a resource while pods waited. Its <em>excess</em>
 *       is its use above its requests. The <em>culprit</em> is the suspect that is at fault.
 * </ul>
 */
@NullMarked
package io.kubepods.diagnosis.problems;

import org.jspecify.annotations.NullMarked;
