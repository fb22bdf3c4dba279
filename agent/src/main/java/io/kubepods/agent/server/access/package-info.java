/**
 * Authentication, authorization and TLS of the HTTP server. The entry point is {@link io.kubepods.agent.server.access.WebSecurity}. Messages of
 * exceptions are for the user, and name the line and the key of the file.
 *
 * <h2>Terms</h2>
 *
 * The <em>web config file</em> is the YAML file of {@code --web.config.file}. An <em>approval</em> is a decision that
 * allows a request, and a <em>refusal</em> is one that does not.
 */
@NullMarked
package io.kubepods.agent.server.access;

import org.jspecify.annotations.NullMarked;
