/** Requests and limits by workload, from the agents' last hour and the days that Prometheus has. */
@NullMarked
package io.kubepods.agent.plugin.workloads;

import org.jspecify.annotations.NullMarked;
