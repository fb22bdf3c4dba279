/**
 * The current state of this node: its pods and containers, their values, ranks and findings. It knows no reader. All of it is
 * used by the thread that holds the sampler's lock.
 */
@NullMarked
package io.kubepods.measure.node;

import org.jspecify.annotations.NullMarked;
