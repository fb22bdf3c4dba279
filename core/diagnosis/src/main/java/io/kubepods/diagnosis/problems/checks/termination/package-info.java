/** Checks that say why a container or a pod terminated. The first check of the catalogue that matches decides. */
@NullMarked
package io.kubepods.diagnosis.problems.checks.termination;

import org.jspecify.annotations.NullMarked;
