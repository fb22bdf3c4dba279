/**
 * Immutable reports of the node, a pod, OOM incidents and advice, and the functions that compute them from the node's state. Reports have no
 * English and do no I/O.
 *
 * <p>The components of a report are the fields of the JSON API, so their names must stay. Null means unknown. Shares are from 0 to 1.
 */
@NullMarked
package io.kubepods.report;

import org.jspecify.annotations.NullMarked;
