/**
 * The limits beside CPU and memory: open files, threads and /dev/shm. {@link io.kubepods.measure.limits.Limits} has what is known about one container.
 *
 * <p>Objects with state are used by the thread that holds the sampler's lock.
 */
@NullMarked
package io.kubepods.measure.limits;

import org.jspecify.annotations.NullMarked;
