/** Observes how much CPU and memory one container uses: numbers in, needs out. */
@NullMarked
package io.kubepods.usage;

import org.jspecify.annotations.NullMarked;
