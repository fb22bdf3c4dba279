/**
 * The HTTP server. Routes are functions that write a body; the server does not know what they write.
 *
 * <p>One thread, the loop, does everything that touches a socket and owns the state of every connection; another, the
 * worker, runs the routes one at a time. They exchange only a {@code Request} and its finished response.
 *
 * <h2>Terms</h2>
 *
 * A <em>scrape</em> is a request for metrics. A <em>head</em> is the first line and the headers of a request or a
 * response. A <em>refusal</em> is an error response that is sent instead of running the route.
 */
@NullMarked
package io.kubepods.agent.server.http;

import org.jspecify.annotations.NullMarked;
