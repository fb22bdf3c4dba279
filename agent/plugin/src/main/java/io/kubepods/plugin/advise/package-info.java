/**
 * Recommends requests and limits by workload, from the agents' last hour and the days that Prometheus has. Start at
 * {@link WorkloadAdvisor}.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>setting</em> is one request or limit. Its <em>need</em> is the value that the measurements call for.
 *   <li>An <em>amount</em> is in thousandths of a core, or in bytes. It is <em>absent</em> if it is unknown or not set.
 *   <li>The <em>store</em> is Prometheus or a compatible server. The <em>history</em> is what it has recorded.
 *   <li>A need is <em>withheld</em> if an agent gives a reason instead of a value.
 * </ul>
 */
@NullMarked
package io.kubepods.plugin.advise;

import org.jspecify.annotations.NullMarked;
