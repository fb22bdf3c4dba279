/** Requests and limits by workload, from the agents' last hour and the days that Prometheus has. */
@NullMarked
package io.kubepods.plugin.advise;

import org.jspecify.annotations.NullMarked;
