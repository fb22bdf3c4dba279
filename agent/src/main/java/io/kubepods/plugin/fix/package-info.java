/** Fits the values of fixes to the workload, and writes the commands that apply them. */
@NullMarked
package io.kubepods.plugin.fix;

import org.jspecify.annotations.NullMarked;
