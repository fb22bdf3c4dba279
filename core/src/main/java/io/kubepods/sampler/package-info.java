/**
 * Runs the readers of this node, and counts its OOM kills. Start at {@link io.kubepods.sampler.NodeSampler}. It reaches
 * the diagnosis only through {@code SamplerListener}. The terms are defined in {@code io.kubepods.measure}.
 */
@NullMarked
package io.kubepods.sampler;

import org.jspecify.annotations.NullMarked;
