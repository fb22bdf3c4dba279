/** Decides what is wrong with a pod. Every answer of the agent and the plugin comes from here. Checks run for reports and ends, never in a steady tick. */
@NullMarked
package io.kubepods.diagnosis.problems;

import org.jspecify.annotations.NullMarked;
