/**
 * Start, configuration and wiring of the process. The entry point is {@link io.kubepods.agent.Main}, which prints the message of every
 * IOException and IllegalArgumentException, so these messages are for the user.
 *
 * <h2>Terms</h2>
 *
 * A <em>tick</em> is one round of reads, once a second by default. A <em>period sample</em> reads the CPU time of a few
 * containers between ticks. An <em>impairment</em> is a problem of the agent itself.
 */
@NullMarked
package io.kubepods.agent;

import org.jspecify.annotations.NullMarked;
