/** Causes on the node, and the pods that make others suffer. */
@NullMarked
package io.kubepods.diagnosis.problems.checks.host;

import org.jspecify.annotations.NullMarked;
