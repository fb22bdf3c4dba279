/**
 * Turns a snapshot, which is all that a command has fetched, into verdicts. Nothing here sends a request or reads a
 * clock.
 *
 * <h2>Terms</h2>
 *
 * A <em>verdict</em> has the problems of one pod, workload or Service. A <em>note</em> is a problem with the severity
 * 0. To <em>settle</em> a problem is to turn it into a note, because it is over or expected.
 */
@NullMarked
package io.kubepods.plugin.judge;

import org.jspecify.annotations.NullMarked;
