/**
 * Selects and groups verdicts for explain, top, incidents and the gate.
 *
 * <h2>Terms</h2>
 *
 * The <em>gate</em> is {@code explain --wait}, which passes or fails a rollout. An <em>overview</em> is {@code explain}
 * for a namespace, a node or the cluster. It groups <em>symptoms</em>, which are single problems, by their cause.
 */
@NullMarked
package io.kubepods.plugin.answers;

import org.jspecify.annotations.NullMarked;
