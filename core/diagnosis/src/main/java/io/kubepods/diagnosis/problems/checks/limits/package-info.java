/** Checks for the limits of open files, threads and /dev/shm. */
@NullMarked
package io.kubepods.diagnosis.problems.checks.limits;

import org.jspecify.annotations.NullMarked;
