/** Asks one agent for its reports. */
@NullMarked
package io.kubepods.agent.client;

import org.jspecify.annotations.NullMarked;
