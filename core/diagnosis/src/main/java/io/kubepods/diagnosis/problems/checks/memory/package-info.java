/** Checks for a lack of memory. */
@NullMarked
package io.kubepods.diagnosis.problems.checks.memory;

import org.jspecify.annotations.NullMarked;
