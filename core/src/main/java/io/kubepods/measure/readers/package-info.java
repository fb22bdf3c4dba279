/**
 * Decides when the kernel's files are read, reads them, and passes the numbers to the state in {@code measure.node}. Start at Readers. A reader
 * keeps its own notes about a container. All of it is used by the thread that holds the sampler's lock.
 *
 * <h2>An example: what a tick reads</h2>
 *
 * A calm node has 50 pods with one container each, and inotify works. Ten of the pods and their containers have a CPU limit. Each second:
 *
 * <ul>
 *   <li>{@code EventsReader} reads memory.events of kubepods. It has not risen, so the QoS slices, pods and containers are skipped.
 *   <li>{@code CpuSchedule} has cpu.stat read for the 10 pods and 10 containers with a limit. The other 40 containers take turns, about 8 in each tick.
 *       That makes about 28 reads.
 *   <li>{@code CpuShortageReader} reads cpu.pressure of the root, and finds no shortage.
 * </ul>
 *
 * <p>Every ten seconds, {@code CpuPressureReader} reads each container's cpu.pressure, {@code WaitsReader} the slices' pressure, and {@code
 * MemoryReader} memory.current. Most other files wait for a scrape, in which {@code ScrapeReader} reads them.
 */
@NullMarked
package io.kubepods.measure.readers;

import org.jspecify.annotations.NullMarked;
