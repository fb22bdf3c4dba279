/** Checks for causes on the node, and for hogs: pods that take so much of a resource that other pods lack it. */
@NullMarked
package io.kubepods.diagnosis.problems.checks.host;

import org.jspecify.annotations.NullMarked;
