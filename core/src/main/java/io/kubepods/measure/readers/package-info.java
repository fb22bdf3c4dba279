/**
 * Decides when the kernel's files are read, reads them, and passes the numbers to the state in {@code measure.node}. Start at {@code Readers.tick},
 * which has the reads of a tick in their order. All of it is used by the thread that holds the sampler's lock.
 *
 * <h2>An example: what a tick reads</h2>
 *
 * A calm node has 50 pods with one container each, and inotify works. Each second:
 *
 * <ol>
 *   <li>{@code Readers} reads memory.events of kubepods. It has not risen, so the files of the QoS slices, pods and containers are skipped.
 *   <li>{@code UsageReader} reads cpu.stat of each pod, and then cpu.stat and memory.current of its container. That makes 150 reads.
 *   <li>{@code CpuShortageReader} reads cpu.pressure of the root, and finds no shortage.
 * </ol>
 *
 * <p>Every ten seconds, {@code CpuPressureReader} reads each container's cpu.pressure, and {@code MemoryReader} its memory.current.
 * Most other files wait for a scrape, in which {@code ScrapeReader} reads them. The diagnosis has readers of its own.
 */
@NullMarked
package io.kubepods.measure.readers;

import org.jspecify.annotations.NullMarked;
