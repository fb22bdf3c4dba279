/** Checks of disk space. */
@NullMarked
package io.kubepods.diagnosis.checks.storage;

import org.jspecify.annotations.NullMarked;
