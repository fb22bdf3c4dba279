/**
 * The files below {@code /proc} that are read: memory and OOM kills of the node, the first process of each container, and the networks of
 * the node and its pods. Only the diagnosis uses the readers of open files, threads and runtimes.
 *
 * <p>Objects with state are used by the thread that holds the sampler's lock.
 *
 * <h2>Terms</h2>
 *
 * A container's <em>first process</em> is the one that its runtime has started. Processes are <em>hidden</em> if the
 * agent has its own pid namespace. A parameter {@code now} is a {@link System#nanoTime()}.
 */
@NullMarked
package io.kubepods.linux.procfs;

import org.jspecify.annotations.NullMarked;
