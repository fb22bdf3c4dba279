/** What a CPU quota did to one cgroup: counters in, ratios and times out. Used by the thread that holds the sampler's lock. */
@NullMarked
package io.kubepods.measure.throttling;

import org.jspecify.annotations.NullMarked;
