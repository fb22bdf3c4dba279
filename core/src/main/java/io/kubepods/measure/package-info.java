/**
 * Turns the kernel's numbers into what is known about each container, pod and node.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>tick</em> reads a few files, once a second by default. A <em>sample</em> reads all files, for a scrape or
 *       a report. A parameter {@code now} is the {@link System#nanoTime()} of either.
 *   <li>A <em>slice</em> is the cgroup kubepods, or its child for a QoS class.
 *   <li>A <em>sandbox</em> is a pod's pause container. An <em>instance</em> is one run of a container.
 *   <li>A pod or container is <em>named</em> once the API describes it, and <em>shown</em> if it is exported.
 *   <li>A <em>share</em> is a ratio from 0 to 1.
 * </ul>
 */
@NullMarked
package io.kubepods.measure;

import org.jspecify.annotations.NullMarked;
