/**
 * Immutable reports of the node, a pod, OOM incidents and advice.
 *
 * <p>The components of a report are the fields of the JSON API, so their names must stay. Null means unknown. Shares are from 0 to 1.
 */
@NullMarked
package io.kubepods.diagnosis.report;

import org.jspecify.annotations.NullMarked;
