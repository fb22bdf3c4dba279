/**
 * Authentication, authorization and TLS of the HTTP server. The entry point is {@link io.kubepods.agent.server.access.WebSecurity}. Messages of
 * exceptions are for the user, and name the line and the key of the file.
 */
@NullMarked
package io.kubepods.agent.server.access;

import org.jspecify.annotations.NullMarked;
