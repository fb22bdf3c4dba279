/**
 * Step 2: follows the OOM counters in memory.events of each cgroup, and knows when all kills of an OOM have arrived.
 * Start at {@link CgroupOomCounters}. Only this package can change a counter. The terms are in the package {@code oom}.
 */
@NullMarked
package io.kubepods.oom.counters;

import org.jspecify.annotations.NullMarked;
