/** Computes how much CPU and memory a container needs from what it uses. It reads no file. Start at UsageObserver. */
@NullMarked
package io.kubepods.diagnosis.needs;

import org.jspecify.annotations.NullMarked;
