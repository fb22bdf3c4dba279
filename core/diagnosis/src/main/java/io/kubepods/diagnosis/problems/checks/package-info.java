/** One class for each kind of problem. The text in a check's {@code kind()} gives its exact conditions. */
@NullMarked
package io.kubepods.diagnosis.problems.checks;

import org.jspecify.annotations.NullMarked;
