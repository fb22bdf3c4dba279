/** Reads this node in ticks and samples, and counts. Start at NodeSampler. It reaches the diagnosis only through SamplerListener. */
@NullMarked
package io.kubepods.sampler;

import org.jspecify.annotations.NullMarked;
