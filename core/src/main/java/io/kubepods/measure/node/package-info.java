/**
 * The current state of this node: its pods and containers, their values, ranks and findings. It depends on no reader.
 * Only the thread that holds the sampler's lock may use it. The terms are defined in {@code io.kubepods.measure}.
 */
@NullMarked
package io.kubepods.measure.node;

import org.jspecify.annotations.NullMarked;
