/**
 * Step 3: finds the removed container for kills that only its pod or slice has counted. Start at {@link OomAttribution}.
 * The terms are in the package {@code oom}.
 */
@NullMarked
package io.kubepods.oom.attribution;

import org.jspecify.annotations.NullMarked;
