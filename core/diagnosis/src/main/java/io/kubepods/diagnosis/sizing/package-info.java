/**
 * Turns the needs of containers, their kills and their runtimes into valid requests and limits. Start at Advisor.
 *
 * <h2>Terms</h2>
 *
 * Amounts are millicores or bytes. A <em>step</em> is a bounded raise for a need that a limit hides. A <em>first
 * estimate</em> is a step that depends only on that limit. A value without advice is <em>withheld</em>. A
 * <em>culprit</em> is a pod that makes others wait, and the <em>blame</em> names it.
 */
@NullMarked
package io.kubepods.diagnosis.sizing;

import org.jspecify.annotations.NullMarked;
