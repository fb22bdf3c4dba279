/**
 * Decides which problems become alerts, and for how long. Start at {@link io.kubepods.diagnosis.alert.OpenAlerts}.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>harm</em> is a lasting problem or a termination that may open an alert.
 *   <li>A <em>trigger</em> says how long a harm must last, or how often it must happen. Until then, the alert is
 *       <em>pending</em>. It is then <em>due</em>, and opens unless another alert explains it.
 *   <li>A <em>muted</em> alert has a series, but the alerting rules by workload leave it out.
 *   <li>A node is <em>crowded</em> if its pods, the <em>victims</em>, wait for CPUs or memory that others use. The
 *       <em>culprit</em> is the workload or system service that causes the waits.
 * </ul>
 */
@NullMarked
package io.kubepods.diagnosis.alert;

import org.jspecify.annotations.NullMarked;
