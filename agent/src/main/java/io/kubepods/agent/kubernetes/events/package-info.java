/**
 * Decides which verdicts become Kubernetes Events, and writes their text.
 *
 * <h2>Terms</h2>
 *
 * A <em>verdict</em> is the problem that a check has found. Its <em>subject</em> is the pod or container that has the
 * problem. A <em>leak</em> is the problem {@code MemoryGrows}.
 */
@NullMarked
package io.kubepods.agent.kubernetes.events;

import org.jspecify.annotations.NullMarked;
