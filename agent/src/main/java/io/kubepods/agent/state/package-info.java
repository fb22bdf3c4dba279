/**
 * Saves what must survive a restart of the agent, and reads it back. Start at {@code StateFile}.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>The <em>state</em> is the OOM counts, the terminations and the alerts. A <em>format</em> is a version of its
 *       JSON.
 *   <li>The <em>change log</em> has the changes since the state file was last written <em>whole</em>.
 *   <li>A <em>floor</em> is a container's lowest memory use in a span of time. The <em>growth file</em> has the floors.
 * </ul>
 */
@NullMarked
package io.kubepods.agent.state;

import org.jspecify.annotations.NullMarked;
