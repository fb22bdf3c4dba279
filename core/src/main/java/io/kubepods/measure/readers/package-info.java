/**
 * Decides when the kernel's files are read, reads them, and passes the numbers to the state in {@code measure.node}. Start at Readers. A reader
 * keeps its own notes about a container. All of it is used by the thread that holds the sampler's lock.
 */
@NullMarked
package io.kubepods.measure.readers;

import org.jspecify.annotations.NullMarked;
