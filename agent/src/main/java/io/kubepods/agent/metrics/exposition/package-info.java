/**
 * Writes metric families in Prometheus' exposition formats. Start at
 * {@link io.kubepods.agent.metrics.exposition.Format}. A {@code Table} copies values into a {@code Scrape}, which
 * writes them.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>family</em> is all series of one metric name.
 *   <li>A <em>subject</em> is what a series describes, such as a container, a pod or the node.
 *   <li>A <em>point</em> is one of a subject's series in a family, with its own labels, such as {@code type="tcp"}.
 *   <li>In a <em>sparse</em> family, the points differ from subject to subject, such as one for each disk in use.
 *   <li>The <em>library</em> is the Prometheus Java client.
 * </ul>
 */
@NullMarked
package io.kubepods.agent.metrics.exposition;

import org.jspecify.annotations.NullMarked;
