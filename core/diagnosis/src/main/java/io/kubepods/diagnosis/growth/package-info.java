/**
 * Finds memory and disks that grow steadily: numbers in, a trend out. Start at {@link
 * io.kubepods.diagnosis.growth.FloorHistory}.
 *
 * <h2>Terms</h2>
 *
 * The <em>floor</em> at some time is the lowest value since then. A <em>trend</em> is a steady rise of the floor. A
 * <em>slot</em> is a span of time with its lowest value, and a <em>ring</em> has 32 slots of equal length.
 */
@NullMarked
package io.kubepods.diagnosis.growth;

import org.jspecify.annotations.NullMarked;
