/** Saves what must survive a restart of the agent, and reads it back. */
@NullMarked
package io.kubepods.agent.state;

import org.jspecify.annotations.NullMarked;
