/** Decides what a full list drops, so that one namespace cannot push out the entries of another. */
@NullMarked
package io.kubepods.fairness;

import org.jspecify.annotations.NullMarked;
