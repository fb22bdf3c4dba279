/**
 * Generates the alerting rules that read {@code kubepods_alert}. Start at {@link AlertTable}.
 *
 * <h2>Terms</h2>
 *
 * <p>A <em>template</em> is a text in Go's template language, which the server fills when an alert fires. The
 * <em>value to set</em> is the recommended request or limit. A <em>culprit</em> has taken what other pods wait for.
 */
@NullMarked
package io.kubepods.dashboards.rules;

import org.jspecify.annotations.NullMarked;
