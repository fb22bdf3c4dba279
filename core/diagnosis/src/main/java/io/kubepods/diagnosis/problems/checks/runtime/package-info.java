/** Checks of heaps and threads. */
@NullMarked
package io.kubepods.diagnosis.problems.checks.runtime;

import org.jspecify.annotations.NullMarked;
