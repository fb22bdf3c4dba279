/** Decides which verdicts become Kubernetes Events, and writes their text. */
@NullMarked
package io.kubepods.agent.events;

import org.jspecify.annotations.NullMarked;
