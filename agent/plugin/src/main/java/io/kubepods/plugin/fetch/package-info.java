/** Fetches objects from the API server and reports from the agents, into a {@link Snapshot}. */
@NullMarked
package io.kubepods.plugin.fetch;

import org.jspecify.annotations.NullMarked;
