/** Generates the alerting rules that read {@code kubepods_alert}. {@link AlertTable} has a row for each alert. */
@NullMarked
package io.kubepods.dashboards.rules;

import org.jspecify.annotations.NullMarked;
