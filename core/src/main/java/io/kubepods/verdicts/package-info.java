/** Connects advice, problems and alerts to a sampler. Start at Diagnostics. */
@NullMarked
package io.kubepods.verdicts;

import org.jspecify.annotations.NullMarked;
