/** Checks for a lack of memory. A <em>reread</em> is a read of file pages that the kernel had reclaimed. */
@NullMarked
package io.kubepods.diagnosis.problems.checks.memory;

import org.jspecify.annotations.NullMarked;
