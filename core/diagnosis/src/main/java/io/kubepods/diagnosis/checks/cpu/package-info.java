/** Checks for a lack of CPU. */
@NullMarked
package io.kubepods.diagnosis.checks.cpu;

import org.jspecify.annotations.NullMarked;
