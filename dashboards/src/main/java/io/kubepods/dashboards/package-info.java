/**
 * Generates the dashboards for Grafana. Start at {@link io.kubepods.dashboards.Dashboard}.
 *
 * <h2>Terms</h2>
 *
 * <p>The <em>selection</em> is what the user has chosen in the variables. A <em>hidden variable</em> has no control,
 * and chooses the series for a query. A <em>profile</em>, such as lean, is a set of the agent's metrics. A workload's
 * <em>need</em> is the request or limit that the agents recommend.
 */
@NullMarked
package io.kubepods.dashboards;

import org.jspecify.annotations.NullMarked;
