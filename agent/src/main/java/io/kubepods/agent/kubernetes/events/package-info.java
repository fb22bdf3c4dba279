/** Decides which verdicts become Kubernetes Events, and writes their text. */
@NullMarked
package io.kubepods.agent.kubernetes.events;

import org.jspecify.annotations.NullMarked;
