/** Decides which problems deserve a message, and for how long. Problems become {@link Harm}s, and {@link OpenAlerts} follows them over time. */
@NullMarked
package io.kubepods.diagnosis.alert;

import org.jspecify.annotations.NullMarked;
