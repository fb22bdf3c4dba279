/**
 * Step 6: saves the earlier steps for the next agent, which then finds the kills in between. Start at {@link OomState}.
 * The terms are in the package {@code oom}.
 */
@NullMarked
package io.kubepods.oom.state;

import org.jspecify.annotations.NullMarked;
