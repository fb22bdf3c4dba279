/** One class for each kind of problem. Those about CPU, memory and ends have their own packages. */
@NullMarked
package io.kubepods.diagnosis.problems.checks;

import org.jspecify.annotations.NullMarked;
