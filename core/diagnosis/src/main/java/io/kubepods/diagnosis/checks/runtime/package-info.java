/** Checks of heaps and threads. */
@NullMarked
package io.kubepods.diagnosis.checks.runtime;

import org.jspecify.annotations.NullMarked;
