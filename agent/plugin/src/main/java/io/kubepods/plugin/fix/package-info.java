/** Fits the values of fixes to the workload. */
@NullMarked
package io.kubepods.plugin.fix;

import org.jspecify.annotations.NullMarked;
