/** Connects advice, problems and alerts to a sampler. Start at Diagnostics. */
@NullMarked
package io.kubepods.wiring;

import org.jspecify.annotations.NullMarked;
