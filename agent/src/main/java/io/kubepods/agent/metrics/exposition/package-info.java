/** Exposition formats: metric families, and how they are written. The entry point is {@link io.kubepods.agent.metrics.exposition.Format}. */
@NullMarked
package io.kubepods.agent.metrics.exposition;

import org.jspecify.annotations.NullMarked;
