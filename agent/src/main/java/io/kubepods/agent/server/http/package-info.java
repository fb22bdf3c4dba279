/**
 * The HTTP server. Routes are functions that write a body; the server does not know what they write.
 *
 * <p>One thread, the loop, does everything that touches a socket and owns the state of every connection; another, the
 * worker, runs the routes one at a time. They exchange only a {@code Request} and its finished response.
 */
@NullMarked
package io.kubepods.agent.server.http;

import org.jspecify.annotations.NullMarked;
