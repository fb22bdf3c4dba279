/** Generates the dashboards for Grafana. Start at {@link io.kubepods.dashboards.Dashboard}. */
@NullMarked
package io.kubepods.dashboards;

import org.jspecify.annotations.NullMarked;
