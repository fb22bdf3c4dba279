/** Checks for a lack of CPU. */
@NullMarked
package io.kubepods.diagnosis.problems.checks.cpu;

import org.jspecify.annotations.NullMarked;
