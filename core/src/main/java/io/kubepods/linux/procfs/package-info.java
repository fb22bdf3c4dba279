/**
 * The files below {@code /proc} that are read: memory and OOM kills of the node, the first process of each container, and the networks of
 * the node and its pods. Only the diagnosis uses the readers of open files, threads and runtimes.
 *
 * <p>Objects with state are used by the thread that holds the sampler's lock.
 */
@NullMarked
package io.kubepods.linux.procfs;

import org.jspecify.annotations.NullMarked;
