/**
 * Fetches objects from the API server and reports from the agents, into a {@link Snapshot}. Start at {@link Collector}.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>To <em>announce</em> a request is to prefetch it: {@link ParallelSource} starts it before it is needed.
 *   <li>A pod's <em>path</em> is NAMESPACE/NAME. A <em>listed</em> pod is one whose object the snapshot keeps.
 *   <li>A <em>troubled</em> pod is not ready, or has restarted. Its <em>surroundings</em> are the objects that may
 *       explain that, such as its node, claims and logs.
 *   <li>A <em>row</em> is an agent's report about one container.
 * </ul>
 */
@NullMarked
package io.kubepods.plugin.fetch;

import org.jspecify.annotations.NullMarked;
