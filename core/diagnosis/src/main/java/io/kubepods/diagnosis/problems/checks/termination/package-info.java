/** Checks that say why a container or a pod ended. */
@NullMarked
package io.kubepods.diagnosis.problems.checks.termination;

import org.jspecify.annotations.NullMarked;
