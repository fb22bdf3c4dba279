/**
 * Checks for a lack of CPU. {@code io.kubepods.measure.throttling} defines delay, period and neighbour. A container is
 * <em>at its limit</em> if the limit keeps it from catching up with its work. It is <em>overloaded</em> if it is also a
 * server, whose work may queue.
 */
@NullMarked
package io.kubepods.diagnosis.problems.checks.cpu;

import org.jspecify.annotations.NullMarked;
