/**
 * Computes how much CPU and memory a container needs from what it uses. It reads no file. Start at UsageObserver.
 *
 * <h2>Terms</h2>
 *
 * A <em>need</em> is a computed request or limit. Its <em>basis</em> is the reason for it, and its <em>doubt</em> says
 * why it may be too low. A <em>poll</em> reads the CPU time. A <em>period</em> is 100 ms; only some are sampled.
 */
@NullMarked
package io.kubepods.diagnosis.needs;

import org.jspecify.annotations.NullMarked;
