/** Runs the checks on the node's pods, and keeps their problems and forecasts from one scrape to the next. */
@NullMarked
package io.kubepods.diagnosis.tracking;

import org.jspecify.annotations.NullMarked;
