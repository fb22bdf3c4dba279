/** Connects the readers, advice, problems and alerts to a sampler, and saves their state. Start at Diagnostics. */
@NullMarked
package io.kubepods.diagnosis.wiring;

import org.jspecify.annotations.NullMarked;
