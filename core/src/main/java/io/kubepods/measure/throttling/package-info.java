/**
 * The effect of CPU limits and busy neighbours on one container: counters go in, ratios and delays come out. Start at {@link
 * io.kubepods.measure.throttling.ContainerCpu}. All of it is used by the thread that holds the sampler's lock.
 *
 * <h2>An example: one burst</h2>
 *
 * A new container has a limit of 200m, which is 20 ms in each period of 100 ms. Its cpu.stat rises by these amounts, and {@code ThrottleWindow}
 * adds them up:
 *
 * <pre>
 * tick   usage    periods   throttled   throttled time   ratio of the window
 * 1        0 ms   0         0             0 ms           unknown: fewer than 10 periods
 * 2       12 ms   2         0             0 ms           unknown
 * 3      100 ms   6         4           320 ms           unknown
 * 4       12 ms   2         0             0 ms           4 / 10 = 0.4
 * </pre>
 *
 * <p>Tick 3 is the worst one, with 4 / 6 = 0.67. Each of its throttled periods stopped the container for 320 / 4 = 80 ms. From that, {@code
 * DelayEstimator} estimates that the burst was delayed by about 300 ms. Tick 3 leaves the window after 60 s.
 */
@NullMarked
package io.kubepods.measure.throttling;

import org.jspecify.annotations.NullMarked;
