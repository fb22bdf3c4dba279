/**
 * Declares the metric families, in the classes {@code *Families}, and collects them for a scrape, in {@code *Metrics}.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>subject</em> is what a series describes, such as a container. The value NaN means no series.
 *   <li>A <em>profile</em> is the selection of series that {@code --metrics.profile} names.
 *   <li>A <em>shown</em> pod or container is an exported one. A <em>named</em> one is known from the API.
 *   <li>A <em>held</em> counter keeps its old value until all scrapers have it, so that they see each increase.
 *   <li>An <em>instance</em> is one run of a container, from its start to its termination.
 *   <li>A <em>slice</em> is the cgroup kubepods, or that of a QoS class.
 * </ul>
 */
@NullMarked
package io.kubepods.agent.metrics;

import org.jspecify.annotations.NullMarked;
