/** Reads this node in ticks and samples, and counts. Start at NodeSampler. It knows no advice, problem, alert or report. */
@NullMarked
package io.kubepods.sampler;

import org.jspecify.annotations.NullMarked;
