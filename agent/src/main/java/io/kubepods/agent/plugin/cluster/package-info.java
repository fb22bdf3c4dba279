/** Finds the agents of a cluster, asks them, and merges their reports. */
@NullMarked
package io.kubepods.agent.plugin.cluster;

import org.jspecify.annotations.NullMarked;
