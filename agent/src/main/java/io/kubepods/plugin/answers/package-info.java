/** Computes the answers of explain, top and incidents from a snapshot. Nothing here sends a request or reads a clock. */
@NullMarked
package io.kubepods.plugin.answers;

import org.jspecify.annotations.NullMarked;
