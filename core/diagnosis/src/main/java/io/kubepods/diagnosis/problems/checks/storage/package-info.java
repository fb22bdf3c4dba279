/** Checks of disk space. */
@NullMarked
package io.kubepods.diagnosis.problems.checks.storage;

import org.jspecify.annotations.NullMarked;
