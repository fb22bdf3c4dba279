/**
 * Runs the checks on the node's pods, and keeps their problems and forecasts from one scrape to the next.
 *
 * <h2>Terms</h2>
 *
 * A <em>verdict</em> is a check's result. A <em>harm</em> is a problem or a termination that may open an alert.
 */
@NullMarked
package io.kubepods.diagnosis.tracking;

import org.jspecify.annotations.NullMarked;
